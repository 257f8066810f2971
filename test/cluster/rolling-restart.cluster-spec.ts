import { RetryingReader } from './clients/retrying-reader';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { withCluster } from './processes/cluster-of-processes';

const rounds = 2;

describe('a rolling restart of three nodes under load', () => {
  it('causes no errors for clients that retry, and each node stops in time', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const project = await createProject(cluster.admin, 'rolling', ['one', 'two', 'three', 'four']);
      const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
      const writers = await startWriters(cluster.admin, project, urls);
      const readers = writers.flatMap((writer) =>
        (['linearizable', 'own index'] as const).map((kind) => new RetryingReader(kind, project, writer, urls)),
      );
      for (const reader of readers) reader.start();
      let slowestStop = 0;
      for (const node of Array.from({ length: rounds }, () => cluster.nodes).flat()) {
        await Promise.all([...writers, ...readers].map((client) => client.next()));
        const startedAt = performance.now();
        await node.stop();
        slowestStop = Math.max(slowestStop, performance.now() - startedAt);
        // A node that does not stop in time exits with 1.
        expect(node.exitCode).toBe(0);
        await node.start();
        await cluster.leader();
      }
      await Promise.all(readers.map((reader) => reader.stop()));
      expect(readers.flatMap(({ failures }) => failures)).toEqual([]);
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
      const [acknowledged, attempts] = [sum(writers, 'acknowledged'), sum(writers, 'attempts')];
      const slowest = Math.max(...writers.map(({ slowestMs }) => slowestMs));
      console.log(
        `${rounds * 3} restarts: ${acknowledged} writes, 0 failed, ${attempts - acknowledged} retried, slowest ` +
          `write ${Math.round(slowest)} ms, slowest stop ${Math.round(slowestStop)} ms`,
      );
      const slowestRead = Math.max(...readers.map(({ slowestMs }) => slowestMs));
      console.log(`${sum(readers, 'answered')} reads, 0 failed, 0 stale, slowest read ${Math.round(slowestRead)} ms`);
    }));
});

function sum<Key extends string>(values: readonly Readonly<Record<Key, number>>[], key: Key): number {
  return values.reduce((total, value) => total + value[key], 0);
}
