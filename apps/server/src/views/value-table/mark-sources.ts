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
  /** Undefined in the base project, if the caller cannot read it, and if either config is a copy. */
  readonly base?: { readonly version: number | null; readonly latest: string | null; readonly isBehind: boolean };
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
  // An inverse without `fields` covers the whole content.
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

const itemsSql = `SELECT index, project_id AS "projectId", key, patch IS NOT NULL AS "isPatch",
    CASE WHEN sum(octet_length(COALESCE(patch, content))) OVER (ROWS UNBOUNDED PRECEDING) <= ${maxItemBytes}
      THEN COALESCE(patch, content) END AS text
  FROM request_items WHERE index = ANY ($1) AND project_id = ANY ($2) AND key = ANY ($3)`;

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

  async load(cells: readonly CellState[], parentId: string | undefined, usesHistory: boolean): Promise<LoadedMarks> {
    const { state } = this.consensus;
    const projectIds = [...new Set(cells.map(({ projectId }) => projectId))];
    const open = projectIds.flatMap((id) => [...changeRequestsOf(state, id)]).filter((each) => each.state === 'open');
    const byIndex = new Map(open.map((changeRequest) => [changeRequest.contentIndex, changeRequest]));
    const behind = [
      ...new Map(
        cells.filter(({ base }) => base?.isBehind).map((cell) => [`${cell.key} ${cell.base?.version}`, cell]),
      ).values(),
    ];
    const [items, bases] = usesHistory
      ? await Promise.all([
          open.length === 0
            ? []
            : this.#query<ItemRow>(itemsSql, [
                [...byIndex.keys()],
                projectIds,
                [...new Set(cells.map(({ key }) => key))],
              ]),
          behind.length === 0
            ? []
            : this.#query<BaseRow>(basesSql, [
                parentId,
                behind.map(({ key }) => key),
                behind.map(({ base }) => base?.version),
              ]),
        ])
      : [];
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

function baseMarks({ key, config, base }: CellState, rows: readonly BaseRow[]): readonly MarkSource[] {
  if (!base) return [];
  const stored = rows.find((row) => row.key === key && row.version === base.version);
  const before = base.version === null ? null : base.isBehind ? stored?.content : base.latest;
  if (before === undefined) return [{ mark: { type: 'behind-base' }, scope: { kind: 'config' } }];
  const after = config?.content ?? null;
  const sources: MarkSource[] = [];
  if (before !== after) sources.push({ mark: { type: 'override' }, scope: { kind: 'difference', before, after } });
  if (before !== base.latest && base.isBehind)
    sources.push({ mark: { type: 'behind-base' }, scope: { kind: 'difference', before, after: base.latest } });
  return sources;
}

function pendingMark(
  state: StateView,
  { id: requestId, title, publishAt }: ChangeRequestEntity,
  { isPatch, text }: ItemRow,
  { config }: CellState,
): MarkSource {
  const scope: MarkScope =
    text === null
      ? { kind: 'config' }
      : isPatch
        ? { kind: 'patch', patch: text }
        : { kind: 'difference', before: config?.content ?? null, after: text };
  if (activeRolloutOf(state, requestId)) return { mark: { type: 'rollout', requestId, title }, scope };
  return { mark: { type: 'change-request', requestId, title, ...(publishAt && { at: publishAt }) }, scope };
}
