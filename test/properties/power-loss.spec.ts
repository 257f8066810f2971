import 'reflect-metadata';
import type { ConfigRevisionEntity } from '../../apps/server/src/content/configs/tables/config-revision.entity';
import { SimulatedDisk } from '@config-guardian/raft-node/testing';
import { cases } from '../support/runner/cases';
import { type AcknowledgedWrite, NodeIncarnation } from './node-incarnation';
import { historyOf, findViolations } from './invariants';
import { Pick } from './pick';

const seeds = cases(2);
const crashesPerRun = 5;

interface RunResult {
  readonly acknowledged: number;
  readonly violation: string | undefined;
}

/** Describes an acknowledged command that the restarted node has lost, or returns undefined. */
function findLoss(node: NodeIncarnation, acknowledged: readonly AcknowledgedWrite[]): string | undefined {
  const byCommand = new Map(node.applied.map((applied) => [applied.commandId, applied]));
  const revisions = new Map(
    historyOf<ConfigRevisionEntity>(node, 'config_revisions').map((row) => [`${row.key} ${row.version}`, row]),
  );
  const lost = acknowledged.find(({ index, commandId, key, version }) => {
    const revision = revisions.get(`${key} ${version}`);
    const exists = byCommand.get(commandId)?.index === index && revision?.modIndex === index;
    return !exists || revision.content !== JSON.stringify(commandId);
  });
  return lost ? `command ${lost.commandId} was acknowledged at ${lost.index} and is lost` : findViolations(node)[0];
}

/** Repeatedly crashes a node in the middle of writing. Only its simulated disk survives each crash. */
async function crashRun(seed: number, ignoreSyncs = false): Promise<RunResult> {
  const pick = new Pick(seed);
  const disk = new SimulatedDisk({ seed });
  const acknowledged: AcknowledgedWrite[] = [];
  const toResult = (violation?: string): RunResult => ({ acknowledged: acknowledged.length, violation });
  let node = await NodeIncarnation.begin(disk);
  await node.prepare();
  disk.ignoreSyncs = ignoreSyncs;
  for (let number = 1; number <= crashesPerRun; number += 1) {
    disk.dieAfter(pick.below(60));
    await node.writeUntilCrash(number);
    acknowledged.push(...node.acknowledged);
    if (pick.chance(0.8)) disk.losePower();
    else disk.kill();
    try {
      node = await NodeIncarnation.begin(disk);
    } catch (error) {
      return toResult(`the node does not start: ${String(error)}`);
    }
    const loss = findLoss(node, acknowledged);
    if (loss !== undefined) return toResult(loss);
  }
  return toResult();
}

async function crashRuns(count: number, ignoreSyncs: boolean): Promise<readonly RunResult[]> {
  const results: RunResult[] = [];
  for (let seed = 1; seed <= count; seed += 1) results.push(await crashRun(seed, ignoreSyncs));
  return results;
}

describe('a node that loses a random part of its unsynced data', () => {
  it('recovers every acknowledged command', async () => {
    const results = await crashRuns(seeds, false);
    expect(
      results.flatMap(({ violation }, at) => (violation === undefined ? [] : [`seed ${at + 1}: ${violation}`])),
    ).toEqual([]);
    const acknowledged = results.reduce((sum, crashRun) => sum + crashRun.acknowledged, 0);
    expect(acknowledged).toBeGreaterThan(seeds * crashesPerRun * 5);
  });

  it('loses commands if syncs are ignored, which the same check detects', async () => {
    const results = await crashRuns(20, true);
    const violations = results.flatMap(({ violation }) => violation ?? []);
    expect(violations).toHaveLength(20);
    expect(violations.filter((text) => text.includes('is lost')).length).toBeGreaterThan(0);
  });
});
