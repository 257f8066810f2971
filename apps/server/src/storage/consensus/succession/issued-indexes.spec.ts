import { startIndexOf } from '@config-guardian/raft-node';
import { aMachine, type MachineWithLog } from '../../../../../../test/support/storage/state-machine';
import { IssuedIndexes } from './issued-indexes';
import { succeedCluster } from './succeed-cluster.command';

/** Returns a state machine at this index. */
function machineAt(index: number): MachineWithLog {
  const log = aMachine();
  log.machine.restore({ ...log.machine.position, index }, '');
  return log;
}

/** Continues this state in a new cluster, as a restore does. */
function takeOver(log: MachineWithLog, former: string, clusterId: string): IssuedIndexes {
  const lastIndex = log.index;
  log.machine.restore({ ...log.machine.position, index: startIndexOf(clusterId, lastIndex) }, '');
  log.run(succeedCluster, { clusterId: former, succession: 'restored', lastIndex });
  return new IssuedIndexes(clusterId, () => log.machine);
}

const rejectedAmong = (issued: IssuedIndexes, indexes: readonly number[]): readonly number[] =>
  indexes.filter((index) => {
    try {
      issued.rejectForeignIndex(index);
      return false;
    } catch (error) {
      expect(error).toMatchObject({ code: 'index-not-reached' });
      return true;
    }
  });

describe('IssuedIndexes', () => {
  it('accepts every index up to the current one in a cluster created by release 0.1', () => {
    const issued = new IssuedIndexes('one', () => machineAt(40).machine);
    expect(issued.firstOwnIndex).toBe(1);
    expect(rejectedAmong(issued, [0, 1, 2, 40])).toEqual([]);
  });

  it("rejects indexes below the cluster's start index, except 0 and 1", () => {
    const start = startIndexOf('one');
    const issued = new IssuedIndexes('one', () => machineAt(start + 9).machine);
    expect(issued.firstOwnIndex).toBe(start + 1);
    expect(rejectedAmong(issued, [0, 1, 2, 40, start, start + 1, start + 9])).toEqual([2, 40, start]);
  });

  it("accepts a former cluster's indexes up to the point where its state was taken over", () => {
    const start = startIndexOf('one');
    const log = machineAt(start + 9);
    takeOver(log, 'one', 'two');
    const second = log.index;
    const issued = takeOver(log, 'two', 'three');
    expect(issued.firstOwnIndex).toBe(log.index);
    expect(rejectedAmong(issued, [40, start, start + 1, start + 9, start + 10])).toEqual([40, start, start + 10]);
    expect(rejectedAmong(issued, [second - 1, second, second + 1, log.index - 1, log.index])).toEqual([
      second - 1,
      second + 1,
      log.index - 1,
    ]);
  });

  it('accepts the indexes of a former release 0.1 cluster, whose log started at entry 1', () => {
    const issued = takeOver(machineAt(40), 'one', 'two');
    expect(rejectedAmong(issued, [2, 40, 41, 1_000_000_041])).toEqual([41, 1_000_000_041]);
  });
});
