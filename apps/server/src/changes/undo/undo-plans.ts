// Plans the items that reverse a change. This file loads the history, and `contentJobs` computes the contents.
// - An undo (`plan`) restores the old values, but keeps any value that was written again later.
// - A revert (`planRevert`) restores whole configs, and conflicts if a config was written again later.
// - An expiry (`planExpiry`) restores the values that a temporary change still owns.
//
// An item's `planned` fields, which clients cannot set, tell the write gate that the config has no later write
// (`isExactUndo`), which temporary change stops owning values (`releases`), and which own values again (`restores`).
// A "takeover" records values that a write took from a temporary change. Undoing the write gives them back.
// The "base version" of an environment's config is the version of the base project that was last promoted to it.
import { Injectable } from '@nestjs/common';
import { type BaseContents, type ConfigState, jsonText, type LeftAlone } from '@config-guardian/values';
import { changeRequests, temporaryChanges, temporaryValues } from '../../content/pending-changes/change-request.table';
import { TakeoverEntity, type TemporaryValuesEntity } from '../../content/pending-changes/temporary-values.entity';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import { type ConfigName, isSameConfig } from '../../common/config-name';
import { ConfigRevisionEntity } from '../../content/configs/tables/config-revision.entity';
import { ConfigVersions } from '../../content/configs/history/config-versions';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentOf } from '../../access/projects/environment.rules';
import { projects } from '../../access/projects/projects.table';
import type { ChangeInput } from '../changesets/change-input';
import { contentJobs } from '../changesets/content-jobs';
import { changeToState, currentStateOf, isSameChange, isSameState, type VersionedConfigState } from './change-to-state';
import { ChangesetHistory, type ItemWithRevisions } from '../changesets/changeset-history';
import type { UndoneChange } from '../changesets/changeset-payload';
import { isUnchangedSince } from '../changesets/changeset.rules';
import { tryEach } from '../changesets/item-errors';
import { projectsVisibleTo } from '../changesets/visible-projects';
import { requireNotRemoved } from '../../content/configs/removed-versions.rules';
import { describeProject } from '../../content/configs/copies/copy.rules';

export interface PastChange extends Omit<UndoneChange, 'isComplete'> {
  readonly items: readonly ItemWithRevisions[];
  /** Whether the change also wrote to a project that is now deleted. The undo skips that project. */
  readonly hasDeletedProject?: boolean;
}

export interface UndoPlan {
  readonly undo: UndoneChange;
  readonly items: readonly ChangeInput[];
  /** The values that are not undone, because they were changed again later. */
  readonly leftAlone: readonly (ConfigName & LeftAlone)[];
  /** The configs that were promoted again after the undone promotion, so that the restored values become overrides. */
  readonly newOverrides: readonly ConfigName[];
}

export interface RevertPlan extends Pick<UndoPlan, 'undo' | 'items'> {
  /** The configs that the change deleted and that stay deleted, because they would have expired by now. */
  readonly skipped: readonly ChangeInput[];
}

/** A single-config change is identified by its audit record. A changeset has its own row. */
const changeByIndexSql = `SELECT changesets.id AS "changesetId", records.project_id AS "projectId", records.subject_id AS key,
    records.version_after AS version
  FROM audit_records AS records LEFT JOIN changesets USING (index)
  WHERE index = $1 AND outcome = 'applied' AND (changesets.id IS NOT NULL OR subject_type = 'config')`;
/** Selects a copy that the log entry $1 changed or kept in one of the projects $2, or in any project if $2 is null. */
const changedCopySql = `SELECT key, source_project_id AS "ownerId" FROM config_revisions
  WHERE source_project_id IS NOT NULL AND mod_index = $1 AND ($2::text[] IS NULL OR project_id = ANY ($2))
  UNION ALL SELECT records.subject_id, owners.project_id
  FROM audit_records AS records JOIN share_records AS owners USING (index)
  WHERE index = $1 AND command = 'link.keep@1' AND ($2::text[] IS NULL OR records.project_id = ANY ($2)) LIMIT 1`;
const changeNotFoundMessage =
  'No config change has this index, or you do not have access to its projects. To undo a secret rotation, run: cg secret undo NAME';

interface ChangeRow {
  readonly changesetId: string | null;
  readonly projectId: string | null;
  readonly key: string;
  readonly version: number | null;
}

interface ItemPlan {
  readonly change: ChangeInput;
  readonly hasEffect: boolean;
  readonly leftAlone: readonly LeftAlone[];
  readonly createsOverrides: boolean;
}

type TimedContext = Pick<RequestContext, 'deadline'>;

@Injectable()
export class UndoPlans {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly changesets: ChangesetHistory,
    private readonly versions: ConfigVersions,
  ) {}

  /** Loads a change by its log index or changeset ID. Items in deleted projects are left out. */
  async load(reference: number | string, context: RequestContext): Promise<PastChange> {
    if (typeof reference === 'string') return this.#loadChangeset(reference, context);
    try {
      return await this.#loadByIndex(reference, context);
    } catch (error) {
      if (error instanceof Rejected && error.code === 'changeset-not-found')
        await this.#rejectIfCopy(reference, context);
      throw error;
    }
  }

  /** A consumer's members see the changes of its copies, so they learn why they cannot undo one. */
  async #rejectIfCopy(index: number, context: RequestContext): Promise<void> {
    const { appliedIndex, state } = this.consensus;
    const visible = projectsVisibleTo(state, context);
    const [copy] = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      transaction.query<{ key: string; ownerId: string }[]>(changedCopySql, [index, visible && [...visible]]),
    );
    if (!copy) return;
    reject(
      'config-linked',
      `This change wrote a copy of ${copy.key} from ${describeProject(state, copy.ownerId)}. ` +
        'Undo a new value or a rotation in that project. To reverse a link or an unlink, unlink or link the config.',
    );
  }

  async #loadByIndex(reference: number, context: RequestContext): Promise<PastChange> {
    const { appliedIndex, state } = this.consensus;
    const [row] = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      transaction.query<ChangeRow[]>(changeByIndexSql, [reference]),
    );
    if (row && row.changesetId !== null) return this.#loadChangeset(row.changesetId, context);
    if (!row || row.projectId === null || row.version === null) reject('changeset-not-found', changeNotFoundMessage);
    const { projectId, key, version } = row;
    const isVisible = projectsVisibleTo(state, context)?.has(projectId) ?? true;
    if (!isVisible || !state.of(projects).get(projectId)) reject('changeset-not-found', changeNotFoundMessage);
    return { index: reference, changesetId: null, items: [await this.#loadItem({ projectId, key }, version, context)] };
  }

  /**
   * A config whose old content was pruned or erased cannot be undone. If it is in `requiredConfigs` (by default,
   * all are), the undo is rejected. Otherwise the undo skips the config, and is incomplete.
   */
  async plan(
    { items: pastItems, hasDeletedProject, ...change }: PastChange,
    context: TimedContext,
    requiredConfigs?: readonly ConfigName[],
  ): Promise<UndoPlan> {
    const takeovers = await this.#loadTakeovers(change.index, context);
    const items: ChangeInput[] = [];
    const leftAlone: (ConfigName & LeftAlone)[] = [];
    const newOverrides: ConfigName[] = [];
    let skipsConfigs = hasDeletedProject;
    const slicer = new TimeSlicer();
    for (const item of pastItems) {
      if (item.version === item.previousVersion) continue;
      const config = { projectId: item.projectId, key: item.key };
      try {
        const itemPlan = await this.#planItem(change, item, currentStateOf(this.consensus.state, item), takeovers);
        if (itemPlan.hasEffect) items.push(itemPlan.change);
        if (itemPlan.createsOverrides) newOverrides.push(config);
        for (const value of itemPlan.leftAlone) leftAlone.push({ ...config, ...value });
      } catch (error) {
        if (!(error instanceof Rejected) || error.code !== 'version-gone') throw error;
        const isRequired = !requiredConfigs || requiredConfigs.some((other) => isSameConfig(other, item));
        const spansProjects = pastItems.some(({ projectId }) => projectId !== item.projectId);
        if (isRequired) throw spansProjects ? this.#addProjectName(error, item) : error;
        skipsConfigs = true;
      }
      await slicer.next();
    }
    return { undo: { ...change, isComplete: leftAlone.length === 0 && !skipsConfigs }, items, leftAlone, newOverrides };
  }

  /** Environments share their keys, so a key and a version do not tell which of them blocks the undo. */
  #addProjectName({ detail: { detail } }: Rejected, { projectId }: ConfigName): Rejected {
    const { state } = this.consensus;
    const name = environmentOf(state, projectId)?.name ?? state.of(projects).get(projectId)?.name;
    return new Rejected('version-gone', {
      detail: `This change cannot be undone in ${name}. ${detail} Roll back its other projects or environments one by one instead.`,
    });
  }

  /** Plans each item against the state right after the change, so that it conflicts if its config has changed since. */
  async planRevert({ items: pastItems, ...change }: PastChange, context: TimedContext): Promise<RevertPlan> {
    const takeovers = await this.#loadTakeovers(change.index, context);
    const items: ChangeInput[] = [];
    const skipped: ChangeInput[] = [];
    const slicer = new TimeSlicer();
    for (const item of pastItems) {
      const { version } = item;
      const { change: revert } = await this.#planItem(change, item, { ...stateAfter(item), version }, takeovers);
      const staysDeleted = item.operation === 'delete' && revert.operation === 'delete';
      if (staysDeleted && isUnchangedSince(this.consensus.state, item, version)) skipped.push(revert);
      else items.push(asRollback(item, revert) ?? revert);
      await slicer.next();
    }
    return { undo: { ...change, isComplete: true }, items, skipped };
  }

  /**
   * Checks a client's undo against a fresh plan, and adds the `planned` fields. Otherwise an editor could cancel
   * an expiry or bypass approval by calling a change an undo.
   */
  async verify(
    reference: number | string,
    items: readonly ChangeInput[],
    context: RequestContext,
  ): Promise<Pick<UndoPlan, 'undo' | 'items'>> {
    const plan = await this.plan(await this.load(reference, context), context, items);
    const verified: ChangeInput[] = [];
    tryEach(items, (item) => {
      const expected = plan.items.find((other) => isSameConfig(other, item));
      if (!expected || !isSameChange(this.consensus.state, item, expected))
        return reject(
          'version-conflict',
          `${item.key} is not what undoing this change requires now. Preview the undo again, and send its items unchanged.`,
        );
      const expectedVersion = item.expectedVersion ?? expected.expectedVersion ?? 0;
      verified.push({ ...item, expectedVersion, planned: expected.planned });
    });
    const isComplete = plan.undo.isComplete && items.length === plan.items.length;
    return { undo: { ...plan.undo, isComplete }, items: verified };
  }

  /**
   * Plans the expiry of the values that a temporary change owns in one config. `only` selects some of the
   * `valueCount` owned values by index. Such a partial expiry releases nothing, so it has no `planned` fields.
   */
  async planExpiry(
    owned: TemporaryValuesEntity,
    only?: readonly number[],
  ): Promise<{ readonly change: ChangeInput; readonly valueCount: number }> {
    const { state } = this.consensus;
    const current = currentStateOf(state, owned);
    const undoesPromotion = current.baseVersion === owned.promotedVersion;
    const base = undoesPromotion ? undefined : await this.#loadPromotedBase(owned, owned.baseVersion, current);
    const { target, valueCount } = await contentJobs.planExpiry({ owned, current, base, only });
    const planned = {
      releases: owned.requestId,
      ...(isUnchangedSince(state, owned, owned.version) && { isExactUndo: true }),
    };
    return { change: { ...changeToState(owned, current, target), ...(!only && { planned }) }, valueCount };
  }

  async #planItem(
    { changesetId }: Omit<PastChange, 'items'>,
    item: ItemWithRevisions,
    current: VersionedConfigState,
    allTakeovers: readonly TakeoverEntity[],
  ): Promise<ItemPlan> {
    const { state } = this.consensus;
    requireNotRemoved(item.before);
    requireNotRemoved(item.after);
    const before = stateBefore(item);
    const after = stateAfter(item);
    const takeovers = this.#groupTakeovers(allTakeovers.filter((row) => isSameConfig(row, item)));
    const { ownsValues, ownsConfig } = findOwnership(state, changesetId, item);
    const isExactUndo = isUnchangedSince(state, item, item.version);
    const undoesPromotion = before.baseVersion !== after.baseVersion;
    const base = undoesPromotion ? undefined : await this.#loadPromotedBase(item, before.baseVersion, current);
    const input = { before, after, current, base, ...takeovers };
    const { target, leftAlone, restores } = await contentJobs.planUndo(input);

    const releasesValues = ownsValues && leftAlone.length === 0;
    const planned = {
      undoneVersion: item.version,
      ...(isExactUndo && { isExactUndo }),
      ...((releasesValues || ownsConfig) && changesetId !== null && { releases: changesetId }),
      ...(restores.length > 0 && { restores }),
    };
    const change = { ...changeToState(item, current, target), planned };
    const changesState = !isSameState(current, target);
    if (target.content === null) return { change, hasEffect: changesState, leftAlone, createsOverrides: false };
    // Even with the same content, the write is needed if it changes which values will expire.
    const hasEffect = changesState || releasesValues || restores.length > 0;
    // Say the change promoted base version 2 over 1, and 3 was promoted later. The config then stays based on 3, so
    // the restored values of 1 become overrides.
    const keepsNewerBase = target.baseVersion !== null && target.baseVersion !== before.baseVersion;
    const createsOverrides = undoesPromotion && keepsNewerBase && target.content !== current.content;
    return { change, hasEffect, leftAlone, createsOverrides };
  }

  /**
   * Groups the values that the change took over from temporary changes. A `running` temporary change gets its value
   * back. An `overdue` one has passed its expiry, so the undo writes the original value instead.
   */
  #groupTakeovers(takeovers: readonly TakeoverEntity[]) {
    const { state, now } = this.consensus;
    const running = [];
    const overdue: TakeoverEntity[] = [];
    for (const takeover of takeovers) {
      const { projectId, key, requestId, inverse, schemaId, baseVersion, promotedVersion } = takeover;
      if (takeover.contentRemoved)
        reject(
          'version-gone',
          `This change replaced a temporary value of ${key}, whose original was pruned or erased.`,
        );
      const until = state.of(changeRequests).get(requestId)?.until;
      const taken = { requestId, inverse, schemaId, baseVersion, promotedVersion };
      const owned = state.of(temporaryValues).get(projectId, key, requestId);
      if (until && Date.parse(until) > now) running.push({ taken, owned });
      else overdue.push(takeover);
    }
    return { running, overdue };
  }

  /**
   * If the config was promoted since `oldVersion`, loads the base project's old and current content, so that restored
   * values follow that promotion instead of becoming overrides.
   */
  async #loadPromotedBase(
    { projectId, key }: ConfigName,
    oldVersion: number | null,
    { baseVersion }: ConfigState,
  ): Promise<BaseContents | undefined> {
    const parentId = environmentOf(this.consensus.state, projectId)?.parentId;
    if (parentId === undefined || baseVersion === oldVersion) return undefined;
    const references = [oldVersion, baseVersion].map((version) => ({ projectId: parentId, key, version }));
    const lookUp = await this.versions.readAll(references);
    const [old = null, current = null] = references.map((reference) => lookUp(reference)?.content);
    // A config that is no longer based on anything has no promoted values to follow.
    return current === null ? undefined : { old, current };
  }

  #loadTakeovers(index: number, { deadline }: TimedContext): Promise<readonly TakeoverEntity[]> {
    return this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.find(TakeoverEntity, { where: { index }, order: { requestId: 'ASC' } }),
    );
  }

  async #loadChangeset(id: string, context: RequestContext): Promise<PastChange> {
    const { state } = this.consensus;
    // `find` hides the items of projects that the caller cannot see. That is acceptable only for deleted projects.
    const { index, items, isPartial: hidesItems } = await this.changesets.find(id, context);
    const exists = ({ projectId }: ConfigName): boolean => state.of(projects).get(projectId) !== undefined;
    const existing = items.filter(exists);
    const allItems = hidesItems ? (await this.changesets.findUnfiltered(id, context.deadline)).items : items;
    if (allItems.filter(exists).length > existing.length)
      reject('forbidden', 'This change also affects projects that you do not have access to.');
    return { index, changesetId: id, items: existing, hasDeletedProject: hidesItems || existing.length < items.length };
  }

  async #loadItem(
    { projectId, key }: ConfigName,
    version: number,
    { deadline }: TimedContext,
  ): Promise<ItemWithRevisions> {
    const [after, previous] = await this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const revisions = transaction.getRepository(ConfigRevisionEntity);
      return [
        await revisions.findOneByOrFail({ projectId, key, version }),
        await revisions.findOneBy({ projectId, key, version: version - 1 }),
      ] as const;
    });
    const before = previous?.operation === 'delete' ? null : previous;
    const baseBefore = previous?.baseVersion ?? null;
    const { operation } = after;
    return { projectId, key, operation, version, previousVersion: before?.version ?? null, before, after, baseBefore };
  }
}

/** The revert of a rollback is a rollback too, if it restores exactly the previous content. */
function asRollback(item: ItemWithRevisions, revert: ChangeInput): ChangeInput | undefined {
  const { projectId, key, operation, version: expectedVersion, previousVersion: targetVersion } = item;
  if (operation !== 'rollback' || targetVersion === null) return undefined;
  if (!('content' in revert) || jsonText(revert.content) !== item.before?.content) return undefined;
  return { projectId, key, operation, targetVersion, expectedVersion, planned: revert.planned };
}

/** A change that is itself temporary owns some values or, before cluster version 4, the whole config. */
function findOwnership(state: StateView, changesetId: string | null, { projectId, key }: ConfigName) {
  if (changesetId === null) return { ownsValues: false, ownsConfig: false };
  return {
    ownsValues: state.of(temporaryValues).get(projectId, key, changesetId) !== undefined,
    ownsConfig: state.of(temporaryChanges).get(projectId, key)?.requestId === changesetId,
  };
}

function stateBefore({ before, baseBefore }: ItemWithRevisions): ConfigState {
  const { content = null, schemaId = null } = before ?? {};
  return { content, schemaId, baseVersion: baseBefore };
}

function stateAfter({ after }: ItemWithRevisions): ConfigState {
  const { content = null, schemaId = null, baseVersion = null } = after ?? {};
  return { content, schemaId: content === null ? null : schemaId, baseVersion };
}
