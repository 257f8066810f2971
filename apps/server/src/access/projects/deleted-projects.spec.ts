import { addConfig, addSchema, noPrecondition, root } from '../../../../../test/support/content/config-machine';
import { createRegistry } from '../../../../../test/support/node/every-feature';
import { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { deleteSchema } from '../../content/configs/commands/delete-schema.command';
import { updateSchema } from '../../content/configs/commands/update-schema.command';
import { configs } from '../../content/configs/tables/configs.table';
import { restorableUntil } from '../../storage/consensus/deletions/deletion.rules';
import { deletions } from '../../storage/consensus/deletions/deletions.table';
import { StateMachine } from '../../storage/consensus/state-machine';
import type { VersionedRow } from '../../storage/consensus/state/table-definition';
import { succeedCluster } from '../../storage/consensus/succession/succeed-cluster.command';
import { createEnvironment } from '../../changes/environments/commands/create-environment.command';
import { grantRole } from '../roles/commands/grant-role.command';
import { revokeRole } from '../roles/commands/revoke-role.command';
import { roles } from '../roles/roles.table';
import { createToken } from '../tokens/commands/create-token.command';
import { createFirstAdmin } from '../users/commands/create-first-admin.command';
import { createUser } from '../users/commands/create-user.command';
import { createWebhook } from '../../webhooks/commands/create-webhook.command';
import { createProject } from './commands/create-project.command';
import { hardDeleteProject } from './commands/hard-delete-project.command';
import { deleteProject } from './commands/delete-project.command';
import { regenerateApiKey } from './commands/regenerate-api-key.command';
import { purgeProjectRows } from './commands/purge-project-rows.command';
import { removeProject } from './commands/remove-project.command';
import { restoreProject } from './commands/restore-project.command';
import { findDeletedProject } from './deleted-project.rules';
import { maxEnvironments, parseProjectName } from './environment.rules';
import { apiKeys, environments, projects } from './projects.table';

const hourMs = 3_600_000;
const ada = { actor: 'ada' };
const key = (id: string) => ({ apiKeyHash: `key of ${id}`, apiKeyHint: 'hint' });
const project = (projectId: string, name = projectId) => ({ projectId, name, description: null, ...key(projectId) });
const environment = (environmentId: string, name = environmentId) => ({
  projectId: 'shop',
  environmentId,
  name,
  description: null,
  ...key(environmentId),
});
const target = (projectId: string) => ({ projectId, ifMatch: null });

/**
 * Creates projects `bank` and `shop`, and the environment `live` of `shop`, each with a config, a webhook, an API key
 * and an API token.
 */
function aShop(): MachineWithLog {
  const machine = new MachineWithLog(new StateMachine(createRegistry()));
  machine.run(createFirstAdmin, { userId: 'root', email: 'root@example.com', passwordHash: '-' });
  machine.run(
    createUser,
    { userId: 'ada', email: 'ada@example.com', name: null, passwordHash: '-', isAdmin: false },
    root,
  );
  addSchema(machine, 'any');
  machine.run(createProject, project('bank'), root);
  machine.run(createProject, project('shop'), root);
  machine.run(grantRole, { projectId: 'shop', userId: 'ada', role: 'admin' }, root);
  machine.run(createEnvironment, environment('live'), root);
  for (const projectId of ['bank', 'shop', 'live']) {
    addConfig(machine, projectId, 'smtp', 'any');
    const webhook = { webhookId: `hook of ${projectId}`, url: 'https://example.com', description: null, secret: 's' };
    machine.run(createWebhook, { projectId, ...webhook, events: ['config.changed'] }, root);
    const token = { tokenId: `token of ${projectId}`, tokenHash: projectId, name: projectId, role: null };
    machine.run(createToken, { userId: 'root', projectId, ...token, ttlMs: 90 * 24 * hourMs }, root);
  }
  return machine;
}

type Rows = Readonly<Record<string, readonly VersionedRow[]>>;

/** Returns the visible rows of every table, without the modification stamps that a restore changes. */
function visibleRows({ state }: MachineWithLog): Rows {
  const withoutStamps = ({ modIndex: _index, updatedAt: _at, updatedBy: _by, ...row }: VersionedRow) =>
    row as VersionedRow;
  return Object.fromEntries(
    [...state.tables]
      .filter(({ definition }) => definition.name !== deletions.name)
      .map(({ definition }) => [definition.name, Array.from(state.of(definition).all(), withoutStamps)]),
  );
}

/**
 * Returns the table name of each row of `shop` or `live`. This works because IDs and hashes contain the project name.
 */
const tablesWithShopRows = (rows: Rows): readonly string[] =>
  Object.entries(rows).flatMap(([table, all]) =>
    all.filter((row) => /shop|live/.test(JSON.stringify(row))).map(() => table),
  );

describe('a deleted project', () => {
  it('is hidden from every table immediately, with its environments, and is restored unchanged', () => {
    const machine = aShop();
    const before = visibleRows(machine);
    expect(new Set(tablesWithShopRows(before)).size).toBeGreaterThan(7);
    const { changes, events } = machine.append(deleteProject, target('shop'), root);
    expect(tablesWithShopRows(visibleRows(machine))).toEqual([]);
    expect(events).toMatchObject([
      { type: 'project.deleted', payload: { projectId: 'live' } },
      { type: 'project.deleted', payload: { projectId: 'shop' } },
    ]);
    // The number of changed rows does not depend on the number of configs.
    expect(changes.filter(({ table }) => table.kind === 'current')).toHaveLength(3);
    machine.run(restoreProject, { projectId: 'shop' }, root);
    expect(visibleRows(machine)).toEqual(before);
    expect([...machine.state.of(deletions).all()]).toEqual([]);
  });

  it('is excluded from all indexes without hiding other projects', () => {
    const machine = aShop();
    machine.run(deleteProject, target('shop'), root);
    const { state } = machine;
    const projectsOf = (rows: Iterable<{ readonly projectId: string }>) => Array.from(rows, (row) => row.projectId);
    expect(projectsOf(state.of(configs).list('bySchema', ['any']))).toEqual(['bank']);
    expect(projectsOf(state.of(configs).list('byProject', ['live']))).toEqual([]);
    expect(projectsOf(Array.from(state.of(configs).walk('byProject', ['bank']), ({ row }) => row))).toEqual(['bank']);
    expect(projectsOf(state.of(configs).changedAfter(0))).toEqual(['bank']);
    expect(state.of(configs).size).toBe(1);
    expect(state.of(apiKeys).get('key of shop')).toBeUndefined();
    expect(state.of(environments).find('name', 'shop', 'live')).toBeUndefined();
    expect(projectsOf(state.withDeleted(configs).list('bySchema', ['any']))).toEqual(['bank', 'live', 'shop']);
  });

  it('releases its name, and must be restored under a new one if that is reused', () => {
    const machine = aShop();
    machine.run(deleteProject, target('shop'), root);
    machine.run(createProject, project('new', 'shop'), root);
    expect(machine.expectRejection(restoreProject, { projectId: 'shop' }, root)).toBe('name-taken');
    expect(machine.run(restoreProject, { projectId: 'shop', name: 'old shop' }, root).name).toBe('old shop');
    expect(machine.expectRejection(restoreProject, { projectId: 'shop' }, root)).toBe('project-not-found');
  });

  it('still blocks deleting its schemas and counts when they are updated', () => {
    const machine = aShop();
    const checkedIndex = machine.index;
    machine.run(deleteProject, target('bank'), root);
    addConfig(machine, 'shop', 'new', 'any');
    machine.run(deleteProject, target('shop'), root);
    const outcome = machine.attempt(deleteSchema, { schemaId: 'any', ...noPrecondition }, root);
    expect(outcome).toMatchObject({
      code: 'schema-in-use',
      detail: {
        detail: expect.stringMatching(/^Configs of the deleted project "bank" \(bank\) use it\. .* until 2026/),
      },
    });
    const schema = {
      schemaId: 'any',
      content: 'false',
      draft: '2020-12',
      schemaUri: null,
      references: [],
      closure: [],
    };
    expect(machine.expectRejection(updateSchema, { ...schema, ...noPrecondition, checkedIndex }, root)).toBe(
      'schema-changed',
    );
  });

  it('is restored without API keys that expired and roles that were revoked in the meantime', () => {
    const machine = aShop();
    const next = { apiKeyHash: 'next key', apiKeyHint: 'hint', ifMatch: null };
    machine.run(regenerateApiKey, { projectId: 'live', ...next, graceMs: 2 * hourMs }, root);
    machine.run(deleteProject, target('live'), root);
    machine.run(revokeRole, { projectId: 'shop', userId: 'ada', ifMatch: null }, root);
    machine.run(restoreProject, { projectId: 'live' }, { ...root, at: Date.UTC(2026, 0, 1, 3) });
    const keys = Array.from(machine.state.of(apiKeys).list('byProject', ['live']), ({ hash }) => hash);
    expect(keys).toEqual(['next key']);
    expect([...machine.state.of(roles).list('byProject', ['live'])]).toEqual([]);
  });

  it('can be restored by system administrators, and an environment also by the project admin who deleted it', () => {
    const machine = aShop();
    machine.run(deleteProject, target('live'), root);
    expect(machine.expectRejection(restoreProject, { projectId: 'live' }, ada)).toBe('project-not-found');
    machine.run(restoreProject, { projectId: 'live' }, root);
    machine.run(deleteProject, target('live'), ada);
    machine.run(restoreProject, { projectId: 'live' }, ada);
    machine.run(deleteProject, target('live'), ada);
    machine.run(revokeRole, { projectId: 'shop', userId: 'ada', ifMatch: null }, root);
    expect(machine.expectRejection(restoreProject, { projectId: 'live' }, ada)).toBe('project-not-found');
  });

  it('does not restore a previously deleted environment, which can be restored separately within the limits', () => {
    const machine = aShop();
    machine.run(deleteProject, target('live'), root);
    machine.run(createEnvironment, environment('live 2', 'live'), root);
    machine.run(deleteProject, target('shop'), root);
    expect(machine.expectRejection(restoreProject, { projectId: 'live' }, root)).toBe('project-not-found');
    expect(machine.expectRejection(restoreProject, { projectId: 'live 2' }, root)).toBe('project-not-found');
    machine.run(restoreProject, { projectId: 'shop' }, root);
    expect(Array.from(machine.state.of(environments).all(), ({ projectId }) => projectId)).toEqual(['live 2']);
    expect(machine.expectRejection(restoreProject, { projectId: 'live' }, root)).toBe('name-taken');
    for (let n = 1; n < maxEnvironments; n++) machine.run(createEnvironment, environment(`e${n}`), root);
    expect(machine.expectRejection(restoreProject, { projectId: 'live', name: 'old' }, root)).toBe(
      'too-many-environments',
    );
    machine.run(deleteProject, target('e1'), root);
    expect(parseProjectName(machine.run(restoreProject, { projectId: 'live', name: 'old' }, root))).toMatchObject({
      name: 'old',
      parentId: 'shop',
    });
  });

  it('cannot have environments unless the caller asked to delete them too', () => {
    const machine = aShop();
    expect(machine.expectRejection(deleteProject, { ...target('shop'), refusesEnvironments: true }, root)).toBe(
      'project-has-environments',
    );
    machine.run(deleteProject, { ...target('live'), refusesEnvironments: true }, root);
  });

  it('is hard-deleted, and only without environments, by the command of older releases', () => {
    const { type, version } = hardDeleteProject;
    const machine = aShop();
    expect(machine.append({ type, version }, target('shop'), root).outcome).toMatchObject({
      code: 'project-has-environments',
    });
    machine.append({ type, version }, target('live'), root);
    expect(machine.state.withDeleted(projects).get('live')).toBeUndefined();
    // The old command was in flight while the cluster was upgraded and an environment was soft-deleted.
    const upgraded = aShop();
    upgraded.run(deleteProject, target('live'), root);
    expect(upgraded.append({ type, version }, target('shop'), root).outcome).toMatchObject({
      code: 'project-has-environments',
    });
  });
});

describe('a project past its restore window', () => {
  const afterRestoreWindow = { at: Date.UTC(2026, 0, 2, 1) };

  it('is purged in batches of a few hundred rows, environments first', () => {
    const machine = aShop();
    for (let n = 0; n < 1_000; n++) addConfig(machine, 'shop', `key.${n}`, 'any');
    machine.run(deleteProject, target('shop'), root);
    expect(machine.run(purgeProjectRows, { projectId: 'shop' })).toEqual({ isMore: false });
    expect(machine.expectRejection(removeProject, { projectId: 'shop' })).toBe('project-not-found');
    expect(machine.expectRejection(restoreProject, { projectId: 'shop' }, { ...root, ...afterRestoreWindow })).toBe(
      'project-not-found',
    );
    expect(machine.expectRejection(removeProject, { projectId: 'shop' })).toBe('project-has-environments');
    const batchSizes: number[] = [];
    for (const projectId of ['live', 'shop']) {
      for (let isMore = true; isMore;) {
        const { changes, outcome } = machine.append(purgeProjectRows, { projectId });
        batchSizes.push(changes.length);
        isMore = (outcome as { result?: { isMore: boolean } }).result?.isMore === true;
      }
      machine.run(removeProject, { projectId });
    }
    expect(batchSizes.length).toBeGreaterThan(3);
    expect(Math.max(...batchSizes)).toBeLessThan(500);
    const rows = [...machine.state.tables].flatMap((table) => [...table.rows()]);
    expect(rows.filter((row) => /shop|live/.test(JSON.stringify(row)))).toEqual([]);
  });

  it('gets a new restore window in a cluster that was restored from a backup', () => {
    const machine = aShop();
    machine.run(deleteProject, target('shop'), root);
    const succession = { clusterId: 'former', succession: 'restored', lastIndex: machine.index } as const;
    machine.run(succeedCluster, succession, afterRestoreWindow);
    const deleted = findDeletedProject(machine.state, 'shop');
    expect(deleted && restorableUntil(machine.state, deleted.deletion)).toBe('2026-01-03T01:00:00.000Z');
    machine.run(restoreProject, { projectId: 'shop' }, root);
  });
});
