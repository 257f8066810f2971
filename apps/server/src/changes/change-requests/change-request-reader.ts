import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { setImmediate } from 'node:timers/promises';
import { diffContents } from '../../content/configs/diff/text-diff';
import { contentJobs } from '../changesets/content-jobs';
import { ChangesetWriter } from '../changesets/changeset-writer';
import { isUnchangedSince, lastVersionOf } from '../changesets/changeset.rules';
import { isTextGuard, replacementPatch } from '../changesets/patches/patch-content';
import { projectsVisibleTo } from '../changesets/visible-projects';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { reject, Rejected } from '../../common/problems/rejected';
import type { InputError } from '../../common/problems/rejected';
import { SETTINGS } from '../../common/settings/settings';
import type { Settings } from '../../common/settings/settings';
import { ConfigHistory } from '../../content/configs/history/config-history';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { configs } from '../../content/configs/tables/configs.table';
import { plainDataMarkOf } from '../../content/configs/plain-data-mark';
import { decideTemplates } from '../../content/configs/template-activation';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import type { SkippedConfigDto } from '../environments/promotions.dto';
import { projects } from '../../access/projects/projects.table';
import { actorName } from '../../access/roles/actor-name.rules';
import { activeRolloutOf } from '../../content/write-gate/rollout.rules';
import { allowsStages, safeguardsOf } from '../../content/write-gate/safeguards.rules';
import { namedSchema } from '../../content/schemas/named-schema';
import { schemas } from '../../content/schemas/schemas.table';
import { toChangeInput, ChangeRequestContents } from './change-request-contents';
import { toClosedView, toActiveView } from './change-request-view';
import type { OwnedValuesDto, RequestItemDto, RequestDto } from './change-request.dto';
import { openChangeRequest } from './commands/open-change-request.command';
import type { ChangeRequestEntity } from '../../content/write-gate/tables/change-request.entity';
import { requireChangeRequest } from '../../content/write-gate/change-request.rules';
import {
  changeRequests,
  temporaryChanges,
  temporaryValues,
} from '../../content/write-gate/tables/change-request.table';
import { RequestEventEntity } from '../../content/write-gate/tables/request-event.entity';
import { RequestItemEntity } from '../../content/write-gate/tables/request-item.entity';
import { temporaryValuesOf } from '../../content/write-gate/temporary-values.rules';
import { rewordEventNote } from './event-notes';
import { guardsOf, type OutdatedReason } from './outdated-items';
import { loadReviewSummaries, withReviewSummary } from './review-summaries';
import { removalMarkOf } from '../../content/configs/removed-versions.rules';
import type { Removable } from '../../content/configs/removed-versions.rules';
import { loadHistory, withVisibleHistory, type StoredHistory } from './change-request-history';

const rootPointer = '';

/** The large fields stay JSON text, so that they are not parsed. */
interface ItemView extends Omit<RequestItemDto, 'content' | 'patch' | 'changes' | 'contentRemoved'>, Removable {
  readonly content: JsonText;
  readonly patch?: JsonText;
  readonly changes: JsonText;
}

export interface ChangeRequestResponse extends RequestDto {
  readonly note: string | null;
  readonly items: readonly ItemView[];
  readonly events: readonly object[];
  /** The IDs of further change requests, if the changes did not fit in one. */
  readonly others?: readonly string[];
  readonly skipped?: readonly SkippedConfigDto[];
}

/**
 * Loads one change request with its items and events, filtered to the projects that the caller can see. It is active
 * (in memory) until it is closed (only in PostgreSQL). An active one that is not published yet is pending.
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
  ) {}

  async get(id: string, context: RequestContext): Promise<ChangeRequestResponse> {
    this.consensus.requireSupported(openChangeRequest);
    const { appliedIndex } = this.consensus;
    const active = this.consensus.state.of(changeRequests).get(id);
    if (active) requireChangeRequest(this.consensus.state, context, id); // Checks that the caller can see it.
    const visibleProjects = projectsVisibleTo(this.consensus.state, context);
    const { stored, summaries } = await this.history.at(appliedIndex, context.deadline, async (transaction) => ({
      stored: await withVisibleHistory(transaction, await loadHistory(transaction, id, active), visibleProjects),
      summaries: await loadReviewSummaries(transaction, [id], visibleProjects),
    }));
    const { state } = this.consensus;
    // `contentIndex` is the log index at which it was opened or last edited.
    const { contentIndex } = stored.closed ?? active ?? reject('request-not-found');
    // An edit may have removed projects from the change request. Their members must not see later activity.
    const sinceLastEdit = stored.events.filter(({ index }) => index >= contentIndex);
    const projectIds = [...new Set(sinceLastEdit.map(({ projectId }) => projectId))];
    if (projectIds.length === 0) return reject('request-not-found');
    const pending = active?.state === 'published' ? undefined : active;
    const visibleItems = stored.items
      .filter(({ projectId }) => visibleProjects === null || visibleProjects.has(projectId))
      // Items in deleted projects are shown only once the change request is closed.
      .filter(({ projectId }) => stored.closed !== null || state.of(projects).get(projectId) !== undefined);
    const reasons = pending ? await this.contents.findOutdated(pending, visibleItems, context.deadline) : [];
    const items = await this.#toItemViews(id, stored, visibleItems, pending, reasons, context);
    const now = new Date(this.consensus.now).toISOString();
    const viewContext = { now, outdatedReason: reasons.find(Boolean), visible: visibleProjects };
    const view = stored.closed
      ? toClosedView(state, context, stored.closed, projectIds)
      : toActiveView(state, context, active ?? reject('request-not-found'), viewContext);
    const note = stored.events.find(({ index }) => index === contentIndex)?.note ?? null;
    // A safeguard error blocks publishing, unless the change request is an undo (`reverts`).
    const isBlocked = view.reverts === null && items.some(({ errors }) => errors.some(isSafeguardError));
    const actions = isBlocked ? view.actions.filter((action) => action !== 'publish') : view.actions;
    const events = this.#toEventViews(stored.events, projectIds, context);
    return { ...withReviewSummary(state, context, view, summaries), actions, note, items, events };
  }

  async #toItemViews(
    requestId: string,
    { replacedRevisions, items: allItems }: StoredHistory,
    visibleItems: readonly RequestItemEntity[],
    pending: ChangeRequestEntity | undefined,
    outdatedReasons: readonly (OutdatedReason | undefined)[],
    context: RequestContext,
  ): Promise<readonly ItemView[]> {
    const views: ItemView[] = [];
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    for (const [position, item] of visibleItems.entries()) {
      const { projectId, key, operation, schemaId, patch } = item;
      const { state } = this.consensus;
      const errors = pending ? await this.#findErrors(pending, item, position, { allItems, budget }, context) : [];
      // A pending patch that is not outdated is shown against the current version, and any other item as it was stored.
      const current = state.of(configs).get(projectId, key);
      const canPreview = pending && patch && current && outdatedReasons[position] === undefined;
      const preview = canPreview ? await this.#previewPatch({ ...item, patch }, pending, current) : undefined;
      // The revision that the stored item was written for, which a preview does not use.
      const replaced = preview
        ? undefined
        : replacedRevisions.find((row) => row.projectId === projectId && row.key === key);
      const before = preview ? current : replaced;
      const after = preview ?? item;
      const { expectedVersion } = after;
      const existedBefore = before !== undefined && replaced?.operation !== 'delete';
      // Retention or an erasure may have removed the old or the new content. Neither is shown then.
      const removal = removalMarkOf(item, replaced);
      const content = removal.contentRemoved ? null : after.content;
      // A patch of a text config holds the whole text. Show it merged with later edits, so that resending it keeps them.
      const shownPatch = preview && isTextGuard(item.guards) ? replacementPatch(preview.content) : patch;
      const changes = removal.contentRemoved
        ? new JsonText('[]')
        : await diffContents(before?.content ?? null, content, budget.remaining);
      budget.spend([changes, new JsonText(content ?? 'null'), new JsonText(shownPatch ?? 'null')]);
      const schema = schemaId === null ? undefined : state.of(schemas).get(schemaId);
      // Ignore versions that only rotated a secret, because they do not make the item outdated.
      const currentVersion = isUnchangedSince(state, item, expectedVersion)
        ? expectedVersion
        : lastVersionOf(state, item);
      const owned = await this.#findTemporaryValues(requestId, item);
      if (owned) budget.spend(owned);
      views.push({
        projectId,
        key,
        operation,
        expectedVersion,
        currentVersion,
        previousSchema: existedBefore ? namedSchema(state, before) : null,
        schema: schema ? { id: schema.id, name: schema.name, version: schema.version } : null,
        content: new JsonText(content ?? 'null'),
        ...(shownPatch && !removal.contentRemoved && { patch: new JsonText(shownPatch) }),
        // Flags `$template` fields that are plain data rather than templates.
        ...(!removal.contentRemoved && plainDataMarkOf(after, before)),
        changes,
        errors,
        ...(owned && { owned }),
        ...removal,
      });
      await setImmediate();
    }
    return views;
  }

  /** Dry-runs the item as a direct write, and drops the errors that do not apply to this change request. */
  async #findErrors(
    changeRequest: ChangeRequestEntity,
    item: RequestItemEntity,
    position: number,
    { allItems, budget }: { readonly allItems: readonly RequestItemEntity[]; readonly budget: ResponseBudget },
    context: RequestContext,
  ): Promise<readonly InputError[]> {
    const input = toChangeInput(item, changeRequest);
    const simulation = this.writer.simulate(input, context, { confirm: changeRequest.confirm === true }, allItems);
    const dryRun = await this.writer.dryRunOne(input, `/items/${position}`, budget, context, simulation);
    return dryRun.item.errors.filter((error) => !isExempt(this.consensus.state, changeRequest, item.projectId, error));
  }

  /** Returns what a temporary change owns in the item's config: the paths and schema that its expiry will restore. */
  async #findTemporaryValues(
    requestId: string,
    { projectId, key }: RequestItemEntity,
  ): Promise<OwnedValuesDto | undefined> {
    const { state } = this.consensus;
    const ownsWholeConfig = state.of(temporaryChanges).get(projectId, key)?.requestId === requestId;
    if (ownsWholeConfig) return { paths: [rootPointer], schema: false };
    const row = state.of(temporaryValues).get(projectId, key, requestId);
    if (!row) return undefined;
    const content = state.of(configs).get(projectId, key)?.content ?? null;
    const isShared = temporaryValuesOf(state, row).length > 1;
    const paths = await contentJobs.findOwnedPaths({ inverse: row.inverse, content, isShared });
    return { paths, schema: row.schemaId !== null };
  }

  /** Returns undefined if the patch does not fit the current content. */
  async #previewPatch(
    item: RequestItemEntity & { readonly patch: string },
    changeRequest: ChangeRequestEntity,
    { content, version }: ConfigEntity,
  ) {
    const options = { maxDepth: this.settings.maxDepth, guards: guardsOf(item, changeRequest) };
    const result = await contentJobs.patchContent({ content, patch: item.patch, ...options });
    if ('error' in result) return undefined;
    // Compute `hasTemplates` from the patched content, as publishing will.
    const name = { projectId: item.projectId, key: item.key };
    const hasTemplates = await decideTemplates(this.consensus.state, this.configHistory, name, result.content).catch(
      (error: unknown) => {
        // A rejection means that it has templates but may not use them, which `#findErrors` reports.
        if (error instanceof Rejected) return true;
        throw error;
      },
    );
    return { expectedVersion: version, content: result.content, hasTemplates };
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

const isSafeguardError = ({ keyword }: InputError): boolean =>
  keyword === 'stages-required' || keyword === 'suspicious-change';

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
