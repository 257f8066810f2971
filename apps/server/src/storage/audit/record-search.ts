import type { EntityManager } from 'typeorm';
import type { Caller } from '../../common/caller';
import { type IndexBounds, newestInCombinations, type RecordList } from '../consensus/record-lists';
import type { HashedHistory } from '../consensus/hashes/hashed-history';
import type { StateView } from '../consensus/state/state';
import type { ConfigAuditSource } from './config-audit-source';
import { signInsAndOutsOf } from './record-actor';

export interface RecordFilter {
  readonly projectId?: string | undefined;
  readonly configKey?: string | undefined;
  readonly actorId?: string | undefined;
  /** Versioned command names, as stored in the records. Undefined matches all commands. */
  readonly commands?: readonly string[] | undefined;
}

const recordsWhere = (where: RecordList['where']): RecordList => ({ table: 'audit_records', column: 'index', where });

/** Returns true if the filter restricts the actor or the command. */
const filtersByActorOrCommand = ({ actorId, commands }: RecordFilter): boolean =>
  actorId !== undefined || commands !== undefined;

/** Finds the log indexes of audit records by any combination of filters. */
export class RecordSearch {
  constructor(
    private readonly transaction: EntityManager,
    private readonly range: IndexBounds,
    private readonly limit: number,
  ) {}

  /** Returns the newest matching records. The result may also include older matches. */
  async find(
    filter: RecordFilter,
    configs: ConfigAuditSource,
    changesetLists: readonly RecordList[],
  ): Promise<readonly number[]> {
    const { projectId, configKey: key, actorId, commands } = filter;
    if (projectId !== undefined && key !== undefined) return this.#findForConfig({ projectId, key }, filter, configs);
    const inProject = projectId === undefined ? [] : [recordsWhere((bind) => `project_id = ${bind(projectId)}`)];
    const otherLists = [...changesetLists, ...(projectId === undefined ? [] : configs.sharingRecordsOf(projectId))];
    const indexes = await this.#findInAnyScope([inProject, ...otherLists.map((list) => [list])], filter);
    if (actorId === undefined || projectId !== undefined) return indexes;
    const sessionScopes = signInsAndOutsOf(actorId, commands).map((list) => [list]);
    return [...indexes, ...(await this.#findInAnyScope(sessionScopes, {}))];
  }

  /**
   * Applied changes are found through their revisions. Rejected commands and erasures have no revision, so they are
   * queried separately.
   */
  async #findForConfig(
    config: { readonly projectId: string; readonly key: string },
    filter: RecordFilter,
    configs: ConfigAuditSource,
  ): Promise<readonly number[]> {
    const { projectId, key } = config;
    const rejected = recordsWhere(
      (bind) =>
        `outcome = 'rejected' AND project_id = ${bind(projectId)} AND subject_type = 'config' AND subject_id = ${bind(key)}`,
    );
    const otherIndexes = await this.#findInAnyScope([[rejected], [configs.erasuresOf(config)]], filter);
    if (!filtersByActorOrCommand(filter))
      return [...otherIndexes, ...(await configs.changesOf(this.transaction, config, this.range, this.limit))];
    const laterIndexes = await this.#findInAnyScope([[configs.laterChangesOf(config)]], filter);
    if (laterIndexes.length >= this.limit) return [...otherIndexes, ...laterIndexes];
    const earliestIndexes = await configs.firstChangesOf(this.transaction, config, this.range);
    return [...otherIndexes, ...laterIndexes, ...(await this.#filterIndexes(earliestIndexes, filter))];
  }

  /**
   * Returns the log indexes of the records that match the filter and lie in at least one scope. A scope is the
   * intersection of several record lists. Each command name gets its own query, because the database index is in log
   * order only within a single command.
   */
  async #findInAnyScope(
    scopes: readonly (readonly RecordList[])[],
    { actorId, commands }: RecordFilter,
  ): Promise<readonly number[]> {
    const byActor = actorId === undefined ? [] : [recordsWhere((bind) => `actor_id = ${bind(actorId)}`)];
    const byCommands = commands?.map((name) => [recordsWhere((bind) => `command = ${bind(name)}`)]) ?? [[]];
    const combinations = scopes.flatMap((lists) =>
      byCommands.map((byCommand) => {
        const conditions = [...lists, ...byActor, ...byCommand];
        return conditions.length > 0 ? conditions : [recordsWhere(() => 'true')];
      }),
    );
    return newestInCombinations(this.transaction, combinations, this.range, this.limit);
  }

  async #filterIndexes(indexes: readonly number[], { actorId, commands }: RecordFilter): Promise<readonly number[]> {
    if (indexes.length === 0) return [];
    const rows = await this.transaction.query<{ index: string }[]>(
      `SELECT index FROM audit_records
        WHERE index = ANY ($1) AND ($2::text IS NULL OR actor_id = $2) AND ($3::text[] IS NULL OR command = ANY ($3))`,
      [indexes, actorId ?? null, commands ?? null],
    );
    return rows.map(({ index }) => Number(index));
  }
}

/** A changeset has a single audit record, even if it changes several projects, so it needs separate lookups. */
export const changesetListsOf = (
  hashedHistory: HashedHistory | undefined,
  state: StateView,
  { projectId, configKey }: RecordFilter,
  caller: Caller,
): readonly RecordList[] =>
  projectId === undefined || configKey !== undefined
    ? []
    : (hashedHistory?.recordListsFor(state, { projectId, caller }) ?? []);
