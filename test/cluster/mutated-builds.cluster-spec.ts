import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import {
  changesetsItemByItem,
  unboundedStaleness,
  unconfirmedFastReads,
  unconfirmedReads,
  unconfirmedWorkers,
  writeMutatedBuild,
} from './builds/build-mutations';
import { checkSnapshotReads } from './checker/snapshot-reads';
import { createProject, Workload } from './clients/workload';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { seed } from './seed';

/** How long the old leader stays partitioned while a new one accepts writes. */
const partitionMs = 1_200;
const clients = 12;

/** Partitions the leader from the other nodes, and returns all violations that clients saw in the meantime. */
async function violationsDuringPartition(cluster: ClusterOfProcesses, round: number): Promise<readonly string[]> {
  const project = await createProject(cluster.admin, `cut ${round}`, ['alpha', 'beta']);
  const random = new Random(seed + round);
  const workload = new Workload(project, () => cluster.nodes, cluster.admin, random, clients);
  const leader = await cluster.leader();
  workload.start();
  await wait(500);
  cluster.links.partition([leader.id]);
  // On a busy machine the election takes longer.
  await eventually('there is a new leader', async () => ![undefined, leader].includes(await cluster.leaderNow()));
  await wait(partitionMs);
  cluster.links.healAll();
  await cluster.leader();
  const { failures } = await workload.stop();
  return failures;
}

describe('the checker, with a partitioned leader,', () => {
  let directory: string;
  beforeAll(() => void (directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'))));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it.each([
    ['serves reads without a confirmation round', unconfirmedReads, 'not linearizable'],
    ['skips the confirmation only on the fast path', unconfirmedFastReads, 'not linearizable'],
    ['skips the confirmation only in read workers', unconfirmedWorkers, 'not linearizable'],
    ['ignores maxStaleness', unboundedStaleness, 'older than'],
  ])('catches a build that %s', (_label, mutation, expected) => {
    const entry = writeMutatedBuild(directory, mutation);
    return withCluster({ size: 3, entryOf: () => entry, variables: mutation.variables ?? {} }, async (cluster) => {
      let matchingViolation: string | undefined;
      let rounds = 0;
      // Only the expected violation proves that the checker works. A mutated build also rejects some writes, which
      // proves nothing.
      while (matchingViolation === undefined && rounds < 40) {
        const violations = await violationsDuringPartition(cluster, (rounds += 1));
        matchingViolation = violations.find((failure) => failure.includes(expected));
      }
      console.log(`seed ${seed}, ${mutation.name}: caught in round ${rounds}\n${matchingViolation ?? 'nothing'}`);
      expect(matchingViolation).toBeDefined();
    });
  });

  it('catches a build that writes changeset items one at a time, even without a partition', () => {
    const entry = writeMutatedBuild(directory, changesetsItemByItem);
    return withCluster({ size: 3, entryOf: () => entry }, async (cluster) => {
      const project = await createProject(cluster.admin, 'item by item', [
        'alpha',
        'beta',
        'gamma',
        'delta',
        'epsilon',
      ]);
      // Other clients would recreate deleted configs so quickly that a changeset would rarely create two.
      const workload = new Workload(project, () => cluster.nodes, cluster.admin, new Random(seed), 3, {
        onlyChangesets: true,
      });
      const { recorder } = workload;
      workload.start();
      for (const operation of ['update', 'create', 'delete']) {
        const partialRead = await eventually(`a read sees part of a changeset's ${operation} items`, () => {
          const { wholeReads, changesets, deletions } = recorder;
          const filtered = changesets.map((changeset) => ({
            ...changeset,
            items: changeset.items.filter((item) => item.operation === operation),
          }));
          return checkSnapshotReads(wholeReads, filtered, deletions).find((violation) =>
            violation.startsWith('part of'),
          );
        });
        console.log(`seed ${seed}, ${recorder.changesets.length} changesets: ${partialRead}`);
      }
      await workload.stop();
    });
  });
});
