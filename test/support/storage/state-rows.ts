import type { DataSource } from 'typeorm';
import type { CommittedEntry } from '@config-guardian/raft-node';
import { refreshFamilyOfUser } from '../../../apps/server/src/access/users/refresh-families.table';
import {
  configBaseProjectRef,
  configProjectRef,
  configSchemaRef,
  tombstoneProjectRef,
} from '../../../apps/server/src/content/configs/tables/configs.table';
import { defineCommand, theSystem } from '../../../apps/server/src/storage/consensus/command';
import { CommandRegistry } from '../../../apps/server/src/storage/consensus/command.registry';
import { consensusFeature } from '../../../apps/server/src/storage/consensus/consensus.feature';
import { encodeEnvelope } from '../../../apps/server/src/storage/consensus/envelope';
import { RaftMetaEntity } from '../../../apps/server/src/storage/consensus/tables/raft-meta.entity';
import type { StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';
import { shapeRow } from '../../../apps/server/src/storage/consensus/state/row-shape';
import type { TableDefinition, VersionedRow } from '../../../apps/server/src/storage/consensus/state/table-definition';
import { layoutOf, quote, rowReader, selectList } from '../../../apps/server/src/storage/database/table-layout';
import {
  apiKeyProjectRef,
  environmentProjectRef,
  environmentParentRef,
} from '../../../apps/server/src/access/projects/projects.table';
import { roleOfUser } from '../../../apps/server/src/access/roles/roles.table';
import { referenceSourceRef, referenceTargetRef } from '../../../apps/server/src/content/schemas/schemas.table';
import { tokenOfProject, tokenOfUser } from '../../../apps/server/src/access/tokens/tokens.table';
import { createRegistry } from '../node/every-feature';

/** Rows to put, rows to delete and history rows to append, applied in that order. */
export interface RowChanges {
  readonly put?: readonly (readonly [table: string, row: object])[];
  readonly remove?: readonly (readonly [table: string, ...key: string[]])[];
  readonly append?: readonly (readonly [table: string, row: object])[];
}

const consensusTables: readonly object[] = consensusFeature.tables;
const tables = createRegistry().tables.filter(
  (table) => !consensusTables.includes(table),
) as unknown as readonly TableDefinition<VersionedRow, string>[];

const getTable = (name: string): TableDefinition<VersionedRow, string> => {
  const table = tables.find((candidate) => candidate.name === name);
  if (!table) throw new Error(`no table ${name}`);
  return table;
};

/** Writes arbitrary rows to the real tables, so that persistence can be tested without the business rules. */
const changeRows = defineCommand<RowChanges, null>({
  type: 'rows.change',
  version: 1,
  requires: theSystem,
  apply(state, { put = [], remove = [], append = [] }, { index }) {
    for (const [name, row] of put) state.of(getTable(name)).put({ ...row, modIndex: index });
    for (const [name, ...key] of remove) state.of(getTable(name)).delete(...key);
    for (const [name, row] of append) {
      state.append(getTable(name) as unknown as TableDefinition<object, never>, { ...row, modIndex: index });
    }
    return null;
  },
  audit: () => ({ subject: { type: 'rows', id: '-' }, summary: 'Rows were changed.' }),
});

export const aRowRegistry = (): CommandRegistry =>
  new CommandRegistry({
    tables,
    references: [
      refreshFamilyOfUser,
      apiKeyProjectRef,
      environmentProjectRef,
      environmentParentRef,
      roleOfUser,
      tokenOfUser,
      tokenOfProject,
      referenceSourceRef,
      referenceTargetRef,
      configProjectRef,
      configSchemaRef,
      tombstoneProjectRef,
      configBaseProjectRef,
    ],
    commands: [changeRows],
  });

export const allEntities = (): (new () => object)[] => [
  ...aRowRegistry().tables.map(({ entity }) => entity),
  RaftMetaEntity,
];

export function changeEntry(index: number, payload: RowChanges, id = `command-${index}`): CommittedEntry {
  const data = encodeEnvelope({
    id,
    type: changeRows.type,
    version: changeRows.version,
    actor: null,
    requestId: 'request',
    trace: null,
    fingerprint: 'fingerprint',
    birthIndex: index - 1,
    payload,
  });
  return { index, term: 1, at: Date.UTC(2026, 0, 1) + index, data };
}

export const normalizeRows = (rows: readonly object[]): readonly string[] =>
  rows.map((row) => JSON.stringify(sortedEntries(row))).sort();

/** An optional column that was added later is absent from the row in memory but null in the database. */
const sortedEntries = (row: object): [string, unknown][] =>
  Object.entries(row)
    .filter(([, value]) => value !== null)
    .sort(([a], [b]) => (a < b ? -1 : 1));

/** Returns the current rows of every table, for comparison with `databaseRows`. */
export function stateRows(machine: StateMachine): Readonly<Record<string, readonly string[]>> {
  return Object.fromEntries(
    [...machine.state.tables].map((table) => [table.definition.name, normalizeRows([...table.rows()])]),
  );
}

/** Reads all tables of this kind from the database, in the shape that the state uses. */
export async function databaseRows(
  dataSource: DataSource,
  kind: 'current' | 'history' = 'current',
): Promise<Readonly<Record<string, readonly string[]>>> {
  const selected = aRowRegistry().tables.filter((table) => table.kind === kind);
  const results = selected.map(async (table) => {
    const { name, entity } = table;
    const layout = layoutOf(dataSource, entity);
    const rows = await dataSource.query<Record<string, unknown>[]>(`SELECT ${selectList(layout)} FROM ${quote(name)}`);
    const parsed = rows.map(rowReader(layout));
    return [name, normalizeRows(kind === 'current' ? parsed.map((row) => shapeRow(table, row)) : parsed)] as const;
  });
  return Object.fromEntries(await Promise.all(results));
}
