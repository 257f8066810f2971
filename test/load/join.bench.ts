/** Measures how much a joining node slows the leader's writes. `npm run bench -- join` */
import { constants } from 'node:os';
import { joinUnderLoad } from '../cluster/clients/join-under-load';
import { withCluster } from '../cluster/processes/cluster-of-processes';
import { releaseTestServer, useTestServer as startTestServer } from '../support/postgres-server';
import { printTable, quantilesOf } from './load-run';

const maxSlowdown = 2;
/** Four nodes, their databases and the clients share the CPUs. A process may have to wait this long to be scheduled. */
const schedulingSlackMs = 20;

async function main(): Promise<void> {
  await startTestServer();
  await withCluster({ size: 3 }, async (cluster) => {
    // In production the joining node has its own machine. Here, it gets only the CPU time that the others do not need.
    const result = await joinUnderLoad(cluster, constants.priority.PRIORITY_LOW);
    if (result.problems.length > 0) throw new Error(result.problems.join('\n'));
    const [before, during] = [quantilesOf(result.before), quantilesOf(result.during)];
    printTable(
      ['Write latency (ms)', 'Before', `During the join (${(result.joinedMs / 1_000).toFixed(0)} s)`, 'Ratio'],
      [0.5, 0.99].map((q) => [
        `p${100 * q}`,
        ...[before(q), during(q), during(q) / before(q)].map((n) => n.toFixed(1)),
      ]),
    );
    if (during(0.99) <= maxSlowdown * before(0.99) + schedulingSlackMs) return;
    process.stderr.write(`The join raised p99 by more than a factor of ${maxSlowdown}.\n`);
    process.exitCode = 1;
  }).finally(releaseTestServer);
}

void main();
