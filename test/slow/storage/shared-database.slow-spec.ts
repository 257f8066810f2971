import { Release, withoutStops } from '../../released/release';
import { releaseNames } from '../../released/release-names';
import type { ApiClient } from '../../support/http/api-client';
import { eventually } from '../../support/common/eventually';
import { secretsKeys } from '../../support/content/secret-services';
import { SharedReplicas } from '../../support/node/shared-replicas';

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
  const call = <Body>(client: ApiClient | undefined, method: string, path: string, body?: unknown): Promise<Body> => {
    if (!client) throw new Error('there is no such replica');
    return client.call<Body>(method, path, body);
  };
  const revisions = async (client: ApiClient | undefined, key: string): Promise<readonly number[]> => {
    const path = `/v1/projects/${project.id}/configs/${key}/revisions`;
    const { items } = await call<{ items: readonly { version: number }[] }>(client, 'GET', path);
    return items.map(({ version }) => version);
  };
  const createConfig = async (client: ApiClient | undefined, key: string): Promise<void> => {
    const schema = await call<{ id: string }>(client, 'POST', '/v1/schemas', {
      name: key,
      content: { type: 'object' },
    });
    const config = { key, schemaId: schema.id, content: { port: 1 } };
    await call(client, 'POST', `/v1/projects/${project.id}/configs`, config);
  };

  beforeAll(async () => {
    replicas = await SharedReplicas.start(2, { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1', SECRETS_KEYS: secretsKeys });
    [one, two] = replicas.clients;
    project = await call(one, 'POST', '/v1/projects', { name: 'shop' });
  });
  afterAll(() => replicas.close());

  it('each accept writes, and all serve them with their history', async () => {
    await createConfig(one, 'checkout');
    const path = `/v1/projects/${project.id}/configs/checkout`;
    for (const [index, client] of [two, one, two].entries()) {
      const changed = { expectedVersion: index + 1, content: { port: index + 2 } };
      expect(await call(client, 'PUT', path, changed)).toMatchObject({ version: index + 2 });
    }
    for (const client of [one, two]) {
      expect(await call(client, 'GET', path)).toMatchObject({ version: 4, content: { port: 4 } });
      expect(await revisions(client, 'checkout')).toEqual([4, 3, 2, 1]);
    }
  });

  it('all resolve a template that one stores, with the value that another sets', async () => {
    const path = `/v1/projects/${project.id}`;
    const setSecret = (client: ApiClient | undefined, value: string) =>
      eventually(async () => (await client?.send('PUT', `${path}/secrets/db`, { value }))?.status === 200);
    await setSecret(one, 'first');
    await createConfig(one, 'orders');
    const content = { url: { $template: 'pg://shop:{{secret db | url}}@db' } };
    await call(one, 'PUT', `${path}/configs/orders`, { content, expectedVersion: 1 });
    await setSecret(two, 'p@ss');
    for (const client of [one, two]) {
      const served = await call(client, 'GET', `/v1/read/${project.apiKey}/orders`);
      expect(served).toMatchObject({ version: 3, content: { url: 'pg://shop:p%40ss@db' } });
      expect(await call(client, 'GET', `${path}/configs/orders/revisions/3`)).toMatchObject({ hasTemplates: true });
    }
  });

  it('stay within DATABASE_POOL_MAX while serving many concurrent history requests', async () => {
    await createConfig(one, 'asked-for');
    const pending = Array.from({ length: 80 }, (_, n) => revisions(replicas.clients[n % 2], 'asked-for'));
    expect(await Promise.all(pending)).toEqual(pending.map(() => [1]));
    // Idle connections stay open for ten seconds, so they are still counted.
    expect(await replicas.countConnections()).toBeLessThanOrEqual(2 * 10);
  });

  it('are listed while alive, run at the latest cluster version, and have the same state', async () => {
    // A replica that is too busy to send its heartbeat is omitted until it does.
    const clusters = await eventually('each replica lists both', async () => {
      const statuses = await Promise.all([one, two].map((client) => call<Cluster>(client, 'GET', '/v1/cluster')));
      return statuses.every(({ members }) => members.length === 2) ? statuses : undefined;
    });
    for (const { members, clusterVersion } of clusters) {
      expect(members.map(({ id, apiAddress }) => [id, apiAddress])).toEqual(
        replicas.nodes.map(({ url }, index) => [`replica-${index + 1}`, url]),
      );
      expect(clusterVersion).toBeGreaterThan(1);
    }
    const hashes = async () =>
      (await Promise.all([one, two].map((client) => call<Cluster>(client, 'GET', '/v1/cluster')))).map(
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
    const response = await one?.send(method, `/v1/cluster/${path}`, body);
    expect(response).toMatchObject({ status: 409, body: { code: 'replicas-come-and-go' } });
  });

  it('refuse a restore that should stop the old nodes, because they have no peer connections', async () => {
    const response = await one?.send('POST', '/v1/cluster/restore?replacesCluster=true');
    expect(response).toMatchObject({ status: 400, body: { errors: [{ parameter: 'replacesCluster' }] } });
  });

  it('transfer leadership to a named replica', async () => {
    for (const to of ['replica-2', 'replica-1']) {
      const cluster = await call<Cluster>(two, 'POST', '/v1/cluster/leader/transfer', { to });
      expect(cluster.leaderId).toBe(to);
    }
    const response = await one?.send('POST', '/v1/cluster/leader/transfer', { to: 'replica-9' });
    expect(response).toMatchObject({ status: 404, body: { code: 'member-not-found' } });
  });

  it('keep working, including history, when the replica that writes the tables is killed', async () => {
    const { leaderId } = await call<Cluster>(one, 'GET', '/v1/cluster');
    const leader = leaderId === 'replica-1' ? 0 : 1;
    await replicas.nodes[leader]?.kill();
    const survivor = replicas.clients[1 - leader];
    await createConfig(survivor, 'after-the-loss');
    expect(await revisions(survivor, 'after-the-loss')).toEqual([1]);
    await eventually('the killed replica is no longer listed', async () => {
      const { members } = await call<Cluster>(survivor, 'GET', '/v1/cluster');
      return members.length === 1;
    });
    await replicas.nodes[leader]?.start();
    expect(await revisions(replicas.clients[leader], 'after-the-loss')).toEqual([1]);
  });

  it('still count a replica that has just left, for key rotations and for connected instances', async () => {
    const [leaving, staying] = [replicas.nodes[0]!, replicas.nodes[1]!];
    const path = `/v1/projects/${project.id}`;
    const newKeys = `b:${'n'.repeat(32)},${secretsKeys}`;
    const waitForKeyStatus = (text: string) =>
      eventually(`the key status contains ${text}`, async (seen) =>
        seen(await (await fetch(`${staying.url}/ready`)).text()).includes(JSON.stringify(text).slice(1, -1)),
      );
    await call(one, 'PUT', `${path}/secrets/rotated`, { value: 'secret' });
    await staying.kill();
    staying.configure({ SECRETS_KEYS: newKeys });
    await staying.start();
    await waitForKeyStatus('is missing on replica-1');

    await leaving.kill();
    await eventually(async () => (await call<Cluster>(two, 'GET', '/v1/cluster')).members.length === 1);
    expect(await call(two, 'GET', `${path}/instances`)).toMatchObject({ unreachableNodes: ['replica-1'] });
    await waitForKeyStatus('Keys in use: "a". Key "b" is not confirmed by replica-1');

    leaving.configure({ SECRETS_KEYS: newKeys });
    await leaving.start();
    await waitForKeyStatus('Keys in use: "b".');
    expect(await call(two, 'GET', `${path}/instances`)).toMatchObject({ unreachableNodes: [] });
  });
});

describe('the data of the newest release', () => {
  const release = new Release(releaseNames.at(-1) ?? '');
  // The restore compares the state hash. This sample shows that the replicas serve that state.
  const exchanges = release.exchangesAfterRestore.filter((_exchange, index) => index % 10 === 0);
  let replicas: SharedReplicas;
  beforeAll(async () => (replicas = await SharedReplicas.start(2, release.variables)));
  afterAll(() => replicas.close());

  it('moves to shared-database replicas by backup and restore, and is complete on each', async () => {
    const [first, second] = replicas.nodes;
    await release.restoreInto(first?.url ?? '');
    expect(await release.changedResponses(first?.url ?? '', exchanges)).toEqual({});
    await second?.untilReady();
    expect(await release.changedResponses(second?.url ?? '', withoutStops(exchanges))).toEqual({});
  });
});
