import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { ChangesetWriter, type ChangesetInput } from '../../changesets/changeset-writer';
import { tryEach } from '../../changesets/item-errors';
import { LastGoodValues } from '../../undo/last-good-values';
import { UndoPlans } from '../../undo/undo-plans';
import { Deadline } from '../../../common/deadline';
import type { RequestContext } from '../../../common/http/request-context';
import { reject } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { ChangeRequestContents, toChangeInput } from '../reading/change-request-contents';
import { ChangeRequestReader, type ChangeRequestResponse } from '../reading/change-request-reader';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { requireChangeRequest } from '../../../content/write-gate/change-request.rules';
import { RotationWriter } from './rotation-writer';

const scheduledPublishTimeoutMs = 30_000;

type RolloutStarter = (
  changeRequest: ChangeRequestEntity,
  context: RequestContext,
  options: { readonly isDue: boolean },
) => Promise<unknown>;

/** Applies a change request as a changeset or a rotation. `apply` checks that it is ready to be published. */
@Injectable()
export class ChangeRequestPublisher {
  #startRollout: RolloutStarter | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly contents: ChangeRequestContents,
    private readonly writer: ChangesetWriter,
    private readonly undoPlans: UndoPlans,
    private readonly reader: ChangeRequestReader,
    private readonly rotations: RotationWriter,
    private readonly lastGood: LastGoodValues,
  ) {}

  /** The rollouts module calls this at startup. It imports this module, so injecting it here would create a cycle. */
  useRolloutStarter(start: RolloutStarter): void {
    this.#startRollout = start;
  }

  /** Publishes on behalf of the caller. The command rejects a change request with stages, which needs a rollout. */
  async publish(id: string, hash: string, context: RequestContext): Promise<ChangeRequestResponse> {
    const isAlreadyApplied = this.consensus.findRepeated(context) !== undefined;
    if (!isAlreadyApplied) {
      const changeRequest = requireChangeRequest(this.consensus.state, context, id);
      if (changeRequest.hash !== hash) reject('request-changed');
      await this.#write(changeRequest, context);
    }
    return this.reader.get(id, context);
  }

  /**
   * Publishes a change request that is due: its scheduled time has come, or it publishes on approval and is approved.
   * There is no HTTP request, so this builds a context that acts as the author, with the author's current roles.
   */
  async publishDue(changeRequest: ChangeRequestEntity): Promise<void> {
    const commandId = randomUUID();
    const context: RequestContext = {
      requestId: `request-${changeRequest.id}`,
      trace: null,
      deadline: Deadline.after(scheduledPublishTimeoutMs),
      idempotencyKey: null,
      ifMatch: null,
      ifNoneMatch: null,
      address: '',
      apiKeyProjectId: null,
      commandId,
      fingerprint: commandId,
      actorId: changeRequest.createdBy,
    };
    await this.publishOrStart(changeRequest, context, { isDue: true });
  }

  /** Publishes the change request, or starts its rollout if it has stages. */
  async publishOrStart(
    changeRequest: ChangeRequestEntity,
    context: RequestContext,
    { isDue = false } = {},
  ): Promise<void> {
    if (changeRequest.stages && this.#startRollout) await this.#startRollout(changeRequest, context, { isDue });
    else await this.#write(changeRequest, context, { isDue });
  }

  async #write(changeRequest: ChangeRequestEntity, context: RequestContext, { isDue = false } = {}): Promise<void> {
    if (changeRequest.rotation) await this.rotations.publish(changeRequest.id, context);
    else await this.writer.write(await this.toChangeset(changeRequest, context, { isDue }), context);
  }

  async toChangeset(
    changeRequest: ChangeRequestEntity,
    context: RequestContext,
    { isDue = false } = {},
  ): Promise<ChangesetInput> {
    const { id, title, reverts, isRollback, confirm, until } = changeRequest;
    const { note, items } = await this.contents.read(changeRequest, context.deadline);
    const storedInputs = items.map((item) => toChangeInput(item, changeRequest));
    const inputs = await this.lastGood.recognize(storedInputs, changeRequest, context);
    // `reverts` is the log index of a change to undo. Check that the items still undo it.
    const changes = reverts ? await this.undoPlans.verify(reverts, inputs, context) : { items: inputs };
    const rejectOutdatedPatches = async (): Promise<void> => {
      if (!items.some(({ patch }) => patch)) return;
      // A patch may still apply although it is outdated, for example if its config was deleted and created again.
      const reasons = await this.contents.findOutdated(changeRequest, items, context.deadline, 'findInvalidatingWrite');
      tryEach(reasons, (reason) => reason && reject('version-conflict', reason.message));
    };
    const request = { id, until, isDue, verify: rejectOutdatedPatches };
    return { title, note, confirm: confirm === true, isRollback: isRollback === true, ...changes, request };
  }
}
