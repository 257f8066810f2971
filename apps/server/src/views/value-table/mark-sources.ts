// Collects the inputs for the marks of the value table. A cell is one config in one environment, and a mark labels it as
// an override, behind base, temporary, or part of a change request or rollout. `compare-fields.ts` then finds the fields
// that each mark covers.
import { Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import type { ChangeRequestEntity } from '../../content/pending-changes/change-request.entity';
import { changeRequestsOf } from '../../content/write-gate/change-request.rules';
import { changeRequests, temporaryChanges } from '../../content/pending-changes/change-request.table';
import { temporaryValuesOf } from '../../content/write-gate/temporary-values.rules';
import { beforeDeadline, Deadline } from '../../common/deadline';
import { reject, Rejected } from '../../common/problems/rejected';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { hasSameContentAs } from '../../content/configs/config.rules';
import { isCopy } from '../../content/configs/copies/copy.rules';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { StateView } from '../../storage/consensus/state/state';
import { describeDatabaseFailure } from '../../storage/database/database-fault';
import { sourceVersionOf } from '../../changes/environments/promotion-plan';
import { activeRolloutOf } from '../../content/write-gate/rollout.rules';
import type { MarkScope, MarkSource } from './compare-fields';

/** One config in one column. It is read in one tick, so that its parts belong together. */
export interface CellState {
  readonly projectId: string;
  readonly key: string;
  readonly config: ConfigEntity | undefined;
  readonly temporary: readonly MarkSource[];
  /**
   * Undefined for a cell of the base project itself, if the caller cannot read the base project, or if the config is a
   * copy of a shared config in either project.
   */
  readonly base?: CellBase;
}

/** The relation of an environment's config to the same config in the base project. */
interface CellBase {
  /** The version in the base project that the config is based on, or null if there is none. */
  readonly version: number | null;
  /** The current content in the base project, or null if the config does not exist there. */
  readonly latest: string | null;
  readonly isBehind: boolean;
}

export function readCell(state: StateView, projectId: string, key: string, parentId: string | undefined): CellState {
  const cell = {
    projectId,
    key,
    config: state.of(configs).get(projectId, key),
    temporary: temporaryMarks(state, projectId, key),
  };
  if (parentId === undefined || parentId === projectId) return cell;
  const [version, latest] = [baseVersionOf(state, cell), state.of(configs).get(parentId, key)];
  if (isCopy(cell.config) || isCopy(latest)) return cell;
  const newest = sourceVersionOf(state, { environmentId: projectId, parentId, fromId: parentId, keys: null }, key);
  const isBehind = version !== null && (latest ? !hasSameContentAs(latest, version) : (newest ?? 0) > version);
  return { ...cell, base: { version, latest: latest?.content ?? null, isBehind } };
}

function temporaryMarks(state: StateView, projectId: string, key: string): readonly MarkSource[] {
  const wholeConfig = state.of(temporaryChanges).get(projectId, key);
  // An inverse describes how a temporary change is undone at its expiry. One without `fields` covers the whole content.
  const owners = [
    ...temporaryValuesOf(state, { projectId, key }),
    ...(wholeConfig ? [{ ...wholeConfig, inverse: '{}' }] : []),
  ];
  return owners.map(({ requestId, inverse }) => {
    const { title, until } = state.of(changeRequests).get(requestId) ?? {};
    return {
      mark: { type: 'temporary', requestId, title, ...(until && { at: until }) },
      scope: inverse === null ? { kind: 'config' } : { kind: 'inverse', inverse },
    };
  });
}

const maxRequestsPerCell = 10;
/** Beyond this size per query, an item marks its config but not the individual fields. */
const maxItemBytes = 4 * 1024 ** 2;
/** The values are in memory, so they are returned without some marks if the database takes longer. */
const historyTimeoutMs = 2_000;

/** Loads the items of change requests. $1 is their content indexes, $2 the project IDs, and $3 the config keys. */
const itemsSql = `SELECT index, project_id AS "projectId", key, patch IS NOT NULL AS "isPatch",
    CASE WHEN sum(octet_length(COALESCE(patch, content))) OVER (ROWS UNBOUNDED PRECEDING) <= ${maxItemBytes}
      THEN COALESCE(patch, content) END AS text
  FROM request_items WHERE index = ANY ($1) AND project_id = ANY ($2) AND key = ANY ($3)`;

/** Loads older versions from the base project $1. $2 and $3 are parallel arrays of keys and versions. */
const basesSql = `SELECT key, version, content FROM config_revisions
  JOIN unnest($2::text[], $3::integer[]) AS requested(key, version) USING (key, version)
  WHERE project_id = $1 AND content_removed IS NULL`;

interface ItemRow {
  readonly index: string;
  readonly projectId: string;
  readonly key: string;
  readonly isPatch: boolean;
  readonly text: string | null;
}

interface BaseRow {
  readonly key: string;
  readonly version: number;
  readonly content: string | null;
}

export interface LoadedMarks {
  /** False if marks may be missing, because the database was skipped, slow or unavailable. */
  readonly isComplete: boolean;
  readonly sourcesOf: (cell: CellState) => readonly MarkSource[];
}

/** Loads the base versions and open change requests from which the marks of cells are computed. */
@Injectable()
export class MarkSources {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly logger: PinoLogger,
  ) {}

  /** Without `usesHistory`, the database is not queried, and only the marks that are known from memory are returned. */
  async load(cells: readonly CellState[], parentId: string | undefined, usesHistory: boolean): Promise<LoadedMarks> {
    const { state } = this.consensus;
    const projectIds = [...new Set(cells.map(({ projectId }) => projectId))];
    const open = projectIds.flatMap((id) => [...changeRequestsOf(state, id)]).filter((each) => each.state === 'open');
    const byIndex = new Map(open.map((changeRequest) => [changeRequest.contentIndex, changeRequest]));
    const [items, bases] = usesHistory
      ? await Promise.all([this.#loadItems([...byIndex.keys()], projectIds, cells), this.#loadBases(parentId, cells)])
      : [];
    // Rollouts come first, so that the limit drops other change requests before them.
    const pendingMarks = (cell: CellState): readonly MarkSource[] =>
      (items ?? [])
        .filter(({ projectId, key }) => key === cell.key && projectId === cell.projectId)
        .flatMap((item) => {
          const changeRequest = byIndex.get(Number(item.index));
          return changeRequest ? pendingMark(state, changeRequest, item, cell) : [];
        })
        .sort((a, b) => Number(b.mark.type === 'rollout') - Number(a.mark.type === 'rollout'))
        .slice(0, maxRequestsPerCell);
    return {
      isComplete: items !== undefined && bases !== undefined,
      sourcesOf: (cell) => [...baseMarks(cell, bases ?? []), ...cell.temporary, ...pendingMarks(cell)],
    };
  }

  #loadItems(
    contentIndexes: readonly number[],
    projectIds: readonly string[],
    cells: readonly CellState[],
  ): Promise<readonly ItemRow[] | undefined> {
    if (contentIndexes.length === 0) return Promise.resolve([]);
    const keys = [...new Set(cells.map(({ key }) => key))];
    return this.#query<ItemRow>(itemsSql, [contentIndexes, projectIds, keys]);
  }

  /** Loads the base version of each cell that is behind base. The current base version is already in memory. */
  #loadBases(parentId: string | undefined, cells: readonly CellState[]): Promise<readonly BaseRow[] | undefined> {
    const behind = cells.filter(({ base }) => base?.isBehind);
    const distinct = [...new Map(behind.map((cell) => [`${cell.key} ${cell.base?.version}`, cell])).values()];
    if (distinct.length === 0) return Promise.resolve([]);
    const keys = distinct.map(({ key }) => key);
    const versions = distinct.map(({ base }) => base?.version);
    return this.#query<BaseRow>(basesSql, [parentId, keys, versions]);
  }

  /** Returns undefined if the database is slow or unavailable. Any other failure fails the request. */
  #query<Row>(sql: string, parameters: unknown[]): Promise<readonly Row[] | undefined> {
    const deadline = Deadline.after(historyTimeoutMs);
    const rows = this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<Row[]>(sql, parameters),
    );
    return beforeDeadline(deadline, rows, () => reject('timeout')).catch((error: unknown) => {
      if (!(error instanceof Rejected) && describeDatabaseFailure(error) === undefined) throw error;
      this.logger.warn({ err: error }, 'database is slow or unavailable; returning values without some marks');
      return undefined;
    });
  }
}

/** Returns the content that the config is based on: null if it has no base version, undefined if that was not loaded. */
function baseContentOf(key: string, base: CellBase, rows: readonly BaseRow[]): string | null | undefined {
  if (base.version === null) return null;
  if (!base.isBehind) return base.latest;
  return rows.find((row) => row.key === key && row.version === base.version)?.content;
}

function baseMarks({ key, config, base }: CellState, rows: readonly BaseRow[]): readonly MarkSource[] {
  if (!base) return [];
  const before = baseContentOf(key, base, rows);
  if (before === undefined) return [{ mark: { type: 'behind-base' }, scope: { kind: 'config' } }];
  const after = config?.content ?? null;
  const sources: MarkSource[] = [];
  if (before !== after) sources.push({ mark: { type: 'override' }, scope: { kind: 'difference', before, after } });
  if (before !== base.latest && base.isBehind)
    sources.push({ mark: { type: 'behind-base' }, scope: { kind: 'difference', before, after: base.latest } });
  return sources;
}

function scopeOfItem({ isPatch, text }: ItemRow, { config }: CellState): MarkScope {
  if (text === null) return { kind: 'config' };
  return isPatch
    ? { kind: 'patch', patch: text }
    : { kind: 'difference', before: config?.content ?? null, after: text };
}

function pendingMark(
  state: StateView,
  { id: requestId, title, publishAt }: ChangeRequestEntity,
  item: ItemRow,
  cell: CellState,
): MarkSource {
  const scope = scopeOfItem(item, cell);
  if (activeRolloutOf(state, requestId)) return { mark: { type: 'rollout', requestId, title }, scope };
  return { mark: { type: 'change-request', requestId, title, ...(publishAt && { at: publishAt }) }, scope };
}
