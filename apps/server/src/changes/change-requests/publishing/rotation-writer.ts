import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import type { RequestContext } from '../../../common/http/request-context';
import { SecretValues } from '../../../content/secret-values/secret-values';
import { requireVersion, type SecretName } from '../../../content/secrets/commands/put-secret.command';
import type { Repeatable } from '../../../content/secrets/commands/repeat-secret.command';
import { SecretsService } from '../../../content/secrets/secrets.service';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { validateAndPropose } from '../../../storage/consensus/validate-and-propose';
import {
  findReplacedRotations,
  type OpenRotation,
  openRotation,
  openRotationV2,
} from '../commands/open-rotation.command';
import { publishRepeatedRotation, type PublishRotation, publishRotation } from '../commands/publish-rotation.command';
import { parseRolloutOptions } from '../input/parse-change-request';
import { type PendingRotation, requireNoStages, requirePublishableRotation } from '../rules/rotation.rules';
import type { CreateRotationDto } from '../input/rotations.dto';
import { findRotationWarnings } from '../../../content/secrets/rotation-warnings';
import { secretOf } from '../../../content/secret-values/secret.rules';

/**
 * Opens and publishes rotations: change requests that give a secret a new value. The value waits in `pendingSecrets`,
 * encrypted. `validateAndPropose` builds a command's payload and writes it to the log, and starts over if a schema
 * changes meanwhile.
 *
 * Editors may replace a secret, but not read it. So that they cannot test guesses unseen, the new value is compared
 * with the current one only at publication, which is audited whatever the result.
 */
@Injectable()
export class RotationWriter {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly secrets: SecretsService,
    private readonly values: SecretValues,
  ) {}

  /** Returns the ID of the new change request. */
  async open(secret: SecretName, dto: CreateRotationDto, context: RequestContext): Promise<string> {
    const requestId = randomUUID();
    const options = parseRolloutOptions(dto);
    const buildPayload = async (): Promise<OpenRotation> => {
      const replacedRolloutId = this.#findReplacedRolloutId(secret, context);
      const warnings = findRotationWarnings(this.consensus.state, secret.projectId, secret.name);
      // With stages, the only risk is to the rollout that this rotation replaces.
      context.warningReport?.record(
        warnings.filter((warning) => !options.stages || warning.requestId === replacedRolloutId),
      );
      const sealed = await this.secrets.preparePending(secret, requestId, dto.value);
      requireVersion(secretOf(this.consensus.state, secret.projectId, secret.name), dto.expectedVersion ?? null);
      const keepPrevious = this.secrets.shouldKeepPrevious(secret, dto);
      return { ...secret, requestId, sealed, note: dto.note || null, keepPrevious, ...options };
    };
    const command = options.requireWork ? openRotationV2 : openRotation;
    const { result } = await validateAndPropose(this.consensus, command, buildPayload, context);
    return result.id;
  }

  #findReplacedRolloutId(secret: SecretName, context: RequestContext): string | undefined {
    const { state } = this.consensus;
    return findReplacedRotations(state, context, secret).find(({ id }) => activeRolloutOf(state, id))?.id;
  }

  async publish(requestId: string, context: RequestContext): Promise<void> {
    const buildPayload = (): Promise<PublishRotation & Repeatable> => {
      const pendingRotation = requirePublishableRotation(this.consensus.state, context, requestId);
      requireNoStages(pendingRotation.changeRequest);
      const { projectId, name } = pendingRotation.pending;
      context.warningReport?.record(findRotationWarnings(this.consensus.state, projectId, name));
      return this.preparePublication(pendingRotation);
    };
    const commandFor = ({ repetition }: PublishRotation & Repeatable) =>
      repetition ? publishRepeatedRotation : publishRotation;
    await validateAndPropose(this.consensus, commandFor, buildPayload, context);
  }

  /** Returns the payload that publishes the rotation. Call it after all permission and approval checks. */
  async preparePublication({
    pending: pendingSecret,
    rotation,
  }: PendingRotation): Promise<PublishRotation & Repeatable> {
    const { requestId, projectId, name } = pendingSecret;
    const value = this.values.decrypt(pendingSecret);
    // This validates the value again, because the configs that use the secret may have changed since it was proposed.
    const write = await this.secrets.prepareWrite({ projectId, name }, value);
    return { ...write, requestId, ...this.secrets.findRepetition(pendingSecret, value, rotation) };
  }

  /** Validates the value before a rollout starts, without comparing it. Returns the log index at which it was valid. */
  async validate({ pending }: PendingRotation): Promise<number> {
    const { projectId, name } = pending;
    const { checkedIndex } = await this.secrets.prepareWrite({ projectId, name }, this.values.decrypt(pending));
    return checkedIndex;
  }
}
