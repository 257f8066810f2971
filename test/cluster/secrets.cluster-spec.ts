import { eventually } from '../support/common/eventually';
import { Nemesis } from './nemesis/nemesis';
import { schedule, formatScheduledFault } from './nemesis/schedule';
import { withCluster } from './processes/cluster-of-processes';
import { countWorkerReads } from './processes/worker-reads';
import { readModes } from './secrets/secret-reader';
import { SecretWorkload } from './secrets/secret-workload';
import { seed } from './seed';

const key = (kid: string): string => `${kid}:${kid.repeat(32)}`;
const lengthMs = Number(process.env['CLUSTER_SECONDS'] ?? 20) * 1_000;
const faults = ['kill', 'kill-leader', 'cut', 'pause', 'transfer', 'restart-all'] as const;

it(`services see configs and secrets from a consistent snapshot while nodes fail (seed ${seed})`, () =>
  withCluster({ size: 3, variables: { SECRETS_KEYS: key('a'), READ_WORKERS: '2' } }, async (cluster) => {
    const shop = await SecretWorkload.open(cluster.admin);
    const readers = shop.readers(readModes, () => cluster.nodes.map(({ url }) => url));
    const scheduled = schedule(seed, { nodes: 3, lengthMs, faults });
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
    console.log(`seed ${seed}: ${seen.length} responses and events, ${failures.length} failures`);
    if (failures.length > 0)
      throw new Error(
        `CLUSTER_SEED=${seed}\n${scheduled.map(formatScheduledFault).join('\n')}\n${failures.slice(0, 10).join('\n')}`,
      );
  }));
