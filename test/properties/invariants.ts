import type { ChangesetItemEntity } from '../../apps/server/src/changes/changesets/tables/changeset-item.entity';
import type { ConfigName } from '../../apps/server/src/common/config-name';
import { configBases, configs, configTombstones } from '../../apps/server/src/content/configs/tables/configs.table';
import type { ConfigRevisionEntity } from '../../apps/server/src/content/configs/tables/config-revision.entity';
import { auditHash, firstAuditHead } from '../../apps/server/src/storage/consensus/hashes/audit-chain';
import type { AuditRecordEntity } from '../../apps/server/src/storage/consensus/tables/audit-record.entity';
import type { Outcome } from '../../apps/server/src/storage/consensus/outcome-window';
import type { AppliedEntry, StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { RowHash } from '../../apps/server/src/storage/consensus/state/row-hash';
import { hasNull, keyOf } from '../../apps/server/src/storage/consensus/state/table-definition';
import { schemas } from '../../apps/server/src/content/schemas/schemas.table';
import { users } from '../../apps/server/src/access/users/users.table';
import { environments, projects } from '../../apps/server/src/access/projects/projects.table';
import { rolloutInvariants } from './rollout-invariants';
import { shareInvariants } from './share-invariants';

/** A state machine and the result of every entry applied to it. */
export interface MachineHistory {
  readonly machine: StateMachine;
  readonly applied: readonly AppliedEntry[];
}

export function historyOf<Row>({ applied }: MachineHistory, table: string): readonly Row[] {
  return applied.flatMap(({ changes }) =>
    changes.flatMap((change) => (change.table.name === table ? [change.after as Row] : [])),
  );
}

const json = JSON.stringify;

function checkUniqueKeys({ machine }: MachineHistory): string[] {
  return [...machine.state.tables].flatMap((table) => {
    const { name, key, unique, indexes } = table.definition;
    const rows = [...table.rows()];
    const duplicates = [['key', key] as const, ...Object.entries(unique)].flatMap(([index, columns]) => {
      const values = rows.filter((row) => !hasNull(row, columns)).map((row) => keyOf(row, columns));
      return new Set(values).size === values.length ? [] : [`${name}: two rows share ${index}`];
    });
    const unindexed = rows.flatMap((row) => [
      ...(table.get(table.keyOf(row)) === row ? [] : [`${name}: not found by its key`]),
      ...Object.entries(unique)
        .filter(([, columns]) => !hasNull(row, columns))
        .filter(([index, columns]) => table.byUnique(index, keyOf(row, columns)) !== row)
        .map(([index]) => `${name}: not found by ${index}`),
      ...Object.entries(indexes)
        .filter(([index, columns]) => ![...table.list(index, keyOf(row, columns))].includes(row))
        .map(([index]) => `${name}: not listed by ${index}`),
    ]);
    const index = rows[0]?.modIndex ?? 0;
    const changed = new Set(table.changedAfter(index));
    const isFound = rows.every((row) => changed.has(row) === row.modIndex > index);
    const changeIndexErrors = isFound && changed.size <= rows.length ? [] : [`${name}: not found by changedAfter`];
    return [
      ...duplicates,
      ...unindexed,
      ...changeIndexErrors,
      ...(table.size === rows.length ? [] : [`${name}: wrong size`]),
    ];
  });
}

function checkReferences({ machine: { state } }: MachineHistory): string[] {
  return state.references.flatMap(({ from, index, to }) =>
    [...state.table(from.name).rows()]
      .filter((row) => !hasNull(row, from.indexes[index] ?? []))
      .filter((row) => !state.table(to.name).get(keyOf(row, from.indexes[index] ?? [])))
      .map((row) => `${from.name} ${keyOf(row, from.key)} refers to no row of ${to.name}`),
  );
}

/** Groups history rows by their owner, in log order. */
function groupRows<Row extends { readonly version: number }>(rows: readonly Row[], name: (row: Row) => string) {
  const groups = new Map<string, Row[]>();
  for (const row of rows) groups.set(name(row), [...(groups.get(name(row)) ?? []), row]);
  return groups;
}

const configName = ({ projectId, key }: { readonly projectId: string; readonly key: string }) => `${projectId}/${key}`;
const revisionsOf = (history: MachineHistory) =>
  groupRows(historyOf<ConfigRevisionEntity>(history, 'config_revisions'), configName);

function checkVersions(history: MachineHistory): string[] {
  const byConfig = revisionsOf(history);
  const bySchema = groupRows(
    historyOf<{ schemaId: string; version: number }>(history, 'schema_versions'),
    (row) => row.schemaId,
  );
  const gaps = [...byConfig, ...bySchema].flatMap(([name, rows]: [string, readonly { readonly version: number }[]]) =>
    rows.every(({ version }, at) => version === at + 1)
      ? []
      : [`${name}: versions ${rows.map((row) => row.version).join()}`],
  );
  const { state } = history.machine;
  const newest = [
    ...[...state.withDeleted(configs).all()].map(
      (row) => [configName(row), row, byConfig.get(configName(row))?.at(-1)] as const,
    ),
    ...[...state.of(schemas).all()].map((row) => [row.id, row, bySchema.get(row.id)?.at(-1)] as const),
  ];
  const outdated = newest
    .filter(([, row, last]) => row.version !== last?.version)
    .map(([name]) => `${name}: not at its newest version`);
  return [...gaps, ...outdated];
}

/** A deleted project is purged in batches, and only the final step is audited. */
const isPurgeBatch = (changes: AppliedEntry['changes']): boolean =>
  changes.every(({ table, after }) => table.name === 'command_outcomes' || after === undefined);

/** Returns the newest revision of each config, except in projects that are purged, even partly. */
function lastRevisionsOf(history: MachineHistory): readonly (readonly [string, ConfigRevisionEntity])[] {
  const purgedRows = history.applied.flatMap(({ changes }) => (isPurgeBatch(changes) ? changes : []));
  const purged = new Set(purgedRows.map(({ before }) => (before as { projectId?: string } | undefined)?.projectId));
  const { state } = history.machine;
  return [...revisionsOf(history)].flatMap(([name, rows]) => {
    const last = rows.at(-1);
    if (!last || !state.withDeleted(projects).get(last.projectId)) return [];
    return purged.has(last.projectId) && !state.of(projects).get(last.projectId) ? [] : [[name, last] as const];
  });
}

function checkTombstones(history: MachineHistory): string[] {
  const { state } = history.machine;
  const allTombstones = [...state.withDeleted(configTombstones).all()];
  const both = allTombstones
    .filter(({ projectId, key }) => state.withDeleted(configs).get(projectId, key))
    .map(configName);
  const wrong = lastRevisionsOf(history).flatMap(([name, last]) => {
    const actual = state.withDeleted(configTombstones).get(last.projectId, last.key)?.lastVersion;
    const expected = last.operation === 'delete' ? last.version : undefined;
    return actual === expected ? [] : [`${name}: tombstone ${actual} instead of ${expected}`];
  });
  return [...both.map((name) => `${name}: has both a config and a tombstone`), ...wrong];
}

/** Every revision records the base version, so the newest one must match the state. */
function checkBaseVersions(history: MachineHistory): string[] {
  const { state } = history.machine;
  return lastRevisionsOf(history).flatMap(([name, last]) => {
    const actual = state.withDeleted(configBases).get(last.projectId, last.key)?.baseVersion;
    return actual === last.baseVersion ? [] : [`${name}: base version ${actual} instead of ${last.baseVersion}`];
  });
}

/**
 * A schema must not belong to an environment. The lookup includes deleted rows, because the owning project may have
 * been deleted.
 */
function checkSchemaOwners({ machine: { state } }: MachineHistory): string[] {
  return [...state.withDeleted(schemas).all()]
    .filter(({ projectId }) => projectId && state.withDeleted(environments).get(projectId))
    .map(({ id }) => `${id}: belongs to an environment`);
}

function checkAdministratorExists({ machine: { state } }: MachineHistory): string[] {
  const all = [...state.of(users).all()];
  return all.length === 0 || all.some(({ isAdmin }) => isAdmin) ? [] : ['no administrator is left'];
}

function checkAuditChain(history: MachineHistory): string[] {
  let head = firstAuditHead;
  const broken: string[] = [];
  for (const record of historyOf<AuditRecordEntity>(history, 'audit_records')) {
    const { hash, previousHash, ...unchained } = record;
    if (previousHash !== head.hash || hash !== auditHash(unchained, previousHash)) broken.push(`link ${record.index}`);
    if (record.index <= head.index) broken.push(`${record.index} follows ${head.index}`);
    head = { index: record.index, hash };
  }
  return json(history.machine.position.auditHead) === json(head)
    ? broken
    : [...broken, 'the head is not the last record'];
}

/** Returns the outcome stored for retries, which may have fewer fields than the original result. */
function storedOutcomeOf(changes: AppliedEntry['changes']): Outcome | undefined {
  const outcomeRow = changes.find(({ table }) => table.name === 'command_outcomes')?.after as
    | { outcome: string }
    | undefined;
  return outcomeRow && (JSON.parse(outcomeRow.outcome) as Outcome);
}

/** Every item that is not a no-op has its revision in the same entry, and the entry's other revisions are copies. */
function checkAtomicChangesets({ applied }: MachineHistory): string[] {
  return applied.flatMap(({ index, changes }) => {
    const rowsOf = <Row>(name: string): readonly Row[] =>
      changes.flatMap(({ table, after }) => (table.name === name ? [after as Row] : []));
    if (rowsOf('changesets').length === 0) return [];
    const formatVersions = (rows: readonly (ConfigName & { readonly version: number })[]) =>
      json(rows.map((row) => `${configName(row)} ${row.version}`).sort());
    const all = rowsOf<ChangesetItemEntity>('changeset_items');
    const changing = all.filter(({ version, previousVersion }) => version !== previousVersion);
    const ownRevisions = rowsOf<ConfigRevisionEntity>('config_revisions').filter((row) => !row.sourceProjectId);
    const [items, revisions] = [formatVersions(changing), formatVersions(ownRevisions)];
    // Only an expiry may be empty, if it has nothing to restore.
    const isExpiry = rowsOf<{ type: string }>('request_events').some(
      ({ type }) => type === 'ended' || type === 'failed',
    );
    return items === revisions && (all.length > 0 || isExpiry)
      ? []
      : [`${index}: items ${items}, revisions ${revisions}`];
  });
}

/**
 * The first outcome of a command has one audit record, whether it was applied or rejected. Only rejections with these
 * codes write nothing.
 */
const unrecordedCodes = new Set<string>(['schema-changed', 'idempotency-mismatch', 'outcome-unknown']);
/** The rejections of the unaudited commands `rollout.update` and `outcome.reject`, including those of an API token. */
const unauditedCodes = new Set([
  'rollout-not-ready',
  'config-not-found',
  'unauthenticated',
  'token-expired',
  'forbidden',
]);

/** Routine bookkeeping writes only an outcome and rows of these tables, without an audit record. */
const bookkeepingTables = new Set<string>([
  'command_outcomes',
  'webhook_senders',
  'webhook_deliveries',
  'tokens',
  'api_key_uses',
  'api_key_tracking',
  'provider_sessions',
  'accounts',
  'rollouts',
  'rollout_events',
  'rollout_evidence',
  'health_windows',
  'closed_windows',
  'health_events',
  'restart_rounds',
  'restart_turns',
  'restart_stops',
  'removed_versions',
  'content_removals',
]);

function checkExactlyOnce({ applied }: MachineHistory): string[] {
  const firstOutcomes = new Map<string, Outcome>();
  return applied.flatMap(({ index, commandId, outcome, duplicate, changes }) => {
    if (!outcome || commandId === null) return [];
    const countRows = (name: string): number => changes.filter(({ table }) => table.name === name).length;
    const recordCount = countRows('audit_records') + countRows('command_outcomes');
    if (outcome.status === 'rejected' && unrecordedCodes.has(outcome.code))
      return changes.length === 0 ? [] : [`${index}: traces`];
    const firstOutcome = firstOutcomes.get(commandId);
    if (duplicate)
      return json(firstOutcome) === json(outcome) && changes.length === 0 ? [] : [`${index}: not the first outcome`];
    firstOutcomes.set(commandId, storedOutcomeOf(changes) ?? outcome);
    if (firstOutcome) return [`${index}: executed a second time`];
    // The only other rows that a rejected command may write are the projects of a rejected changeset.
    const rejectedRows = countRows('refused_changesets');
    const others = changes.length - recordCount - rejectedRows;
    const isBookkeeping = changes.every(({ table }) => bookkeepingTables.has(table.name));
    const isUnaudited =
      outcome.status === 'applied'
        ? isBookkeeping || isPurgeBatch(changes)
        : isBookkeeping && unauditedCodes.has(outcome.code);
    return recordCount === (isUnaudited ? 1 : 2) && (outcome.status === 'applied' ? rejectedRows : others) === 0
      ? []
      : [`${index}: ${recordCount} traces, ${others} rows`];
  });
}

function checkStateHash({ machine }: MachineHistory): string[] {
  const fresh = new RowHash();
  for (const table of machine.state.tables) {
    for (const row of table.rows()) fresh.change(table.definition as never, undefined, row);
  }
  return fresh.value === machine.position.rowHash ? [] : ['the running hash is not the hash of the rows'];
}

function checkModIndexes({ machine, applied }: MachineHistory): string[] {
  const last = new Map<string, number>();
  for (const { index, changes } of applied) {
    for (const { table, key } of changes) last.set(`${table.name} ${key}`, index);
  }
  return [...machine.state.tables].flatMap((table) =>
    [...table.rows()]
      .filter((row) => last.get(`${table.definition.name} ${table.keyOf(row)}`) !== row.modIndex)
      .map((row) => `${table.definition.name} ${table.keyOf(row)}: modIndex ${row.modIndex}`),
  );
}

/** The invariants that hold after every entry of every log. Each returns its violations. */
export const invariants: Readonly<Record<string, (history: MachineHistory) => readonly string[]>> = {
  'keys are unique and every index finds every row': checkUniqueKeys,
  'every reference has its row': checkReferences,
  'versions have no gap, and the newest is the state': checkVersions,
  'a deleted key leaves a tombstone with its last version, and nothing else does': checkTombstones,
  'a base version matches that of the newest revision': checkBaseVersions,
  'a schema belongs to a top-level project or has no owner': checkSchemaOwners,
  'at least one administrator exists': checkAdministratorExists,
  'the audit chain is intact and ends at the head': checkAuditChain,
  'each command has one outcome and one audit record, and changes no rows if rejected': checkExactlyOnce,
  'a changeset is atomic': checkAtomicChangesets,
  ...rolloutInvariants,
  ...shareInvariants,
  'the running hash is the hash of the rows': checkStateHash,
  'every row names the entry that last changed it': checkModIndexes,
};

export const findViolations = (history: MachineHistory): readonly string[] =>
  Object.entries(invariants).flatMap(([name, check]) => check(history).map((violation) => `${name}: ${violation}`));
