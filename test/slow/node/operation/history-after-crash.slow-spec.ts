import 'reflect-metadata';
import { setTimeout as wait } from 'node:timers/promises';
import { Client } from 'pg';
import { persisterDefaults } from '../../../../apps/server/src/storage/consensus/persister/options';
import { eventually } from '../../../support/common/eventually';
import { aWorld, portSchema, type World } from '../../../support/node/world';

describe('history after a PostgreSQL crash that lost its latest commits', () => {
  let world: World;
  const clients: Client[] = [];

  beforeAll(async () => {
    // Only the first commit is synchronous, so a crash can lose everything after it.
    jest.replaceProperty(persisterDefaults as { syncIntervalMs: number }, 'syncIntervalMs', 3_600_000);
    world = await aWorld();
  });

  afterAll(async () => {
    await Promise.all(clients.map((client) => client.end()));
    await world?.close();
    jest.restoreAllMocks();
  });

  async function connectClient(): Promise<Client> {
    const client = new Client({ connectionString: world.databaseUrl });
    await client.connect();
    clients.push(client);
    return client;
  }

  /**
   * Simulates a crash: drops all rows after `index` and all connections. The node cannot write until the returned
   * function is called.
   */
  async function crashBackTo(index: number): Promise<() => Promise<unknown>> {
    const [crash, holder] = [await connectClient(), await connectClient()];
    await crash.query('BEGIN');
    await crash.query('UPDATE raft_meta SET applied_index = $1', [index]);
    await holder.query('BEGIN');
    const pid = (await holder.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')).rows[0]?.pid;
    const lockAcquired = holder.query('SELECT 1 FROM raft_meta FOR UPDATE');
    const isQueued = 'SELECT 1 FROM pg_locks WHERE pid = $1 AND NOT granted';
    await eventually('the lock request is queued', async () => (await crash.query(isQueued, [pid])).rowCount !== 0);
    for (const table of ['audit_records', 'command_outcomes'])
      await crash.query(`DELETE FROM ${table} WHERE index > $1`, [index]);
    for (const table of ['config_revisions', 'schema_versions'])
      await crash.query(`DELETE FROM ${table} WHERE version > 1`);
    await crash.query(
      `SELECT pg_terminate_backend(pid, 30000) FROM pg_stat_activity
       WHERE datname = current_database() AND application_name LIKE 'config-guardian%'`,
    );
    await crash.query('COMMIT');
    await lockAcquired;
    return () => holder.query('ROLLBACK');
  }

  it('is served in full once the node has rewritten it', async () => {
    const project = await world.aProject();
    const schema = await world.aSchema();
    const otherProject = await world.aProject();
    const { key: otherKey } = await world.aConfig(otherProject, schema);
    const otherConfig = `/v1/projects/${otherProject.id}/configs/${otherKey}`;
    const { key, modIndex } = await world.aConfig(project, schema);
    const config = `/v1/projects/${project.id}/configs/${key}`;
    const content = { ...portSchema, title: 'second' };
    await world.asAdmin('get', `${config}/revisions`).expect(200);
    await world.asAdmin('put', `/v1/schemas/${schema.id}`).send({ content, expectedVersion: 1 }).expect(200);
    for (const port of [1, 2])
      await world.asAdmin('put', config).send({ content: { port }, expectedVersion: port }).expect(200);
    await world
      .asAdmin('put', otherConfig)
      .send({ content: { port: 3 }, expectedVersion: 1 })
      .expect(200);
    const paths = [
      `${config}/revisions`,
      `${config}/revisions/2`,
      `/v1/schemas/${schema.id}/versions`,
      `/v1/schemas/${schema.id}/versions/2`,
      `/v1/audit?projectId=${project.id}`,
    ];
    const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body as object;
    const before = await Promise.all(paths.map(get));
    expect(before[0]).toMatchObject({ items: [{ version: 3 }, { version: 2 }, { version: 1 }] });

    const releaseLock = await crashBackTo(modIndex);
    let settled = 0;
    const pending = paths.map((path) => get(path).finally(() => settled++));
    // Use a project that is not being queried, so that the order of the rollback and the queries does not matter.
    const rolledBack = world
      .asAdmin('post', `${otherConfig}/rollback`)
      .send({ targetVersion: 1, expectedVersion: 2 })
      .then((response) => response)
      .finally(() => settled++);
    await wait(300);
    expect(settled).toBe(0);
    await releaseLock();
    expect(await Promise.all(pending)).toEqual(before);
    expect(await rolledBack).toMatchObject({ status: 200, body: { version: 3, content: { port: 8080 } } });
    expect(world.fatal).toEqual([]);
  });
});
