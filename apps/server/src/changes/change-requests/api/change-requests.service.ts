import { Injectable } from '@nestjs/common';
import { hash, randomUUID } from 'node:crypto';
import type { SecretName } from '../../../content/secrets/commands/put-secret.command';
import { parseChangeInputs, type ChangeInput } from '../../changesets/change-input';
import { type Batch, ChangesetSeries } from '../../changeset-api/changeset-series';
import { ChangesetWriter } from '../../changesets/changeset-writer';
import { lastVersionOf, qualifiedKeyOf } from '../../changesets/changeset.rules';
import { LastGoodValues } from '../../undo/last-good-values';
import { UndoPlans } from '../../undo/undo-plans';
import type { RequestContext } from '../../../common/http/request-context';
import { reject, Rejected, withoutAdvice } from '../../../common/problems/rejected';
import type { ConfigName } from '../../../common/config-name';
import type { CommandDefinition } from '../../../storage/consensus/command';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { PromotionsService } from '../../environments/promotions.service';
import { linkedConfigsField } from '../../changesets/linked-configs';
import { withUnmergedNotice } from '../../environments/unmerged-texts';
import { validateAndPropose } from '../../../storage/consensus/validate-and-propose';
import {
  requireMayEdit,
  requireReopenable,
  findSuperseded,
  requireTokenMayWithdraw,
} from '../rules/author-access.rules';
import {
  carryOverBaseVersions,
  ChangeRequestContents,
  type ChangeRequestContent,
} from '../reading/change-request-contents';
import type { CreateRequestDto, DecideRequestDto, EditRequestDto } from '../input/change-request-input.dto';
import { ChangeRequestPublisher } from '../publishing/change-request-publisher';
import { ChangeRequestReader, type ChangeRequestResponse } from '../reading/change-request-reader';
import { ChangeRequestRebaser } from '../publishing/change-request-rebaser';
import { approveChangeRequest } from '../commands/approve-change-request.command';
import { editChangeRequestV5, type ExpectedHash } from '../commands/edit-change-request.command';
import { openChangeRequestV5, type Reopening } from '../commands/open-change-request.command';
import { withdrawChangeRequest } from '../commands/withdraw-change-request.command';
import { intentOf } from '../../../content/write-gate/change-intent';
import { optionsOf } from '../../../content/write-gate/change-intent.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import {
  approvalsNeeded,
  authorsOf,
  requiredRolesOf,
  requireChangeRequest,
  isDueOnApproval,
} from '../../../content/write-gate/change-request.rules';
import { workChoiceOf } from '../../../content/write-gate/stages.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { parseMetadata, parsePromotion, type ChangeRequestMetadata } from '../input/parse-change-request';
import { rejectField } from '../../changesets/body-fields';
import { precheckAccess } from '../input/precheck-access';
import { RotationWriter } from '../publishing/rotation-writer';
import type { CreateRotationDto } from '../input/rotations.dto';
import { requireUnchangedHash, type ChangeRequestResult } from '../rules/write-change-request.rules';
import { problems } from '../../../common/problems/problems';

const maxEdits = 100;

const isServerFailure = ({ code }: Rejected): boolean => code === 'schema-changed' || problems[code].status >= 500;

interface PublishOptions {
  /** Publishes a new change request that needs no approval immediately, even without `publishOnApproval`. */
  readonly isImmediate?: boolean;
}

/** A temporary change cannot be written directly, so `until` alone does not ask for a review. */
const publishOptionsOf = ({ until, publishOnApproval }: CreateRequestDto): PublishOptions => ({
  isImmediate: Boolean(until) && publishOnApproval !== false,
});

const rejectEmptyPromotion = (reason: string): never =>
  reject('request-not-ready', `There is nothing to promote. ${reason}`);

function ignoreRejection(error: unknown): void {
  if (!(error instanceof Rejected)) throw error;
}

/**
 * Opens, edits and reviews change requests. Opening, editing, rebasing and reopening each build metadata and items (one
 * per config), and pass them to `#propose`. `findRepeated` detects a retried HTTP request that was already applied.
 *
 * One HTTP request can run several commands. `deriveContext` gives each a stable ID, by which `#resume` finds it again:
 * - `part N` opens a change request that is not the last of a series. N starts at 0. The last uses the original ID.
 * - `publish N` publishes the Nth change request. N starts at 1.
 * - `back`, derived from `publish N`, withdraws that change request because publishing it failed.
 */
@Injectable()
export class ChangeRequestsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly writer: ChangesetWriter,
    private readonly series: ChangesetSeries,
    private readonly promotions: PromotionsService,
    private readonly contents: ChangeRequestContents,
    private readonly undoPlans: UndoPlans,
    private readonly rebaser: ChangeRequestRebaser,
    private readonly publisher: ChangeRequestPublisher,
    private readonly reader: ChangeRequestReader,
    private readonly rotations: RotationWriter,
    private readonly lastGood: LastGoodValues,
  ) {}

  async open(dto: CreateRequestDto, context: RequestContext): Promise<ChangeRequestResponse> {
    const publishOptions = publishOptionsOf(dto);
    if (this.consensus.findRepeated(context))
      return this.#toResponse((await this.#resume(context, publishOptions)).ids, context);
    const metadata = parseMetadata(this.consensus.state, dto);
    if (!dto.items) return this.#openPromotion(dto, metadata, context);
    const items = await parseChangeInputs(dto.items);
    const undo = await this.#verifyUndo(dto.reverts, items, context);
    const ids = await this.openAll({ ...metadata, ...undo }, [{ items, isLast: true }], context, publishOptions);
    return this.#toResponse(ids, context);
  }

  /** A body without items asks for a promotion to an environment, whose items the server computes. */
  async #openPromotion(
    dto: CreateRequestDto,
    metadata: ChangeRequestMetadata,
    context: RequestContext,
  ): Promise<ChangeRequestResponse> {
    const { projectId, ...scope } = parsePromotion(dto);
    const { skipped, unmerged, linkedConfigs, ...changes } = await this.promotions.plannedChanges(
      projectId,
      scope,
      context,
    );
    const batches = this.series.toBatches({ title: dto.title, ...intentOf(dto), ...changes }, metadata, context);
    const note = withUnmergedNotice(metadata.note, unmerged);
    const ids = await this.openAll({ ...metadata, note }, batches, context, publishOptionsOf(dto));
    if (ids.length === 0) {
      // If no config was left out, `#toResponse` rejects with a general message.
      if (unmerged[0]) rejectEmptyPromotion(unmerged[0].message);
      if (skipped[0]) rejectEmptyPromotion(`${skipped[0].key} is skipped while it holds a temporary value.`);
      if (linkedConfigs[0]) rejectEmptyPromotion(linkedConfigs[0].message);
    }
    const response = await this.#toResponse(ids, context);
    return {
      ...response,
      ...(skipped.length > 0 && { skipped }),
      ...(unmerged.length > 0 && { unmerged }),
      ...linkedConfigsField(linkedConfigs),
    };
  }

  async openRotation(
    secret: SecretName,
    dto: CreateRotationDto,
    context: RequestContext,
  ): Promise<ChangeRequestResponse> {
    if (this.consensus.findRepeated(context)) return this.#toResponse((await this.#resume(context)).ids, context);
    const id = await this.rotations.open(secret, dto, context);
    await this.#publishOrWithdraw(id, deriveContext(context, 'publish 1'));
    return this.reader.get(id, context);
  }

  /** If `reference` names a change, checks that the items undo it, and returns its log index as `reverts`. */
  async #verifyUndo(
    reference: number | string | undefined,
    items: readonly ChangeInput[],
    context: RequestContext,
  ): Promise<Pick<ChangeRequestMetadata, 'reverts'>> {
    if (reference === undefined) return {};
    const { undo } = await this.undoPlans.verify(reference, items, context);
    return { reverts: undo.index };
  }

  /** Opens one change request per changeset-sized batch, and publishes each that is due. Returns their IDs. */
  async openAll(
    metadata: ChangeRequestMetadata,
    batches: Iterable<Batch> | AsyncIterable<Batch>,
    context: RequestContext,
    publishOptions: PublishOptions = {},
  ): Promise<readonly string[]> {
    const { ids, requestedKeys, isFinished } = await this.#resume(context, publishOptions);
    if (isFinished) return ids;
    for await (const { items: planned, isLast } of batches) {
      // Several rollouts would try the parts of one change on different instances.
      if (metadata.stages && !isLast)
        reject('payload-too-large', 'These changes do not fit in one rollout. Select fewer configs with "keys".');
      const items = planned.filter((item) => !requestedKeys.has(qualifiedKeyOf(item)));
      if (items.length === 0 && ids.length > 0) continue;
      // With the same source, each part would supersede the one before it.
      const fields = { requestId: randomUUID(), ...metadata, ...(ids.length > 0 && { source: null }) };
      const commandContext = isLast ? context : deriveContext(context, `part ${ids.length}`);
      const { result, repeated } = await this.#propose('open', fields, items, commandContext);
      // A concurrent attempt may have split the items differently.
      if (repeated && (!isLast || ids.length > 0)) reject('outcome-unknown', { retryAfterSeconds: 1 });
      ids.push(result.id);
      await this.#publishOrWithdraw(result.id, deriveContext(context, `publish ${ids.length}`), publishOptions);
    }
    return ids;
  }

  /** Finds the change requests that earlier attempts opened. The last of a series has the command ID of `context`. */
  async #resume(
    context: RequestContext,
    publishOptions: PublishOptions = {},
  ): Promise<{ ids: string[]; requestedKeys: Set<string>; isFinished: boolean }> {
    const ids: string[] = [];
    const requestedKeys = new Set<string>();
    for (;;) {
      const part = this.consensus.findRepeated<ChangeRequestResult>(deriveContext(context, `part ${ids.length}`));
      const opened = part ?? this.consensus.findRepeated<ChangeRequestResult>(context);
      if (!opened) return { ids, requestedKeys, isFinished: false };
      context.warningReport?.close();
      const { id } = opened.result;
      ids.push(id);
      const publishContext = deriveContext(context, `publish ${ids.length}`);
      if (this.consensus.findStoredOutcome(deriveContext(publishContext, 'back'))?.outcome.status === 'applied')
        reject(
          'request-not-ready',
          `Change request ${id} could not be published and was withdrawn. Its note says why.`,
        );
      // The earlier attempt may have failed between opening and publishing.
      if (this.consensus.state.of(changeRequests).get(id)?.modIndex === opened.index)
        await this.#publishOrWithdraw(id, publishContext, publishOptions);
      if (!part) return { ids, requestedKeys, isFinished: true };
      const { items } = await this.contents.read({ id, contentIndex: part.index }, context.deadline);
      for (const item of items) requestedKeys.add(qualifiedKeyOf(item));
    }
  }

  async #toResponse([first, ...others]: readonly string[], context: RequestContext): Promise<ChangeRequestResponse> {
    if (first === undefined) return reject('request-not-ready', 'There are no changes to request.');
    return { ...(await this.reader.get(first, context)), ...(others.length > 0 && { others }) };
  }

  async edit(id: string, dto: EditRequestDto, context: RequestContext): Promise<ChangeRequestResponse> {
    if (this.consensus.findRepeated(context)) return this.reader.get(id, context);
    const changeRequest = requireChangeRequest(this.consensus.state, context, id);
    requireMayEdit(this.consensus.state, context, changeRequest);
    requireUnchangedHash(changeRequest, dto.hash);
    await this.#enforceEditLimit(id, context);
    const requireWork = dto.requireWork === undefined && dto.stages ? workChoiceOf(changeRequest) : dto.requireWork;
    const metadata = parseMetadata(this.consensus.state, {
      source: changeRequest.source ?? undefined,
      ...dto,
      requireWork,
    });
    if (!dto.items) return rejectField('/items', 'is required to edit a change request');
    const { items: previousItems } = await this.contents.read(changeRequest, context.deadline);
    const items = carryOverBaseVersions(this.consensus.state, previousItems, await parseChangeInputs(dto.items));
    const undo = await this.#verifyUndo(dto.reverts, items, context);
    await this.#propose('edit', { requestId: id, expectedHash: dto.hash, ...metadata, ...undo }, items, context);
    return this.reader.get(id, context);
  }

  async rebase(id: string, dto: DecideRequestDto, context: RequestContext): Promise<ChangeRequestResponse> {
    if (this.consensus.findRepeated(context)) return this.reader.get(id, context);
    const changeRequest = requireChangeRequest(this.consensus.state, context, id);
    requireMayEdit(this.consensus.state, context, changeRequest);
    requireUnchangedHash(changeRequest, dto.hash);
    const content = await this.contents.read(changeRequest, context.deadline);
    const reasons = await this.contents.findOutdated(changeRequest, content.items, context.deadline);
    // Nothing to rebase, so keep the approvals.
    if (!reasons.some(Boolean)) return this.reader.get(id, context);
    await this.#enforceEditLimit(id, context);
    const { metadata, items } = await this.#toRebased(changeRequest, content, context);
    await this.#propose('edit', { requestId: id, expectedHash: dto.hash, ...metadata }, items, context);
    return this.reader.get(id, context);
  }

  /** Replaces a change request that its author can no longer publish with an unapproved copy that the caller owns. */
  async reopen(id: string, dto: DecideRequestDto, context: RequestContext): Promise<ChangeRequestResponse> {
    const repeated = this.consensus.findRepeated<ChangeRequestResult>(context);
    if (repeated) return this.reader.get(repeated.result.id, context);
    const original = requireReopenable(this.consensus.state, context, id, dto.hash);
    const content = await this.contents.read(original, context.deadline);
    const { metadata, items } = await this.#toRebased(original, content, context);
    // The earlier authors stay co-authors, so that they cannot approve their own change if they return.
    const copy = { requestId: randomUUID(), ...metadata, source: null, authors: [...authorsOf(original)] };
    const reopens = { requestId: id, hash: dto.hash };
    const { result } = await this.#propose('open', { ...copy, reopens }, items, context);
    // If publishing is rejected, the copy stays open, because the original is already withdrawn.
    if (original.publishAt === null)
      await this.#publishIfReady(result.id, deriveContext(context, 'publish')).catch(ignoreRejection);
    return this.reader.get(result.id, context);
  }

  async #toRebased(
    changeRequest: ChangeRequestEntity,
    { note, items }: ChangeRequestContent,
    context: RequestContext,
  ): Promise<{ readonly metadata: ChangeRequestMetadata; readonly items: readonly ChangeInput[] }> {
    const { title, until, timeZone, source, authors, reverts } = changeRequest;
    // If the scheduled time has passed, drop it: the change must then be published manually.
    const hasTimePassed =
      changeRequest.publishAt !== null && changeRequest.publishAt <= new Date(this.consensus.now).toISOString();
    const publishAt = hasTimePassed ? null : changeRequest.publishAt;
    const coAuthors = authors === '' ? [] : authors.split(',');
    const options = optionsOf(hasTimePassed ? { ...changeRequest, publishOnApproval: false } : changeRequest);
    return {
      metadata: { title, note, publishAt, until, timeZone, source, authors: coAuthors, ...options },
      items: reverts
        ? await this.#replanUndo(reverts, items, context)
        : await this.rebaser.rebase(changeRequest, items, context),
    };
  }

  /** An undo is rebased by planning it again from the current state, limited to the configs of its items. */
  async #replanUndo(
    reverts: number,
    items: readonly ConfigName[],
    context: RequestContext,
  ): Promise<readonly ChangeInput[]> {
    const plan = await this.undoPlans.plan(await this.undoPlans.load(reverts, context), context, items);
    const changes = plan.items.filter((item) =>
      items.some(({ projectId, key }) => projectId === item.projectId && key === item.key),
    );
    if (changes.length === 0) reject('request-not-ready', 'Nothing is left to undo. Withdraw the change request.');
    // The planner's internal fields are not stored. Publishing computes them again.
    return changes.map(({ planned: _planned, ...item }) => item);
  }

  /** Approves a change request, and publishes it if it has `publishOnApproval` and this was the last approval. */
  async approve(id: string, dto: DecideRequestDto, context: RequestContext): Promise<ChangeRequestResponse> {
    const response = await this.review(approveChangeRequest, id, dto, context);
    const changeRequest = this.consensus.state.of(changeRequests).get(id);
    if (!response.publishOnApproval) return response;
    // The scheduler publishes due change requests too. If this attempt fails, the scheduler retries or records why.
    if (changeRequest?.state === 'open' && isDueOnApproval(this.consensus.state, changeRequest))
      await this.publisher.publishDue(changeRequest).catch(ignoreRejection);
    return this.reader.get(id, context);
  }

  async withdraw(id: string, dto: Partial<DecideRequestDto>, context: RequestContext): Promise<ChangeRequestResponse> {
    const { state } = this.consensus;
    if (!this.consensus.findRepeated(context))
      requireTokenMayWithdraw(state, context, requireChangeRequest(state, context, id));
    return this.review(withdrawChangeRequest, id, dto, context);
  }

  /** Executes an approval, rejection, withdrawal or acknowledgement. */
  async review<Payload extends object>(
    command: CommandDefinition<Payload, ChangeRequestResult>,
    requestId: string,
    { note, ...dto }: Partial<DecideRequestDto>,
    context: RequestContext,
  ): Promise<ChangeRequestResponse> {
    // The route has validated `dto` for its command, which the generic `Payload` cannot express.
    const payload = { requestId, ...dto, note: note || null } as never;
    precheckAccess(this.consensus, command, payload, context);
    await this.consensus.execute(command, payload, context);
    return this.reader.get(requestId, context);
  }

  /** Edits are limited because each one stores all items again, and the event history is not paginated. */
  async #enforceEditLimit(id: string, { deadline }: RequestContext): Promise<void> {
    if ((await this.contents.countEdits(id, deadline)) >= maxEdits)
      reject(
        'too-many-edits',
        `A change request can be edited at most ${maxEdits} times. Withdraw it and open a new one.`,
      );
  }

  /** Validates the items, and proposes the command that opens or edits the change request. */
  async #propose(
    action: 'open' | 'edit',
    metadata: ChangeRequestMetadata & Reopening & ExpectedHash & { readonly requestId: string },
    items: readonly ChangeInput[],
    context: RequestContext,
  ) {
    // Passing `guards` makes validation record what is at each patch's paths, so that publishing can detect conflicts.
    const guards = { isScheduled: metadata.publishAt !== null };
    const undo =
      metadata.reverts && context.warningReport?.isOpen
        ? await this.undoPlans.verify(metadata.reverts, items, context)
        : undefined;
    const isRollback = Boolean(metadata.reverts || metadata.isRollback);
    const inputs = await this.lastGood.recognize(items, metadata, context);
    const validateItems = await this.writer.prepare(
      inputs.map((item) => (item.operation === 'patch' ? { ...item, guards } : this.#pinVersion(item))),
      context,
      { changeRequest: metadata, undoPlan: undo?.items, confirm: metadata.confirm, isRollback },
    );
    const prepare = async () => {
      const validated = await validateItems();
      // Check access after validation, because the affected change requests may have been edited in the meantime.
      const { state } = this.consensus;
      if (action === 'open')
        for (const superseded of findSuperseded(state, context, metadata.source, items))
          requireTokenMayWithdraw(state, context, superseded);
      else requireMayEdit(state, context, requireChangeRequest(state, context, metadata.requestId));
      // Drop `closure`, the schema versions used for validation, because they may change before publishing.
      return { ...metadata, items: validated.map((item) => Object.assign({}, item, { closure: undefined })) };
    };
    const command = action === 'open' ? openChangeRequestV5 : editChangeRequestV5;
    return validateAndPropose(this.consensus, command, prepare, context);
  }

  /** Fills in `expectedVersion` where it is optional (deleting or recreating), because an approval is for one version. */
  #pinVersion(item: ChangeInput): ChangeInput {
    const expectedVersion = lastVersionOf(this.consensus.state, item);
    const isVersionOptional = item.operation === 'delete' || (item.operation === 'create' && expectedVersion > 0);
    return isVersionOptional && item.expectedVersion === undefined ? { ...item, expectedVersion } : item;
  }

  async #publishIfReady(id: string, context: RequestContext, { isImmediate }: PublishOptions = {}): Promise<void> {
    const { state } = this.consensus;
    const changeRequest = state.of(changeRequests).get(id);
    if (!changeRequest || changeRequest.publishAt !== null) return;
    if (!changeRequest.publishOnApproval && !isImmediate) return;
    const needsApproval = approvalsNeeded(state, requiredRolesOf(state, changeRequest)) > 0;
    if (!needsApproval) await this.publisher.publishOrStart(changeRequest, context);
  }

  /**
   * Publishes a new change request if it is ready. The caller expects an immediate result, so a rejection withdraws
   * the change request, unless a retry with the same Idempotency-Key can still publish it.
   */
  async #publishOrWithdraw(
    requestId: string,
    context: RequestContext,
    publishOptions: PublishOptions = {},
  ): Promise<void> {
    context.warningReport?.close();
    try {
      await this.#publishIfReady(requestId, context, publishOptions);
    } catch (error) {
      if (error instanceof Rejected && (context.idempotencyKey === null || !isServerFailure(error))) {
        const note = withoutAdvice(error.message, error.detail);
        // If the change request was published after all, the failed withdrawal must not hide the unknown outcome.
        await this.consensus
          .execute(withdrawChangeRequest, { requestId, note }, deriveContext(context, 'back'))
          .catch(ignoreRejection);
      }
      throw error;
    }
  }
}

/** Gives a further command of an HTTP request its own ID, which is stable across retries. `step` is any unique label. */
export function deriveContext(context: RequestContext, step: string): RequestContext {
  return { ...context, commandId: hash('sha256', JSON.stringify([context.commandId, step]), 'base64url') };
}
