import { Release } from '../released/release';
import { releaseNames } from '../released/release-names';
import type { ApiClient } from '../support/api-client';
import { eventually } from '../support/eventually';
import { SharedReplicas } from '../support/shared-replicas';

interface Cluster {
  readonly leaderId: string | null;
  readonly term: number;
  readonly clusterId: string;
  readonly clusterVersion: number;
  readonly stateHash: string;
  readonly members: readonly { readonly id: string; readonly apiAddress: string; readonly isLeader: boolean }[];
}

describe('replicas that share a database', () => {
  let replicas: SharedReplicas;
  let [one, two]: readonly ApiClient[] = [];
  let project: { readonly id: string; readonly apiKey: string };
  const ask = <Body>(client: ApiClient | undefined, method: string, path: string, body?: unknown): Promise<Body> => {
    if (!client) throw new Error('there is no such replica');
    return client.ask<Body>(method, path, body);
  };
  const revisions = async (client: ApiClient | undefined, key: string): Promise<readonly number[]> => {
    const path = `/v1/projects/${project.id}/configs/${key}/revisions`;
    const { items } = await ask<{ items: readonly { version: number }[] }>(client, 'GET', path);
    return items.map(({ version }) => version);
  };
  const aConfig = async (client: ApiClient | undefined, key: string): Promise<void> => {
    const schema = await ask<{ id: string }>(client, 'POST', '/v1/schemas', {
      name: key,
      content: { type: 'object' },
    });
    const config = { key, schemaId: schema.id, content: { port: 1 } };
    await ask(client, 'POST', `/v1/projects/${project.id}/configs`, config);
  };

  beforeAll(async () => {
    replicas = await SharedReplicas.start(2, { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
    [one, two] = replicas.clients;
    project = await ask(one, 'POST', '/v1/projects', { name: 'shop' });
  });
  afterAll(() => replicas.close());

  it('each accept writes, and all serve them with their history', async () => {
    await aConfig(one, 'checkout');
    const path = `/v1/projects/${project.id}/configs/checkout`;
    for (const [at, client] of [two, one, two].entries()) {
      const changed = { expectedVersion: at + 1, content: { port: at + 2 } };
      expect(await ask(client, 'PUT', path, changed)).toMatchObject({ version: at + 2 });
    }
    for (const client of [one, two]) {
      expect(await ask(client, 'GET', path)).toMatchObject({ version: 4, content: { port: 4 } });
      expect(await revisions(client, 'checkout')).toEqual([4, 3, 2, 1]);
    }
  });

  it('all hide what one deletes, and all show it again when another restores it', async () => {
    const make = (path: string, body: object) => ask<{ id: string }>(one, 'POST', path, body);
    const [schema, user, shop] = [
      await make('/v1/schemas', { name: 'for a day', content: {} }),
      await make('/v1/users', { email: 'gone@example.com', password: 'correct horse battery' }),
      await make('/v1/projects', { name: 'for a day' }),
    ];
    await make(`/v1/projects/${shop.id}/configs`, { key: 'web', schemaId: schema.id, content: 1 });
    const hooks = `/v1/projects/${project.id}/webhooks`;
    const webhook = await make(hooks, { url: `${replicas.nodes[0]?.url}/hook`, events: ['webhook.disabled'] });
    // Delete the project first, because its config uses the schema.
    const paths = [`/v1/projects/${shop.id}`, `${hooks}/${webhook.id}`, `/v1/users/${user.id}`];
    const statuses = async (client: ApiClient | undefined, wanted: readonly string[]) =>
      Promise.all(wanted.map(async (path) => (await client?.send('GET', path))?.status));
    for (const path of paths) await ask(one, 'DELETE', path);
    expect((await two?.send('DELETE', `/v1/schemas/${schema.id}`))?.body).toMatchObject({ code: 'schema-in-use' });
    for (const client of [two, one]) expect(await statuses(client, paths)).toEqual([404, 404, 404]);
    for (const path of paths) await ask(two, 'POST', `${path}/restore`);
    const config = `/v1/projects/${shop.id}/configs/web`;
    for (const client of [one, two]) expect(await statuses(client, [...paths, config])).toEqual([200, 200, 200, 200]);
    await ask(two, 'DELETE', config);
    await ask(one, 'DELETE', `/v1/schemas/${schema.id}`);
    expect(await ask(two, 'POST', `/v1/schemas/${schema.id}/restore`)).toMatchObject({ name: 'for a day', version: 1 });
  });

  it('stay within DATABASE_POOL_MAX while serving many concurrent history requests', async () => {
    await aConfig(one, 'asked-for');
    const asked = Array.from({ length: 80 }, (_, n) => revisions(replicas.clients[n % 2], 'asked-for'));
    expect(await Promise.all(asked)).toEqual(asked.map(() => [1]));
    // Idle connections stay open for ten seconds, so they are still counted.
    expect(await replicas.countConnections()).toBeLessThanOrEqual(2 * 10);
  });

  it('are listed while alive, run at the latest cluster version, and have the same state', async () => {
    // A replica that is too busy to send its heartbeat is omitted until it does.
    const clusters = await eventually('each lists both', async () => {
      const found = await Promise.all([one, two].map((client) => ask<Cluster>(client, 'GET', '/v1/cluster')));
      return found.every(({ members }) => members.length === 2) ? found : undefined;
    });
    for (const { members, clusterVersion } of clusters) {
      expect(members.map(({ id, apiAddress }) => [id, apiAddress])).toEqual(
        replicas.nodes.map(({ url }, at) => [`replica-${at + 1}`, url]),
      );
      expect(clusterVersion).toBeGreaterThan(1);
    }
    const hashes = async () =>
      (await Promise.all([one, two].map((client) => ask<Cluster>(client, 'GET', '/v1/cluster')))).map(
        ({ stateHash }) => stateHash,
      );
    await eventually('the state hashes are equal', async () => new Set(await hashes()).size === 1);
  });

  it.each([
    ['POST', 'members', { id: 'x', raftAddress: '10.0.0.1:7400', apiAddress: 'http://10.0.0.1:8080' }],
    ['POST', 'members/replica-2/promote', {}],
    ['POST', 'members/replica-2/demote', {}],
    ['DELETE', 'members/replica-2', undefined],
  ])('reject %s /v1/cluster/%s with 409', async (method, path, body) => {
    const answer = await one?.send(method, `/v1/cluster/${path}`, body);
    expect(answer).toMatchObject({ status: 409, body: { code: 'replicas-come-and-go' } });
  });

  it('transfer leadership to a named replica', async () => {
    for (const to of ['replica-2', 'replica-1']) {
      const cluster = await ask<Cluster>(two, 'POST', '/v1/cluster/leader/transfer', { to });
      expect(cluster.leaderId).toBe(to);
    }
    const answer = await one?.send('POST', '/v1/cluster/leader/transfer', { to: 'replica-9' });
    expect(answer).toMatchObject({ status: 404, body: { code: 'member-not-found' } });
  });

  it('query each other for connected instances', async () => {
    const path = `/v1/projects/${project.id}/instances`;
    expect(await ask(one, 'GET', path)).toMatchObject({ unreachableNodes: [] });
  });

  it('keep working, including history, when the replica that writes the tables is killed', async () => {
    const { leaderId } = await ask<Cluster>(one, 'GET', '/v1/cluster');
    const leader = leaderId === 'replica-1' ? 0 : 1;
    await replicas.nodes[leader]?.kill();
    const living = replicas.clients[1 - leader];
    await aConfig(living, 'after-the-loss');
    expect(await revisions(living, 'after-the-loss')).toEqual([1]);
    await eventually('it is no longer listed', async () => {
      const { members } = await ask<Cluster>(living, 'GET', '/v1/cluster');
      return members.length === 1;
    });
    await replicas.nodes[leader]?.start();
    expect(await revisions(replicas.clients[leader], 'after-the-loss')).toEqual([1]);
  });
});

describe.each(releaseNames)('the data of release %s', (name) => {
  const release = new Release(name);
  let replicas: SharedReplicas;
  beforeAll(async () => (replicas = await SharedReplicas.start(2, release.variables)));
  afterAll(() => replicas.close());

  it('moves to shared-database replicas by backup and restore, and is complete on each', async () => {
    const [first, second] = replicas.nodes;
    await release.restoreInto(first?.url ?? '');
    expect(await release.changedAnswers(first?.url ?? '', release.answersOfBackup)).toEqual({});
    await second?.untilReady();
    expect(await release.changedAnswers(second?.url ?? '', release.answersOfBackup)).toEqual({});
  });
});
