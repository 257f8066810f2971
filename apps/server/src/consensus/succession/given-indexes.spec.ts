import { startIndexOf } from '@config-guardian/raft-node';
import { aMachine } from '../../../../../test/support/state-machine';
import type { MachineWithLog } from '../../../../../test/support/state-machine';
import { GivenIndexes } from './given-indexes';
import { succeedCluster } from './succeed-cluster.command';

/** Returns a state machine at this index. */
function machineAt(index: number): MachineWithLog {
  const log = aMachine();
  log.machine.restore({ ...log.machine.position, index }, '');
  return log;
}

/** Continues this state in a new cluster, as a restore does. */
function succeeded(log: MachineWithLog, former: string, clusterId: string): GivenIndexes {
  const lastIndex = log.index;
  log.machine.restore({ ...log.machine.position, index: startIndexOf(clusterId, lastIndex) }, '');
  log.run(succeedCluster, { clusterId: former, succession: 'restored', lastIndex });
  return new GivenIndexes(clusterId, () => log.machine);
}

const refused = (given: GivenIndexes, indexes: readonly number[]): readonly number[] =>
  indexes.filter((index) => {
    try {
      given.refuseForeign(index);
      return false;
    } catch (error) {
      expect(error).toMatchObject({ code: 'index-not-reached' });
      return true;
    }
  });

describe('IssuedIndexes', () => {
  it('accepts every index up to the current one in a cluster created by release 0.1', () => {
    const given = new GivenIndexes('one', () => machineAt(40).machine);
    expect(given.ownFrom).toBe(1);
    expect(refused(given, [0, 1, 2, 40])).toEqual([]);
  });

  it("rejects indexes below the cluster's start index, except 0 and 1", () => {
    const start = startIndexOf('one');
    const given = new GivenIndexes('one', () => machineAt(start + 9).machine);
    expect(given.ownFrom).toBe(start + 1);
    expect(refused(given, [0, 1, 2, 40, start, start + 1, start + 9])).toEqual([2, 40, start]);
  });

  it("accepts a former cluster's indexes up to the point where its state was taken over", () => {
    const start = startIndexOf('one');
    const log = machineAt(start + 9);
    succeeded(log, 'one', 'two');
    const second = log.index;
    const given = succeeded(log, 'two', 'three');
    expect(given.ownFrom).toBe(log.index);
    expect(refused(given, [40, start, start + 1, start + 9, start + 10])).toEqual([40, start, start + 10]);
    expect(refused(given, [second - 1, second, second + 1, log.index - 1, log.index])).toEqual([
      second - 1,
      second + 1,
      log.index - 1,
    ]);
  });

  it('accepts the indexes of a former release 0.1 cluster, whose log started at entry 1', () => {
    const given = succeeded(machineAt(40), 'one', 'two');
    expect(refused(given, [2, 40, 41, 1_000_000_041])).toEqual([41, 1_000_000_041]);
  });
});
