import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import type { RequestContext } from '../../../common/http/request-context';
import { SecretValues } from '../../../content/secret-values/secret-values';
import type { SecretName } from '../../../content/secrets/commands/put-secret.command';
import { protectsSecrets } from '../../../content/secrets/secret-protection.rules';
import { SecretsService } from '../../../content/secrets/secrets.service';
import { approvalsNeeded } from '../../../content/write-gate/change-request.rules';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { validateAndPropose } from '../../../storage/consensus/validate-and-propose';
import type { OpenRotation } from '../commands/open-rotation.command';
import { findReplacedRotations, openRotation, openRotationV2 } from '../commands/open-rotation.command';
import type { PublishRotation } from '../commands/publish-rotation.command';
import { publishRotation } from '../commands/publish-rotation.command';
import { parseRolloutOptions } from '../input/parse-change-request';
import { requireNoStages, requirePublishableRotation } from '../rules/rotation.rules';
import type { PendingRotation } from '../rules/rotation.rules';
import type { CreateRotationDto } from '../input/rotations.dto';
import { findRotationWarnings } from '../../../content/secrets/rotation-warnings';

/**
 * Opens and publishes rotations: change requests that give a secret a new value. The value waits in `pendingSecrets`,
 * encrypted. `validateAndPropose` builds a command's payload and writes it to the log, and starts over if a schema
 * changes meanwhile.
 *
 * Editors may replace a secret, but not read it. The error "this is already the value" would let an editor confirm a
 * guess. So a protected secret is compared with the new value only at publication. Any editor can get that error for
 * an unprotected one by writing it directly, so opening compares it too, if a wrong guess cannot go unnoticed: it would
 * replace the secret, or end the author's rollout.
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
    const keepPrevious = dto.keepPrevious ?? true;
    const options = parseRolloutOptions(this.consensus.state, dto);
    const buildPayload = async (): Promise<OpenRotation> => {
      const replacedRolloutId = this.#findReplacedRolloutId(secret, context);
      const warnings = findRotationWarnings(this.consensus.state, secret.projectId, secret.name);
      // With stages, the only risk is to the rollout that this rotation replaces.
      context.warningReport?.record(
        warnings.filter((warning) => !options.stages || warning.requestId === replacedRolloutId),
      );
      if (keepPrevious) this.secrets.requireCurrentDecryptable(secret);
      const sealed = await this.secrets.preparePending(secret, requestId, dto.value);
      const payload = { ...secret, requestId, sealed, note: dto.note || null, keepPrevious, ...options };
      // Opening withdraws the author's earlier rotation, so a publication that would fail is rejected before that.
      if (keepPrevious && this.#mayCompareOnOpening(payload, context))
        this.secrets.requireNotRepeated(secret, { value: dto.value });
      return payload;
    };
    const command = options.requireWork ? openRotationV2 : openRotation;
    const { result } = await validateAndPropose(this.consensus, command, buildPayload, context);
    return result.id;
  }

  #findReplacedRolloutId(secret: SecretName, context: RequestContext): string | undefined {
    const { state } = this.consensus;
    return findReplacedRotations(state, context, secret).find(({ id }) => activeRolloutOf(state, id))?.id;
  }

  #mayCompareOnOpening(payload: OpenRotation, context: RequestContext): boolean {
    const { state } = this.consensus;
    if (protectsSecrets(state, payload.projectId)) return false;
    const isPublishedOnOpening = !payload.stages && approvalsNeeded(state, [payload]) === 0;
    if (!isPublishedOnOpening && !this.#findReplacedRolloutId(payload, context)) return false;
    return this.consensus.dryRun(openRotation, payload, context).status === 'applied';
  }

  async publish(requestId: string, context: RequestContext): Promise<void> {
    const buildPayload = (): Promise<PublishRotation> => {
      const pendingRotation = requirePublishableRotation(this.consensus.state, context, requestId);
      requireNoStages(pendingRotation.changeRequest);
      const { projectId, name } = pendingRotation.pending;
      context.warningReport?.record(findRotationWarnings(this.consensus.state, projectId, name));
      return this.preparePublication(pendingRotation);
    };
    await validateAndPropose(this.consensus, publishRotation, buildPayload, context);
  }

  /**
   * Returns the payload that publishes the rotation. Call it after all permission and approval checks, and propose its
   * result immediately. Otherwise, its rejection would let an editor test guesses without changing the secret.
   */
  async preparePublication({ pending: pendingSecret, rotation }: PendingRotation): Promise<PublishRotation> {
    const { requestId, projectId, name } = pendingSecret;
    const value = this.values.decrypt(pendingSecret);
    // This validates the value again, because the configs that use the secret may have changed since it was proposed.
    const write = await this.secrets.prepareWrite({ projectId, name }, value);
    // If the secret already has this value, keeping it would overwrite the older one that is saved for an undo.
    if (rotation.keepPrevious) this.secrets.requireNotRepeated(pendingSecret, { value });
    return { ...write, requestId };
  }

  /** Validates the value before a rollout starts, without comparing it. Returns the log index at which it was valid. */
  async validate({ pending }: PendingRotation): Promise<number> {
    const { projectId, name } = pending;
    const { checkedIndex } = await this.secrets.prepareWrite({ projectId, name }, this.values.decrypt(pending));
    return checkedIndex;
  }
}
