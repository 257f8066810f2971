import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import type { RequestContext } from '../../../common/http/request-context';
import { SecretValues } from '../../../content/secret-values/secret-values';
import type { SecretName } from '../../../content/secrets/commands/put-secret.command';
import { SecretsService } from '../../../content/secrets/secrets.service';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { validateAndPropose } from '../../../storage/consensus/validate-and-propose';
import type { OpenRotation } from '../commands/open-rotation.command';
import { openRotation } from '../commands/open-rotation.command';
import type { PublishRotation } from '../commands/publish-rotation.command';
import { publishRotation } from '../commands/publish-rotation.command';
import { parseRolloutOptions } from '../input/parse-change-request';
import { requirePublishableRotation } from '../rules/rotation.rules';
import type { PendingRotation } from '../rules/rotation.rules';
import type { CreateRotationDto } from '../input/rotations.dto';

/** Proposes the commands that carry the value of a rotation. */
@Injectable()
export class RotationWriter {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly secrets: SecretsService,
    private readonly values: SecretValues,
  ) {}

  /** Returns the ID of the change request. It never compares the value with the current one, which would test guesses. */
  async open(secret: SecretName, dto: CreateRotationDto, context: RequestContext): Promise<string> {
    const requestId = randomUUID();
    const keepPrevious = dto.keepPrevious ?? true;
    const options = parseRolloutOptions(this.consensus.state, dto);
    const prepare = async (): Promise<OpenRotation> => {
      if (keepPrevious) this.secrets.requireKeepable(secret);
      const sealed = await this.secrets.preparePending(secret, requestId, dto.value);
      return { ...secret, requestId, sealed, note: dto.note || null, keepPrevious, ...options };
    };
    const { result } = await validateAndPropose(this.consensus, openRotation, prepare, context);
    return result.id;
  }

  async publish(requestId: string, context: RequestContext): Promise<void> {
    const prepare = (): Promise<PublishRotation> => {
      const rotation = requirePublishableRotation(this.consensus.state, context, requestId);
      // The command rejects a change request that has stages.
      return rotation.changeRequest.stages ? this.prepare(rotation) : this.preparePublication(rotation);
    };
    await validateAndPropose(this.consensus, publishRotation, prepare, context);
  }

  /** Only the last step compares the value with the current one, so that a wrong guess always rotates the secret. */
  async preparePublication(pendingRotation: PendingRotation): Promise<PublishRotation> {
    const { pending, rotation } = pendingRotation;
    const write = await this.prepare(pendingRotation);
    if (rotation.keepPrevious) this.secrets.requireNotRepeated(pending, { value: this.values.decrypt(pending) });
    return write;
  }

  /** Validates the pending value again, because the configs that use the secret and their schemas may have changed. */
  async prepare({ pending }: PendingRotation): Promise<PublishRotation> {
    const { requestId, projectId, name } = pending;
    const write = await this.secrets.prepareWrite({ projectId, name }, this.values.decrypt(pending));
    return { ...write, requestId };
  }
}
