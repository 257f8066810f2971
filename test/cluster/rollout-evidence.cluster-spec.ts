import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import type { RolloutDto } from '../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { eventually } from '../support/common/eventually';
import { withReplicas } from './database-engine/with-replicas';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { StagedProject } from './rollouts/staged-project';

const sdk = join(__dirname, '../../dist/libs/client/src/index.js');
const stages = [25, 50, 100].map((percent) => ({ percent, seconds: 10 }));
/** Covers the interval at which the leader copies its totals. */
const settleMs = 7_000;

/** Sends requests to real services, and counts the responses by the value that each service used. */
class Customers {
  readonly seen = { with: { all: 0, bad: 0 }, without: { all: 0, bad: 0 } };

  constructor(private readonly ports: readonly number[]) {}

  /** One request in 50 fails, which the rule tolerates. */
  async visit(): Promise<void> {
    for (const port of this.ports)
      for (let n = 0; n < 50; n++) {
        const response = await fetch(`http://127.0.0.1:${port}/${n === 25 ? 500 : 200}`);
        const side = this.seen[(await response.text()) === 'candidate' ? 'with' : 'without'];
        side.all += 1;
        side.bad += Number(!response.ok);
      }
  }
}

async function countAcrossFailures(staged: StagedProject, customers: Customers): Promise<void> {
  const { cluster } = staged;
  await wait(settleMs);
  const rollout = await staged.start('service', stages);
  const read = (): Promise<RolloutDto> => rollout.get('?series=true');
  const visitAndCompare = async (): Promise<void> => {
    await wait(settleMs);
    await customers.visit();
    await eventually(`the evidence equals ${JSON.stringify(customers.seen)}`, async (seen) => {
      const row = (await read()).evidence.find(({ signal }) => signal === 'responses');
      return JSON.stringify(seen({ with: row?.with, without: row?.without })) === JSON.stringify(customers.seen);
    });
  };
  await rollout.control('pause');
  await visitAndCompare();
  await rollout.control('resume');
  await rollout.until('is in its second stage', ({ stage }) => stage === 2);
  await rollout.control('pause');
  await visitAndCompare();

  await (await cluster.leader()).kill();
  await customers.visit();
  await visitAndCompare();
  expect(customers.seen).toEqual({ with: { all: 350, bad: 7 }, without: { all: 450, bad: 9 } });

  await rollout.control('halt');
  await wait(settleMs);
  await customers.visit();
  await eventually(
    'the evidence is stored',
    async () => (await cluster.running[0]!.query('TABLE rollout_evidence')).length > 0,
  );
  await cluster.waitForConvergence(cluster.running);
  const { evidence, recovery } = await read();
  expect(recovery?.state).toBe('recovered');
  await Promise.all(cluster.running.map((node) => node.kill()));
  await cluster.heal();
  expect(await read()).toMatchObject({ evidence, recovery });
}

async function run(cluster: ClusterOfProcesses): Promise<void> {
  const staged = await StagedProject.create(cluster);
  await staged.createConfig('service');
  const workers = ['a', 'b', 'c', 'd'].map((instance) => {
    const options = { urls: cluster.nodes.map(({ url }) => url), apiKey: staged.project.apiKey, app: 'web', instance };
    return new Worker(join(__dirname, 'rollouts/counting-service.cjs'), { workerData: { sdk, options } });
  });
  try {
    const ports = await Promise.all(workers.map(async (worker) => Number((await once(worker, 'message'))[0])));
    await countAcrossFailures(staged, new Customers(ports));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}

describe('the evidence equals what the customers saw, across a stage, a new leader and a restart', () => {
  it('with Raft', () => withCluster({ size: 3 }, run));
  it('with a shared PostgreSQL', () => withReplicas(run));
});
