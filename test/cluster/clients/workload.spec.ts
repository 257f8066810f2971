import { Random } from '../../sim/random';
import { eventually } from '../../support/eventually';
import { Administrator } from './administrator';
import { isUnknown } from '../checker/operation';
import type { Bug } from './fake-service';
import { FakeService } from './fake-service';
import type { WorkloadReport } from './workload';
import { Workload } from './workload';

const project = { projectId: 'p', apiKey: 'k', schemaId: 's', keys: ['a', 'b', 'c'] };

async function runWorkload(bug: Bug, isEnough: (workload: Workload) => boolean): Promise<WorkloadReport> {
  const random = new Random(1);
  const service = await FakeService.start(bug, random.fork());
  const targets = ['node-1', 'node-2'].map((id) => ({ id, url: service.url }));
  const workload = new Workload(project, () => targets, new Administrator(() => [service.url]), random.fork(), 6);
  workload.start();
  try {
    await eventually('the clients have done enough work', () => isEnough(workload));
    return await workload.stop();
  } finally {
    await workload.stop();
    service.close();
  }
}

const hasEnoughOperations = ({ counts, recorder }: Workload): boolean =>
  counts.writes > 80 && counts.reads > 80 && recorder.localReads.length > 80 && recorder.changesets.length > 10;

describe('Workload', () => {
  it('reports no failures for a correct service that drops responses and rejects requests', async () => {
    const report = await runWorkload(
      'none',
      (workload) => hasEnoughOperations(workload) && workload.recorder.operations.some(isUnknown),
    );
    expect(report.failures).toEqual([]);
    expect(report.ownWritesRead).toBeGreaterThan(0);
    expect(report.changesets).toBeGreaterThan(0);
    expect(report.wholeReads).toBeGreaterThan(0);
    expect(report.unknown).toBeGreaterThan(0);
    expect(report.refused).toBeGreaterThan(0);
  });

  it.each([
    ['stale-reads', /is not linearizable/],
    ['lost-writes', /is not linearizable/],
    ['doubled-writes', /is not linearizable/],
    ['local-reads-go-back', /back in time/],
    ['halved-changesets', /part of a changeset/],
  ] as const)('detects %s', async (bug, expected) => {
    // On a busy machine, a run may end before its clients hit the bug.
    await eventually(`the bug is detected: ${expected}`, async () => {
      const { failures } = await runWorkload(bug, hasEnoughOperations);
      return expected.test(failures.join('\n'));
    });
  });
});
