import { connect } from '../../libs/client/src';
import { eventually } from '../support/common/eventually';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, type ClusterOptions, withCluster } from './processes/cluster-of-processes';
import { SecretProject, untilKeyCheck } from './secrets/secret-project';
import { sampleBySeed } from './seed';

const key = (kid: string): string => `${kid}:${kid.repeat(32)}`;
const [a, b, mistyped] = [key('a'), key('b'), `${key('a')}x`];
const variables = { SECRETS_KEYS: a, LOG_LEVEL: 'info' };

type Work = (cluster: ClusterOfProcesses) => Promise<void>;
const engines: Readonly<Record<string, (options: Partial<ClusterOptions>, work: Work) => Promise<void>>> = {
  raft: (options, work) => withCluster({ size: 3, ...options }, work),
  database: (options, work) => withReplicas(work, options),
};

/** Restarts the node with these keys, and waits until it responds, whether or not it is ready. */
async function restart(node: ClusterNode, keys: string): Promise<void> {
  await node.stop();
  await node.spawn({ SECRETS_KEYS: keys });
  await eventually(`${node.id} is up`, () =>
    fetch(`${node.url}/health`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
}

const threeNodesOf = ({ nodes }: ClusterOfProcesses) => nodes as [ClusterNode, ClusterNode, ClusterNode];
const metricsOf = async ({ url }: ClusterNode): Promise<string> => (await fetch(`${url}/metrics`)).text();

describe.each(sampleBySeed(Object.entries(engines)))('SECRETS_KEYS with CONSENSUS=%s', (_engine, run) => {
  it('a node with a mistyped key reports it, and neither breaks nor blocks the others', () =>
    run({ variables, variablesOf: (id) => ({ READ_WORKERS: id === 'node-3' ? '1' : '0' }) }, async (cluster) => {
      const project = await SecretProject.create(cluster);
      const [one, two, misconfigured] = threeNodesOf(cluster);
      await restart(misconfigured, mistyped);
      expect(await project.put(misconfigured, 'poison')).toMatchObject({
        status: 503,
        body: { code: 'secrets-key-missing' },
      });
      const problem = 'Cannot decrypt 1 secret (key "a" has a different value)';
      await eventually('it is unready', async () => (await untilKeyCheck(misconfigured, problem)) === 503);
      await cluster.waitForLog(misconfigured, /"level":(50|"error").*Cannot decrypt 1 secret/);
      expect(await metricsOf(misconfigured)).toMatch(/^config_guardian_undecryptable_values 1$/m);

      expect(await project.put(one, 'second')).toMatchObject({ status: 200 });
      const reads = await Promise.all([one, two, misconfigured].map((node) => project.read(node)));
      expect(reads).toEqual(['second', 'second', 'secrets-key-missing']);
      await eventually('a healthy node reports it', async (seen) => {
        const { members = [] } = (await cluster.status(one)) ?? {};
        const memberStatus = seen(JSON.stringify(members.find(({ id }) => id === misconfigured.id) ?? null));
        return memberStatus.includes('"status":"cannot-decrypt"');
      });
      expect(await untilKeyCheck(one, 'Keys in use: "a"')).toBe(200);

      // Only the leader sends webhooks and checks SSO accounts, which also need the key.
      await cluster.admin.send(one.url, 'POST', '/v1/cluster/leader/transfer', { body: { to: misconfigured.id } });
      await cluster.waitForLog(misconfigured, 'transferring leadership to');
      await eventually('a healthy node is the leader', async () => (await cluster.leader()) !== misconfigured);

      const warnings: string[] = [];
      const options = { apiKey: project.apiKey, app: 'shop', warn: (message: string) => void warnings.push(message) };
      const service = await connect({ ...options, urls: [misconfigured.url], keys: ['db', 'flags'] });
      await cluster.admin.do('PUT', `/v1/projects/${project.id}/configs/flags`, { content: 2, expectedVersion: 1 });
      await eventually('its client receives changes to the other config', () => service.get('flags') === 2);
      expect([service.status.unavailable, warnings[0]]).toEqual([['db'], expect.stringContaining('cannot serve db')]);
      await restart(misconfigured, a);
      await eventually('the client recovers', () => service.has('db') && service.get('db') === 'second');
      await service.close();
    }));

  it('a leader that gets a new key first waits for the other nodes before re-encrypting', () =>
    run({ variables }, async (cluster) => {
      const project = await SecretProject.create(cluster);
      const [first, ...others] = threeNodesOf(cluster);
      await restart(first, `${b},${a}`);
      await first.untilReady();
      await cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: first.id });
      expect(await project.put(first, 'second')).toMatchObject({ status: 200 });
      expect(await Promise.all(others.map((node) => project.read(node)))).toEqual(['second', 'second']);
      expect(await untilKeyCheck(first, 'Key "b" is missing on node-2, node-3')).toBe(200);
      expect(await metricsOf(first)).toMatch(/^config_guardian_encryption_key_mismatch 1$/m);
      for (const node of others) {
        await restart(node, `${b},${a}`);
        await node.untilReady();
      }
      await untilKeyCheck(first, 'Keys in use: "b".');
      await restart(first, b);
      expect(await project.read(first)).toBe('second');
    }));
});
