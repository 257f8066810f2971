import {
  addConfig,
  addSchema,
  aConfigMachine,
  noPrecondition,
  root,
} from '../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { deleteConfig } from '../../content/configs/commands/delete-config.command';
import { configRevisions, configs } from '../../content/configs/tables/configs.table';
import { auditRecords } from '../../storage/consensus/hashes/audit-chain';
import type { AuditRecordEntity } from '../../storage/consensus/tables/audit-record.entity';
import type { AppliedEntry } from '../../storage/consensus/state-machine';
import { grantRole } from '../../access/roles/commands/grant-role.command';
import { revokeRole } from '../../access/roles/commands/revoke-role.command';
import { type ChangesetItem, hashChangeset, hashProjectIds } from './changeset.rules';
import { extractSummaryHash } from '../../common/problems/released-messages';
import { changesetItems, rejectedChangesets } from './tables/changesets.table';
import type { ApplyChangeset } from './changeset-payload';
import { applyChangeset } from './commands/apply-changeset.command';

const validated = { content: '2', schemaId: 's1', closure: [{ schemaId: 's1', version: 1 }] };
const createItem = (projectId: string, key: string): ChangesetItem => ({
  ...validated,
  operation: 'create',
  projectId,
  key,
  expectedVersion: null,
});
const updateItem = (projectId: string, key: string, expectedVersion = 1): ChangesetItem => ({
  ...validated,
  ...noPrecondition,
  operation: 'update',
  projectId,
  key,
  expectedVersion,
  namesSchema: false,
});
const deleteItem = (projectId: string, key: string): ChangesetItem => ({
  ...noPrecondition,
  operation: 'delete',
  projectId,
  key,
});
const changeset = (...items: ChangesetItem[]): ApplyChangeset => ({
  changesetId: 'c1',
  title: 'All',
  note: 'why',
  reverts: null,
  items,
});

/** Project p1 has configs a and b, and p2 has config c. Only `root` may change both projects. */
function aMachine(): MachineWithLog {
  const machine = aConfigMachine();
  addSchema(machine, 's1');
  for (const [projectId, key] of [
    ['p1', 'a'],
    ['p1', 'b'],
    ['p2', 'c'],
  ] as const)
    addConfig(machine, projectId, key, 's1');
  return machine;
}

const rowsOf = <Row>({ changes }: AppliedEntry, table: object): readonly Row[] =>
  changes.filter((change) => change.table === table).map(({ after }) => after as Row);
const rejectionOf = (machine: MachineWithLog, actor: string, ...items: ChangesetItem[]) => {
  const before = machine.machine.position.rowHash;
  const outcome = machine.attempt(applyChangeset, changeset(...items), { actor });
  expect(machine.machine.position.rowHash).toBe(before);
  if (outcome.status === 'applied') throw new Error('it was applied');
  return { code: outcome.code, errors: outcome.detail.errors };
};

describe('applyChangeset', () => {
  it('keeps the version and emits no event when the content is unchanged', () => {
    const machine = aMachine();
    machine.append(applyChangeset, changeset(updateItem('p1', 'a')), root);
    const secondChangeset = changeset(updateItem('p1', 'a', 2), updateItem('p1', 'b'));
    const applied = machine.append(applyChangeset, { ...secondChangeset, changesetId: 'c2' }, root);
    expect(rowsOf(applied, changesetItems)).toMatchObject([
      { key: 'a', version: 2, previousVersion: 2 },
      { key: 'b', version: 2, previousVersion: 1 },
    ]);
    expect(rowsOf(applied, configRevisions)).toMatchObject([{ key: 'b', version: 2 }]);
    const noOp = machine.append(applyChangeset, { ...changeset(updateItem('p1', 'a', 2)), changesetId: 'c3' }, root);
    expect(noOp).toMatchObject({ outcome: { status: 'applied' }, events: [] });
    const promoted = { ...updateItem('p1', 'a', 2), baseVersion: 1 } as ChangesetItem;
    const rebased = machine.append(applyChangeset, { ...changeset(promoted), changesetId: 'c4' }, root);
    expect(rowsOf(rebased, configRevisions)).toMatchObject([{ key: 'a', version: 3, baseVersion: 1 }]);
  });

  it('applies all items in one log entry, with the same effect as individual commands', () => {
    const machine = aMachine();
    const applied = machine.append(
      applyChangeset,
      changeset(updateItem('p1', 'a'), deleteItem('p2', 'c'), createItem('p2', 'd')),
      root,
    );
    const items = [
      { projectId: 'p1', key: 'a', operation: 'update', version: 2, previousVersion: 1 },
      { projectId: 'p2', key: 'c', operation: 'delete', version: 2, previousVersion: 1 },
      { projectId: 'p2', key: 'd', operation: 'create', version: 1, previousVersion: null },
    ];
    expect(applied.outcome).toMatchObject({ status: 'applied', result: { id: 'c1', index: applied.index, items } });
    expect(rowsOf(applied, changesetItems)).toEqual(
      items.map((item, place) => ({ ...item, index: applied.index, place })),
    );
    expect(rowsOf(applied, configRevisions)).toMatchObject(
      items.map(({ key, version }) => ({ key, version, note: 'why' })),
    );
    expect(machine.state.of(configs).get('p1', 'a')).toMatchObject({
      version: 2,
      content: '2',
      modIndex: applied.index,
    });
  });

  it("emits one event per project, listing that project's changes", () => {
    const machine = aMachine();
    const { events } = machine.append(
      applyChangeset,
      changeset(updateItem('p1', 'a'), deleteItem('p2', 'c'), updateItem('p1', 'b')),
      root,
    );
    expect(events).toMatchObject([
      { type: 'configs.changed', payload: { projectId: 'p1', changes: [{ payload: { config: { key: 'a' } } }, {}] } },
      { type: 'configs.changed', payload: { projectId: 'p2', changes: [{ type: 'config.deleted' }] } },
    ]);
  });

  it('stores only its ID and index for retries', () => {
    const machine = aMachine();
    const payload = changeset(updateItem('p1', 'a'));
    const { index } = machine.append(applyChangeset, payload, { ...root, id: 'once' });
    const retry = machine.append(applyChangeset, payload, { ...root, id: 'once' });
    expect(retry).toMatchObject({ duplicate: true, outcome: { status: 'applied', result: { id: 'c1', index } } });
    expect(retry.outcome).not.toHaveProperty('result.items');
  });

  it('writes one audit record, with no project and a hash of its rows', () => {
    const machine = aMachine();
    const payload = changeset(updateItem('p1', 'a'), updateItem('p2', 'c'));
    const applied = machine.append(applyChangeset, payload, root);
    const [record] = rowsOf<AuditRecordEntity>(applied, auditRecords);
    expect(record).toMatchObject({ projectId: null, subjectType: 'changeset', subjectId: 'c1' });
    expect(record?.summary).toMatch(/^apply changeset "All": why \(sha256 /);
    const hash = hashChangeset({ id: 'c1', title: 'All', note: 'why', reverts: null }, rowsOf(applied, changesetItems));
    expect(extractSummaryHash(record?.summary ?? '')).toBe(hash);
  });

  it('records the projects of a rejected changeset and hashes them in the audit record', () => {
    const machine = aMachine();
    const stale = changeset(updateItem('p2', 'c', 9), updateItem('p1', 'a'), updateItem('p1', 'b'));
    const rejected = machine.append(applyChangeset, stale, root);
    const { index } = rejected;
    expect(rowsOf(rejected, rejectedChangesets)).toEqual(['p1', 'p2'].map((projectId) => ({ index, projectId })));
    const [record] = rowsOf<AuditRecordEntity>(rejected, auditRecords);
    expect(record).toMatchObject({ projectId: null, outcome: 'rejected', code: 'version-conflict' });
    expect(extractSummaryHash(record?.summary ?? '')).toBe(hashProjectIds(['p1', 'p2']));
    expect(rejected.changes.map(({ table }) => table.name).sort()).toEqual([
      'audit_records',
      'command_outcomes',
      'refused_changesets',
      'refused_changesets',
    ]);
  });

  it('writes nothing when it needs revalidation', () => {
    const item = { ...updateItem('p1', 'b'), closure: [{ schemaId: 's1', version: 9 }] } as ChangesetItem;
    expect(aMachine().append(applyChangeset, changeset(item), root).changes).toEqual([]);
  });

  it('reports every version conflict, including deleted configs', () => {
    const machine = aMachine();
    machine.run(deleteConfig, { projectId: 'p2', key: 'c', ...noPrecondition }, root);
    expect(
      rejectionOf(machine, 'root', updateItem('p1', 'a', 3), updateItem('p1', 'b'), updateItem('p2', 'c')),
    ).toEqual({
      code: 'version-conflict',
      errors: [
        { pointer: '/items/0', message: 'Expected version 3 of a, but the current version is 1.', currentVersion: 1 },
        { pointer: '/items/2', message: 'Expected version 1 of c, but the current version is 2.', currentVersion: 2 },
      ],
    });
  });

  it.each<[string, string, ChangesetItem[], string, string[]]>([
    [
      'the actor has no role in a project',
      'admin',
      [updateItem('p1', 'a'), updateItem('p2', 'c')],
      'project-not-found',
      ['/items/1'],
    ],
    ['an editor deletes a config', 'editor', [updateItem('p1', 'a'), deleteItem('p1', 'b')], 'forbidden', ['/items/1']],
    [
      'keys already exist',
      'root',
      [createItem('p1', 'a'), createItem('p2', 'c')],
      'key-taken',
      ['/items/0', '/items/1'],
    ],
    [
      'a config does not exist',
      'root',
      [updateItem('p1', 'a'), deleteItem('p1', 'x')],
      'config-not-found',
      ['/items/1'],
    ],
    [
      'a schema has changed, which takes precedence over other errors',
      'root',
      [createItem('p1', 'a'), { ...updateItem('p1', 'b'), closure: [{ schemaId: 's1', version: 9 }] } as ChangesetItem],
      'schema-changed',
      ['/items/0', '/items/1'],
    ],
  ])('rejects the whole changeset when %s', (_name, actor, items, code, pointers) => {
    const rejected = rejectionOf(aMachine(), actor, ...items);
    expect([rejected.code, rejected.errors?.map(({ pointer }) => pointer)]).toEqual([code, pointers]);
  });

  it('requires access to the source projects at apply time', () => {
    const machine = aMachine();
    const promotion = (expectedVersion: number): ApplyChangeset => ({
      ...changeset(updateItem('p1', 'a', expectedVersion)),
      reads: ['p2'],
    });
    const role = { projectId: 'p2', userId: 'editor' };
    const editor = { actor: 'editor' };
    expect(machine.expectRejection(applyChangeset, promotion(1), editor)).toBe('project-not-found');
    machine.run(grantRole, { ...role, role: 'viewer' }, root);
    expect(machine.run(applyChangeset, promotion(1), editor).items).toMatchObject([{ version: 2 }]);
    machine.run(revokeRole, { ...role, ifMatch: null }, root);
    expect(machine.expectRejection(applyChangeset, promotion(2), editor)).toBe('project-not-found');
  });

  it('recreates a deleted key only if the expected version matches the deletion', () => {
    const machine = aMachine();
    machine.run(deleteConfig, { projectId: 'p1', key: 'a', ...noPrecondition }, root);
    const recreateItem = (expectedVersion: number): ChangesetItem =>
      ({ ...createItem('p1', 'a'), expectedVersion }) as ChangesetItem;
    expect(rejectionOf(machine, 'root', recreateItem(1)).errors).toMatchObject([{ currentVersion: 2 }]);
    expect(machine.run(applyChangeset, changeset(recreateItem(2)), root).items).toMatchObject([{ version: 3 }]);
  });
});
