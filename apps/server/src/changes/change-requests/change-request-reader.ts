import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { In } from 'typeorm';
import type { EntityManager } from 'typeorm';
import { setImmediate } from 'node:timers/promises';
import { diffContents } from '../../content/configs/diff/text-diff';
import { contentJobs } from '../changesets/content-jobs';
import { ChangesetItemEntity } from '../changesets/tables/changeset-item.entity';
import { ChangesetWriter } from '../changesets/changeset-writer';
import { isUnchangedSince, lastVersionOf } from '../changesets/changeset.rules';
import { isTextGuard, replacementPatch } from '../changesets/patches/patch-content';
import { projectsVisibleTo } from '../changesets/visible-projects';
import type { VisibleProjects } from '../changesets/visible-projects';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { reject, Rejected } from '../../common/problems/rejected';
import type { InputError } from '../../common/problems/rejected';
import { SETTINGS } from '../../common/settings/settings';
import type { Settings } from '../../common/settings/settings';
import { ConfigHistory } from '../../content/configs/history/config-history';
import { ConfigRevisionEntity } from '../../content/configs/tables/config-revision.entity';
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
import type { NamedSchemaDto } from '../../content/schemas/named-schema';
import { schemas } from '../../content/schemas/schemas.table';
import { guardsOf, toChangeInput, ChangeRequestContents } from './change-request-contents';
import { toClosedView, toActiveView } from './change-request-view';
import type { ChangeRequestView } from './change-request-view';
import type { OwnedValuesDto } from './change-request.dto';
import { openChangeRequest } from './commands/open-change-request.command';
import type { ChangeRequestEntity } from '../../content/write-gate/tables/change-request.entity';
import { requireChangeRequest } from '../../content/write-gate/change-request.rules';
import {
  changeRequests,
  temporaryChanges,
  temporaryValues,
} from '../../content/write-gate/tables/change-request.table';
import { ClosedRequestEntity } from '../../content/write-gate/tables/closed-request.entity';
import { RequestEventEntity } from '../../content/write-gate/tables/request-event.entity';
import { RequestItemEntity } from '../../content/write-gate/tables/request-item.entity';
import { temporaryValuesOf } from '../../content/write-gate/temporary-values.rules';
import { rewordEventNote, filterEventNote, withVisibleProblem } from './event-notes';
import type { OutdatedReason } from './outdated-items';
import { loadReviewSummaries, withReviewSummary } from './review-summaries';
import { removalMarkOf } from '../../content/configs/removed-versions.rules';
import type { Removable } from '../../content/configs/removed-versions.rules';

interface ItemView extends Removable {
  readonly projectId: string;
  readonly key: string;
  readonly operation: RequestItemEntity['operation'];
  readonly expectedVersion: number;
  readonly currentVersion: number;
  readonly previousSchema: NamedSchemaDto | null;
  readonly schema: NamedSchemaDto | null;
  readonly content: JsonText;
  readonly patch?: JsonText;
  readonly isPlainData?: true;
  readonly changes: JsonText;
  readonly errors: readonly InputError[];
  readonly owned?: OwnedValuesDto;
}

export interface ChangeRequestResponse extends ChangeRequestView {
  readonly note: string | null;
  readonly items: readonly ItemView[];
  readonly events: readonly object[];
  /** The IDs of further change requests, if the changes did not fit in one. */
  readonly others?: readonly string[];
  readonly skipped?: readonly SkippedConfigDto[];
}

/** The stored history of a change request. */
interface StoredHistory {
  readonly items: readonly RequestItemEntity[];
  readonly events: readonly RequestEventEntity[];
  readonly closed: ClosedRequestEntity | null;
  /** The revisions that the items replace. */
  readonly replacedRevisions: readonly ConfigRevisionEntity[];
}

/** Loads one change request with its items and events, filtered to the projects that the caller can see. */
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
    if (active) requireChangeRequest(this.consensus.state, context, id);
    const visibleProjects = projectsVisibleTo(this.consensus.state, context);
    const { stored, summaries } = await this.history.at(appliedIndex, context.deadline, async (transaction) => ({
      stored: await withVisibleNotes(transaction, await loadHistory(transaction, id, active), visibleProjects),
      summaries: await loadReviewSummaries(transaction, [id], visibleProjects),
    }));
    const { state } = this.consensus;
    const contentIndex = (stored.closed ?? active)?.contentIndex ?? 0;
    const isVisible = ({ projectId }: { readonly projectId: string }): boolean =>
      visibleProjects?.has(projectId) ?? true;
    // An edit may have removed projects from the change request. Their members must not see later activity.
    const sinceLastEdit = stored.events.filter(({ index }) => index >= contentIndex);
    const projectIds = [...new Set(sinceLastEdit.map(({ projectId }) => projectId))];
    if (projectIds.length === 0) return reject('request-not-found');
    const pending = active?.state === 'published' ? undefined : active;
    const visibleItems = stored.items.filter(
      (item) => isVisible(item) && (!active || state.of(projects).get(item.projectId)),
    );
    const reasons = pending ? await this.contents.findOutdated(pending, visibleItems, context.deadline) : [];
    const items = await this.#toItemViews(id, stored, visibleItems, pending, reasons, context);
    const now = new Date(this.consensus.now).toISOString();
    const view = stored.closed
      ? toClosedView(state, context, stored.closed, projectIds)
      : toActiveView(state, context, active ?? reject('request-not-found'), {
          now,
          outdatedReason: reasons.find(Boolean),
          visible: visibleProjects,
        });
    const note = stored.events.find(({ index }) => index === contentIndex)?.note ?? null;
    // Only the dry run of the items shows this. It runs as a direct write, so it does not know an undo's exemptions.
    const isBlocked = view.reverts === null && items.some(({ errors }) => errors.some(isSafeguardError));
    const actions = view.actions.filter((action) => action !== 'publish' || !isBlocked);
    return {
      ...withReviewSummary(state, context, view, summaries),
      actions,
      note,
      items,
      events: this.#toEventViews(stored.events, projectIds, context),
    };
  }

  async #toItemViews(
    requestId: string,
    { replacedRevisions, items: allItems }: StoredHistory,
    items: readonly RequestItemEntity[],
    pending: ChangeRequestEntity | undefined,
    outdatedReasons: readonly (OutdatedReason | undefined)[],
    context: RequestContext,
  ): Promise<readonly ItemView[]> {
    const views: ItemView[] = [];
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    for (const [position, item] of items.entries()) {
      const { projectId, key, operation, schemaId, patch } = item;
      const { state } = this.consensus;
      const input = pending && toChangeInput(item, pending);
      const simulation = input && this.writer.simulate(input, context, { confirm: pending.confirm === true }, allItems);
      const dryRun = input && (await this.writer.dryRunOne(input, `/items/${position}`, budget, context, simulation));
      // A patch that still holds is shown against the current version.
      const current = state.of(configs).get(projectId, key);
      const preview =
        pending && patch && outdatedReasons[position] === undefined && current
          ? await this.#preview(item, pending, current)
          : undefined;
      const { expectedVersion } = preview ?? item;
      const replaced = replacedRevisions.find((row) => row.projectId === projectId && row.key === key);
      const before = preview && current ? current : replaced;
      const mark = removalMarkOf(item, preview ? undefined : replaced);
      const content = mark.contentRemoved ? null : (preview ?? item).content;
      // A client that sends the patch again must not revert the lines that others have edited in the meantime.
      const shownPatch = preview && isTextGuard(item.guards) ? replacementPatch(preview.content) : patch;
      const changes = mark.contentRemoved
        ? new JsonText('[]')
        : await diffContents(before?.content ?? null, content, budget.remaining);
      budget.spend([changes, new JsonText(content ?? 'null'), new JsonText(shownPatch ?? 'null')]);
      const schema = schemaId === null ? undefined : state.of(schemas).get(schemaId);
      // A secret rotation does not make the item outdated.
      const currentVersion = isUnchangedSince(state, item, expectedVersion)
        ? expectedVersion
        : lastVersionOf(state, item);
      const owned = await this.#findOwned(requestId, item);
      if (owned) budget.spend(owned);
      views.push({
        projectId,
        key,
        operation,
        expectedVersion,
        currentVersion,
        previousSchema: before && (preview ?? replaced?.operation !== 'delete') ? namedSchema(state, before) : null,
        schema: schema ? { id: schema.id, name: schema.name, version: schema.version } : null,
        content: new JsonText(content ?? 'null'),
        ...(shownPatch && !mark.contentRemoved && { patch: new JsonText(shownPatch) }),
        ...(!mark.contentRemoved && plainDataMarkOf(preview ?? item, before)),
        changes,
        errors: dryRun?.item.errors.filter((error) => !isSatisfiedBy(state, pending, projectId, error)) ?? [],
        ...(owned && { owned }),
        ...mark,
      });
      await setImmediate();
    }
    return views;
  }

  async #findOwned(requestId: string, { projectId, key }: RequestItemEntity): Promise<OwnedValuesDto | undefined> {
    const { state } = this.consensus;
    if (state.of(temporaryChanges).get(projectId, key)?.requestId === requestId) return { paths: [''], schema: false };
    const row = state.of(temporaryValues).get(projectId, key, requestId);
    if (!row) return undefined;
    const content = state.of(configs).get(projectId, key)?.content ?? null;
    const isShared = temporaryValuesOf(state, row).length > 1;
    const paths = await contentJobs.findOwnedPaths({ inverse: row.inverse, content, isShared });
    return { paths, schema: row.schemaId !== null };
  }

  /** Returns undefined if the patch does not fit the current content. */
  async #preview(item: RequestItemEntity, changeRequest: ChangeRequestEntity, { content, version }: ConfigEntity) {
    const result = await contentJobs.patchContent({
      content,
      patch: item.patch ?? '',
      maxDepth: this.settings.maxDepth,
      guards: guardsOf(item, changeRequest),
    });
    if ('error' in result) return undefined;
    // Publishing a patch decides this again, so the flag that was stored with the item may be outdated.
    const name = { projectId: item.projectId, key: item.key };
    const hasTemplates = await decideTemplates(this.consensus.state, this.configHistory, name, result.content).catch(
      (error: unknown) => {
        // The item's dry run reports why it cannot have the templates that it asks for.
        if (error instanceof Rejected) return true;
        throw error;
      },
    );
    return { expectedVersion: version, content: result.content, hasTemplates };
  }

  #toEventViews(events: readonly RequestEventEntity[], projectIds: readonly string[], context: RequestContext) {
    const { state } = this.consensus;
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

/** An item is simulated as a direct write. Returns whether the change request is itself the remedy for this error. */
function isSatisfiedBy(
  state: StateView,
  changeRequest: ChangeRequestEntity | undefined,
  projectId: string,
  { keyword }: InputError,
): boolean {
  if (!changeRequest || keyword === 'approval-required') return true;
  const { id, stages, publishAt, reverts } = changeRequest;
  if (keyword === 'rollout-running') return Boolean(activeRolloutOf(state, id) ?? publishAt ?? reverts);
  const safeguards = safeguardsOf(state, projectId);
  return keyword === 'stages-required' && safeguards !== undefined && allowsStages(safeguards, stages);
}

async function loadHistory(
  transaction: EntityManager,
  id: string,
  active: ChangeRequestEntity | undefined,
): Promise<StoredHistory> {
  const closed = active ? null : await transaction.findOneBy(ClosedRequestEntity, { id });
  const events = await transaction.find(RequestEventEntity, { where: { requestId: id }, order: { index: 'ASC' } });
  const changeRequest = closed ?? active;
  if (!changeRequest) return { items: [], events: [], closed, replacedRevisions: [] };
  const where = { index: changeRequest.contentIndex };
  const publishedAt = events.find(({ type }) => type === 'published')?.index;
  const items = await withPublishedContents(
    transaction,
    await transaction.find(RequestItemEntity, { where, order: { place: 'ASC' } }),
    publishedAt,
  );
  if (changeRequest.emergency !== null)
    return { events, closed, ...(await loadEmergencyItems(transaction, changeRequest.openedIndex, events)) };
  const revisionKeys = items.map(({ projectId, key, expectedVersion: version }) => ({ projectId, key, version }));
  const replacedRevisions =
    revisionKeys.length === 0 ? [] : await transaction.findBy(ConfigRevisionEntity, revisionKeys);
  return { items, events, closed, replacedRevisions };
}

/** Replaces the preview that was stored with each patch by what publishing it wrote. */
async function withPublishedContents(
  transaction: EntityManager,
  items: readonly RequestItemEntity[],
  index: number | undefined,
): Promise<readonly RequestItemEntity[]> {
  if (index === undefined || !items.some(({ patch }) => patch)) return items;
  const applied = await transaction.find(ChangesetItemEntity, { where: { index }, order: { place: 'ASC' } });
  const revisions = await transaction.findBy(
    ConfigRevisionEntity,
    applied.map(({ projectId, key, version }) => ({ projectId, key, version })),
  );
  return items.map((item, position) => {
    const revision = revisions.find(({ projectId, key }) => projectId === item.projectId && key === item.key);
    const expectedVersion = applied[position]?.previousVersion;
    if (!item.patch || !revision || !expectedVersion) return item;
    const { content, hasTemplates = null } = revision;
    return { ...item, expectedVersion, content, hasTemplates, ...removalMarkOf(revision) };
  });
}

async function withVisibleNotes(
  transaction: EntityManager,
  stored: StoredHistory,
  visibleProjects: VisibleProjects,
): Promise<StoredHistory> {
  if (visibleProjects === null) return stored;
  const events: RequestEventEntity[] = [];
  for (const event of stored.events)
    if (visibleProjects.has(event.projectId))
      events.push({ ...event, note: await filterEventNote(transaction, event, visibleProjects) });
  return {
    ...stored,
    events,
    closed: stored.closed && (await withVisibleProblem(transaction, stored.closed, visibleProjects)),
  };
}

/** An emergency change has no stored items, so they are reconstructed from the revisions that it created. */
async function loadEmergencyItems(
  transaction: EntityManager,
  index: number,
  events: readonly RequestEventEntity[],
): Promise<Pick<StoredHistory, 'items' | 'replacedRevisions'>> {
  const projectId = In([...new Set(events.map((event) => event.projectId))]);
  const revisions = await transaction.findBy(ConfigRevisionEntity, { projectId, modIndex: index });
  const items = revisions.map(({ version, ...row }, position) => {
    const { key, operation, content, schemaId, targetVersion, baseVersion = null, hasTemplates = null } = row;
    const fields = { index, place: position, projectId: row.projectId, key, operation, content, schemaId };
    return { ...fields, expectedVersion: version - 1, targetVersion, baseVersion, hasTemplates, ...removalMarkOf(row) };
  });
  const revisionKeys = items.map((item) => ({
    projectId: item.projectId,
    key: item.key,
    version: item.expectedVersion,
  }));
  return {
    items,
    replacedRevisions: revisionKeys.length === 0 ? [] : await transaction.findBy(ConfigRevisionEntity, revisionKeys),
  };
}
