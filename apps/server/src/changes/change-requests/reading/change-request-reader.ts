import { Inject, Injectable } from '@nestjs/common';
import { isSafeguardError, JsonText, type Warning } from '@config-guardian/values';
import { setImmediate } from 'node:timers/promises';
import { diffContents } from '../../../content/configs/diff/text-diff';
import { findReferencingConfigs } from '../../../content/configs/secret-usage';
import { rotationOf } from '../../../content/secrets/secret-protection.rules';
import { contentJobs } from '../../changesets/content-jobs';
import { ChangesetWriter } from '../../changesets/changeset-writer';
import { SupersededRollouts } from '../../changesets/warnings/superseded-rollouts';
import { isUnchangedSince, lastVersionOf } from '../../changesets/changeset.rules';
import { isTextGuard, replacementPatch } from '../../changesets/patches/patch-content';
import { isVisible, projectsVisibleTo, type VisibleProjects } from '../../changesets/visible-projects';
import type { RequestContext } from '../../../common/http/request-context';
import { ResponseBudget } from '../../../common/http/pagination/response-budget';
import { reject, Rejected, type InputError } from '../../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { ConfigHistory } from '../../../content/configs/history/config-history';
import type { ConfigEntity } from '../../../content/configs/tables/config.entity';
import type { ConfigRevisionEntity } from '../../../content/configs/tables/config-revision.entity';
import { configs } from '../../../content/configs/tables/configs.table';
import { plainDataMarkOf } from '../../../content/configs/plain-data-mark';
import { decideTemplates } from '../../../content/configs/template-activation';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import type { StateView } from '../../../storage/consensus/state/state';
import { projects } from '../../../access/projects/projects.table';
import { actorName } from '../../../access/roles/actor-name.rules';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import { allowsStages, safeguardsOf } from '../../../content/write-gate/safeguards.rules';
import { namedSchema } from '../../../content/schemas/named-schema';
import { schemas } from '../../../content/schemas/schemas.table';
import { toChangeInput, ChangeRequestContents } from './change-request-contents';
import { toClosedView, toActiveView } from './change-request-view';
import type {
  RequestWithChangesDto,
  OwnedValuesDto,
  RequestDto,
  RequestItemDto,
  RotationDto,
} from '../input/change-request.dto';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { requireChangeRequest } from '../../../content/write-gate/change-request.rules';
import {
  changeRequests,
  temporaryChanges,
  temporaryValues,
} from '../../../content/pending-changes/change-request.table';
import { RequestEventEntity } from '../../../content/pending-changes/request-event.entity';
import { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';
import { temporaryValuesOf } from '../../../content/write-gate/temporary-values.rules';
import { rewordEventNote } from './event-notes';
import { guardsOf, type OutdatedReason } from './outdated-items';
import { loadReviewSummaries, withReviewSummary } from './review-summaries';
import { removalMarkOf, type Removable } from '../../../content/configs/removed-versions.rules';
import { loadHistory, withVisibleHistory, type StoredHistory } from './change-request-history';
import { WriteWarnings } from '../../../content/write-gate/write-warnings';
import type { CheckedWrite, Submission } from '../../../content/write-gate/warning-source';
import { toCheckedWrite } from '../../changesets/dry-run-item';
import { findRotationWarnings } from '../../../content/secrets/rotation-warnings';
import { LastGoodValues } from '../../undo/last-good-values';
import type { ChangeInput } from '../../changesets/change-input';
import { isSameConfig } from '../../../common/config-name';
import { UndoPlans } from '../../undo/undo-plans';

const rootPointer = '';

/** The large fields stay JSON text, so that they are not parsed. */
interface ItemView extends Omit<RequestItemDto, 'content' | 'patch' | 'changes' | 'contentRemoved'>, Removable {
  readonly content: JsonText;
  readonly patch?: JsonText;
  readonly changes: JsonText;
}

/** The two sides of an item's diff. `contentRemoved` is set if retention or an erasure has removed either content. */
interface Comparison extends Removable {
  readonly before: ConfigEntity | ConfigRevisionEntity | undefined;
  readonly after: Pick<RequestItemEntity, 'content' | 'patch' | 'expectedVersion' | 'hasTemplates'>;
  readonly wasDeleted: boolean;
  readonly writtenPaths?: readonly string[];
}

export interface ChangeRequestResponse extends Omit<RequestWithChangesDto, 'items' | 'events'> {
  readonly items: readonly ItemView[];
  readonly events: readonly object[];
}

/**
 * Builds the detail view of one change request, limited to the projects that the caller can see. A change request is
 * active (in memory) until it is closed (only in PostgreSQL). An active, unpublished one is pending: its items are
 * checked against the current configs. Each item changes one config, and holds either whole content or a patch.
 */
@Injectable()
export class ChangeRequestReader {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly configHistory: ConfigHistory,
    private readonly contents: ChangeRequestContents,
    private readonly writer: ChangesetWriter,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes' | 'maxDepth'>,
    private readonly warnings: WriteWarnings,
    private readonly undoPlans: UndoPlans,
    private readonly lastGood: LastGoodValues,
    private readonly superseded: SupersededRollouts,
  ) {}

  async get(id: string, context: RequestContext): Promise<ChangeRequestResponse> {
    const { appliedIndex } = this.consensus;
    const active = this.consensus.state.of(changeRequests).get(id);
    if (active) requireChangeRequest(this.consensus.state, context, id); // Checks that the caller can see it.
    const visibleProjects = projectsVisibleTo(this.consensus.state, context);
    const { stored, summaries } = await this.history.at(appliedIndex, context.deadline, async (transaction) => ({
      stored: await withVisibleHistory(transaction, await loadHistory(transaction, id, active), visibleProjects),
      summaries: await loadReviewSummaries(transaction, [id], visibleProjects),
    }));
    const { state } = this.consensus;
    // `contentIndex` is the log index at which the change request was opened or last edited.
    const { contentIndex } = stored.closed ?? active ?? reject('request-not-found');
    const projectIds = requireVisibleProjectIds(stored.events, contentIndex);
    const pending = active?.state === 'published' ? undefined : active;
    const visibleItems = selectVisibleItems(state, stored, visibleProjects);
    const reasons = pending ? await this.contents.findOutdated(pending, visibleItems, context.deadline) : [];
    const { items, writes } = await this.#toItemViews(id, stored, visibleItems, pending, reasons, context);
    const now = new Date(this.consensus.now).toISOString();
    const isSuperseded = await this.superseded.isSuperseded(id, context.deadline);
    const viewContext = { now, outdatedReason: reasons.find(Boolean), isSuperseded, visible: visibleProjects };
    const view = stored.closed
      ? toClosedView(state, context, stored.closed, projectIds)
      : toActiveView(state, context, active ?? reject('request-not-found'), viewContext);
    const note = stored.events.find(({ index }) => index === contentIndex)?.note ?? null;
    const actions = withoutBlockedActions(view, items);
    const events = this.#toEventViews(stored.events, projectIds, context);
    const rotation = toRotationView(state, stored.closed ?? active ?? {}, projectIds);
    const warnings = pending ? await this.#findWarnings(pending, writes, context) : [];
    const details = { actions, note, items, rotation, events, ...(warnings.length > 0 && { warnings }) };
    return { ...withReviewSummary(state, context, view, summaries), ...details };
  }

  /** Shows reviewers the risks of publishing now. `writes` are the items that the caller can see. */
  async #findWarnings(
    changeRequest: ChangeRequestEntity,
    writes: readonly CheckedWrite[],
    context: RequestContext,
  ): Promise<readonly Warning[]> {
    const rotation = rotationOf(changeRequest);
    if (!rotation) {
      const undoPlan = await this.#planUndo(changeRequest, writes, context);
      const isRollback = Boolean(changeRequest.reverts || changeRequest.isRollback);
      return this.warnings.find(writes, { changeRequest, undoPlan, isRollback }, context);
    }
    return changeRequest.stages
      ? []
      : findRotationWarnings(this.consensus.state, changeRequest.projectId, rotation.name);
  }

  async #planUndo(
    { reverts }: ChangeRequestEntity,
    writes: readonly CheckedWrite[],
    context: RequestContext,
  ): Promise<Submission['undoPlan']> {
    if (!reverts) return undefined;
    try {
      return (await this.undoPlans.plan(await this.undoPlans.load(reverts, context), context, writes)).items;
    } catch (error) {
      // The undone change may be pruned, or hidden from this caller. Its items are then checked as ordinary writes.
      if (error instanceof Rejected) return undefined;
      throw error;
    }
  }

  async #toItemViews(
    requestId: string,
    { replacedRevisions, items: allItems }: StoredHistory,
    visibleItems: readonly RequestItemEntity[],
    pending: ChangeRequestEntity | undefined,
    outdatedReasons: readonly (OutdatedReason | undefined)[],
    context: RequestContext,
  ): Promise<{ readonly items: readonly ItemView[]; readonly writes: readonly CheckedWrite[] }> {
    const views: ItemView[] = [];
    const writes: CheckedWrite[] = [];
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    const restoreItems = pending ? await this.#findRestoreItems(pending, allItems, context) : [];
    for (const [position, item] of visibleItems.entries()) {
      const { projectId, key, operation } = item;
      const { state } = this.consensus;
      const input =
        pending && (restoreItems.find((other) => isSameConfig(other, item)) ?? toChangeInput(item, pending));
      const errors = input ? await this.#findErrors(pending, input, position, { allItems, budget }, context) : [];
      const canPreview = pending && outdatedReasons[position] === undefined;
      const preview = canPreview ? await this.#previewPatch(state, item, pending) : undefined;
      const comparison = preview ?? compareAsStored(item, replacedRevisions);
      const contentFields = await toContentFields(comparison, budget);
      if (input && canPreview && !comparison.contentRemoved) writes.push(toCheckedWrite(input, contentsOf(comparison)));
      const { before, after, wasDeleted } = comparison;
      const { expectedVersion } = after;
      const schema = item.schemaId === null ? undefined : state.of(schemas).get(item.schemaId);
      const currentVersion = currentVersionOf(state, item, expectedVersion);
      const owned = await this.#findOwnedValues(requestId, item);
      if (owned) budget.spend(owned);
      views.push({
        projectId,
        key,
        operation,
        expectedVersion,
        currentVersion,
        previousSchema: before && !wasDeleted ? namedSchema(state, before) : null,
        schema: schema ? { id: schema.id, name: schema.name, version: schema.version } : null,
        ...contentFields,
        errors,
        ...(owned && { owned }),
        ...removalMarkOf(comparison),
      });
      await setImmediate();
    }
    return { items: views, writes };
  }

  /** Returns the items as publishing would submit them, if the change request is a rollback. */
  async #findRestoreItems(
    changeRequest: ChangeRequestEntity,
    items: readonly RequestItemEntity[],
    context: RequestContext,
  ): Promise<readonly ChangeInput[]> {
    if (!changeRequest.isRollback) return [];
    const inputs = items.map((item) => toChangeInput(item, changeRequest));
    return this.lastGood.recognize(inputs, changeRequest, context);
  }

  /** Dry-runs the item as a direct write, and drops the errors that do not apply to this change request. */
  async #findErrors(
    changeRequest: ChangeRequestEntity,
    input: ChangeInput,
    position: number,
    { allItems, budget }: { readonly allItems: readonly RequestItemEntity[]; readonly budget: ResponseBudget },
    context: RequestContext,
  ): Promise<readonly InputError[]> {
    const simulation = this.writer.simulate(input, context, { confirm: changeRequest.confirm === true }, allItems);
    const dryRun = await this.writer.dryRunOne(input, `/items/${position}`, budget, context, simulation);
    return dryRun.item.errors.filter((error) => !isExempt(this.consensus.state, changeRequest, input.projectId, error));
  }

  /** Returns what a temporary change owns in the item's config: the paths and schema that its expiry will restore. */
  async #findOwnedValues(
    requestId: string,
    { projectId, key }: RequestItemEntity,
  ): Promise<OwnedValuesDto | undefined> {
    const { state } = this.consensus;
    const ownsWholeConfig = state.of(temporaryChanges).get(projectId, key)?.requestId === requestId;
    if (ownsWholeConfig) return { paths: [rootPointer], schema: false };
    const row = state.of(temporaryValues).get(projectId, key, requestId);
    if (!row) return undefined;
    const content = state.of(configs).get(projectId, key)?.content ?? null;
    const hasOtherOwners = temporaryValuesOf(state, row).length > 1;
    // `inverse` holds the edits that restore the original values, so its paths are the owned ones.
    const paths = await contentJobs.findOwnedPaths({ inverse: row.inverse, content, isShared: hasOtherOwners });
    return { paths, schema: row.schemaId !== null };
  }

  /** Compares the current config with the result of the item's patch. Returns undefined if no patch applies. */
  async #previewPatch(
    state: StateView,
    item: RequestItemEntity,
    changeRequest: ChangeRequestEntity,
  ): Promise<Comparison | undefined> {
    const current = state.of(configs).get(item.projectId, item.key);
    if (!item.patch || !current) return undefined;
    const options = { maxDepth: this.settings.maxDepth, guards: guardsOf(item, changeRequest) };
    const result = await contentJobs.patchContent({ content: current.content, patch: item.patch, ...options });
    if ('error' in result) return undefined;
    const name = { projectId: item.projectId, key: item.key };
    const hasTemplates = await decideTemplates(this.consensus.state, this.configHistory, name, result.content).catch(
      (error: unknown) => {
        // A rejection means that the content has forbidden templates, which `#findErrors` reports.
        if (error instanceof Rejected) return true;
        throw error;
      },
    );
    // A text config's patch holds the whole text. Show the merged text, or editing the item would revert newer lines.
    const patch = isTextGuard(item.guards) ? replacementPatch(result.content) : item.patch;
    const after = { expectedVersion: current.version, content: result.content, patch, hasTemplates };
    return { before: current, after, wasDeleted: false, writtenPaths: result.writtenPaths, ...removalMarkOf(item) };
  }

  #toEventViews(events: readonly RequestEventEntity[], projectIds: readonly string[], context: RequestContext) {
    const { state } = this.consensus;
    // An event is stored once for each project, so keep one copy per log index.
    const byIndex = new Map(events.map((event) => [event.index, event]));
    return Array.from(byIndex.values(), (event) => {
      const { index, type, at, actorId } = event;
      const note = rewordEventNote(event);
      return { index, type, at, actorId, actorName: actorName(state, context, actorId, projectIds), note };
    });
  }
}

/**
 * Checks access, and returns the change request's visible projects. Each event is stored once per project. Events
 * before the last edit grant no access, because the edit may have removed their project from the change request.
 */
function requireVisibleProjectIds(visibleEvents: readonly RequestEventEntity[], lastEditIndex: number): string[] {
  const projectIds = visibleEvents.filter(({ index }) => index >= lastEditIndex).map(({ projectId }) => projectId);
  return projectIds.length > 0 ? [...new Set(projectIds)] : reject('request-not-found');
}

/** Items in deleted projects are shown only once the change request is closed. */
function selectVisibleItems(
  state: StateView,
  { items, closed }: StoredHistory,
  visibleProjects: VisibleProjects,
): readonly RequestItemEntity[] {
  const visibleItems = items.filter(({ projectId }) => isVisible(visibleProjects, projectId));
  if (closed !== null) return visibleItems;
  return visibleItems.filter(({ projectId }) => state.of(projects).get(projectId) !== undefined);
}

/** A safeguard error blocks publishing, unless the change request is an undo (`reverts`). */
function withoutBlockedActions({ actions, reverts }: RequestDto, items: readonly ItemView[]): RequestDto['actions'] {
  const isBlocked = reverts === null && items.some(({ errors }) => errors.some(isSafeguardError));
  return isBlocked ? actions.filter((action) => action !== 'publish') : actions;
}

/** Ignores versions that only rotated a secret, because they do not make the item outdated. */
const currentVersionOf = (state: StateView, item: RequestItemEntity, expectedVersion: number): number =>
  isUnchangedSince(state, item, expectedVersion) ? expectedVersion : lastVersionOf(state, item);

const contentsOf = ({ before, after, writtenPaths }: Comparison) => ({
  currentContent: before?.content ?? null,
  content: after.content,
  writtenPaths,
});

function toRotationView(
  state: StateView,
  changeRequest: Pick<ChangeRequestEntity, 'rotation'>,
  projectIds: readonly string[],
): RotationDto | undefined {
  const rotation = rotationOf(changeRequest);
  if (!rotation) return undefined;
  const { name, keepPrevious } = rotation;
  const referencing = projectIds.flatMap((projectId) => findReferencingConfigs(state, projectId, name));
  return { name, usedBy: referencing.map(({ key }) => key), keepPrevious };
}

/** Compares the stored item with the revision that it was written for. */
function compareAsStored(item: RequestItemEntity, replacedRevisions: readonly ConfigRevisionEntity[]): Comparison {
  const before = replacedRevisions.find(({ projectId, key }) => projectId === item.projectId && key === item.key);
  return { before, after: item, wasDeleted: before?.operation === 'delete', ...removalMarkOf(item, before) };
}

/** Returns an item's new content, patch and diff, and counts them toward the response's size limit. */
async function toContentFields({ before, after, contentRemoved }: Comparison, budget: ResponseBudget) {
  const content = new JsonText(contentRemoved ? 'null' : (after.content ?? 'null'));
  const patch = new JsonText(after.patch ?? 'null');
  const changes = contentRemoved
    ? new JsonText('[]')
    : await diffContents(before?.content ?? null, after.content, budget.remaining);
  budget.spend([changes, content, patch]);
  if (contentRemoved) return { content, changes };
  // The mark flags `$template` fields that are plain data rather than templates.
  return { content, ...(after.patch && { patch }), ...plainDataMarkOf(after, before), changes };
}

/** Returns whether the error stops a direct write, but not this change request. */
function isExempt(
  state: StateView,
  changeRequest: ChangeRequestEntity,
  projectId: string,
  { keyword }: InputError,
): boolean {
  if (keyword === 'approval-required') return true;
  const { id, stages, publishAt, reverts } = changeRequest;
  // A rollout does not block its own change request, a scheduled change or an undo.
  if (keyword === 'rollout-running') return Boolean(activeRolloutOf(state, id) ?? publishAt ?? reverts);
  const safeguards = safeguardsOf(state, projectId);
  return keyword === 'stages-required' && safeguards !== undefined && allowsStages(safeguards, stages);
}
