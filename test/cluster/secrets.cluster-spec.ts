import { connect } from '../../libs/client/src';
import { eventually } from '../support/eventually';
import { send } from './clients/request';
import { firstSeed } from './history-run';
import { Nemesis } from './nemesis/nemesis';
import { schedule, formatScheduledFault } from './nemesis/schedule';
import { withCluster } from './processes/cluster-of-processes';
import type { ClusterNode } from './processes/cluster-node';
import { SecretFiles } from './processes/secret-files';
import { countWorkerReads } from './processes/worker-reads';
import { temporaryDirectory } from '../support/postgres-directory';
import { readModes } from './secrets/secret-reader';
import { SecretWorkload } from './secrets/secret-workload';

const key = (kid: string): string => `${kid}:${kid.repeat(32)}`;
const lengthMs = Number(process.env['CLUSTER_SECONDS'] ?? 30) * 1_000;
const faults = ['kill', 'kill-leader', 'cut', 'pause', 'transfer', 'restart-all'] as const;

it(`services see configs and secrets from a consistent snapshot while nodes fail (seed ${firstSeed})`, () =>
  withCluster({ size: 3, variables: { SECRETS_KEYS: key('a'), READ_WORKERS: '2' } }, async (cluster) => {
    const shop = await SecretWorkload.open(cluster.admin);
    const readers = shop.readers(readModes, () => cluster.nodes.map(({ url }) => url));
    const scheduled = schedule(firstSeed, { nodes: 3, lengthMs, faults });
    const nemesis = new Nemesis(cluster);
    for (const client of [shop, ...readers]) client.start();
    await nemesis.run(scheduled);
    await cluster.heal();
    await cluster.leader();
    await eventually('all clients have completed enough operations', (seen) => {
      const behind = readers.filter(({ mode, observations: { length } }) => mode !== 'stream' && length < 50);
      return seen(shop.minWriteCount) >= 10 && seen(behind.map(({ mode }) => mode)).length === 0;
    });
    await eventually('read workers have served requests', async () => (await countWorkerReads(cluster.nodes)) > 0);
    const failures = [...(await shop.stop())];
    await cluster.waitForConvergence();
    await Promise.all(readers.map((reader) => reader.stop()));
    failures.push(...readers.flatMap((reader) => reader.failures));
    const seen = readers.flatMap((reader) => reader.observations);
    expect(readers.filter((reader) => reader.observations.length === 0)).toEqual([]);
    failures.push(...(await shop.findViolations(seen)), ...nemesis.unexpectedResponses);
    console.log(`seed ${firstSeed}: ${seen.length} responses and events, ${failures.length} failures`);
    if (failures.length > 0)
      throw new Error(
        `CLUSTER_SEED=${firstSeed}\n${scheduled.map(formatScheduledFault).join('\n')}\n${failures.slice(0, 10).join('\n')}`,
      );
  }));

/**
 * Returns the latest log line about encryption keys across all nodes, which docs/security/rotation.md tells operators
 * to look for.
 */
function newestLine(nodes: readonly ClusterNode[]): string {
  const lines = nodes.flatMap(({ log }) =>
    // The last line may be incomplete.
    log
      .split('\n')
      .slice(0, -1)
      .flatMap((line) => {
        if (!/all secrets are encrypted|re-encrypting secrets/.test(line)) return [];
        const { time, msg } = JSON.parse(line) as { readonly time: string | number; readonly msg: string };
        return { at: new Date(time).getTime(), msg };
      }),
  );
  return lines.sort((a, b) => a.at - b.at).at(-1)?.msg ?? '';
}

it('SECRETS_KEYS can be rotated while services read, and clients fail over from a node without the key', async () => {
  const directory = temporaryDirectory();
  const files = new SecretFiles(directory.path);
  const variablesOf = (id: string) => ({
    LOG_LEVEL: 'info',
    SECRETS_KEYS_FILE: files.put(id, 'secrets-keys', key('a')),
  });
  try {
    await withCluster({ size: 3, variablesOf }, async (cluster) => {
      const shop = await SecretWorkload.open(cluster.admin);
      const readers = shop.readers(['one', 'all'], () => cluster.nodes.map(({ url }) => url));
      for (const client of [shop, ...readers]) client.start();
      const restart = async (node: ClusterNode, keys: string): Promise<void> => {
        files.put(node.id, 'secrets-keys', keys);
        await node.stop();
        await node.start();
        await cluster.caughtUp(cluster.nodes);
        await Promise.all(readers.map((reader) => reader.next()));
      };
      for (const keys of [`${key('a')},${key('b')}`, `${key('b')},${key('a')}`, key('b')]) {
        for (const node of cluster.nodes) await restart(node, keys);
        if (keys.startsWith('b') && keys.includes(','))
          await eventually(
            'the log reports that the old key can be removed',
            (seen) => seen(newestLine(cluster.nodes)) === 'all secrets are encrypted with the key "b"',
          );
      }
      const failures = [...(await shop.stop())];
      await Promise.all(readers.map((reader) => reader.stop()));
      failures.push(...readers.flatMap((reader) => reader.failures));
      expect([
        ...failures,
        ...(await shop.findViolations(readers.flatMap(({ observations }) => observations))),
      ]).toEqual([]);
      console.log(
        `slowest read during nine restarts: ${Math.round(Math.max(...readers.map(({ slowestMs }) => slowestMs)))} ms`,
      );

      const [keyless, ...others] = cluster.nodes as [ClusterNode, ...ClusterNode[]];
      await keyless.stop();
      await keyless.spawn({ SECRETS_KEYS_FILE: undefined });
      const [{ apiKey, id }] = shop.projects as [(typeof shop.projects)[number]];
      // It never becomes ready without the key.
      const rejection = await eventually('the node without the key rejects the read', async () => {
        const reply = await send(keyless.url, { method: 'GET', path: `/v1/read/${apiKey}/one`, timeoutMs: 60_000 });
        return reply.type === 'response' && reply.body['code'] === 'secrets-key-missing' ? reply : undefined;
      });
      expect(rejection.status).toBe(503);
      expect(JSON.stringify(rejection)).toContain('the key \\"b\\"');
      const urls = [keyless, ...others].map(({ url }) => url);
      const service = await connect<Record<string, { readonly password: string }>>({
        urls,
        apiKey,
        app: 'shop',
        waitMs: 60_000,
      });
      expect(service.get('one').password).toMatch(/^password \d+ of shop/);
      await cluster.admin.do('PUT', `/v1/projects/${id}/secrets/password`, { value: 'the last one' });
      await eventually('the service has the new value', () => service.get('one').password === 'the last one');
      await service.close();
    });
  } finally {
    directory.remove();
  }
});
