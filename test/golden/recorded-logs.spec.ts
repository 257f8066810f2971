import { previousRelease } from '../cluster/builds/released-build';
import { readRecordedLogs, releasesWithLogs } from './replay/log-files';
import { findDifference } from './replay/replay-log';

describe('the logs that releases have recorded', () => {
  it('include those of the newest release', () => {
    expect(releasesWithLogs).toContain(previousRelease);
  });

  it.each(releasesWithLogs)('replay to the state, history and outcomes that %s stored', (release) => {
    const logs = readRecordedLogs(release);
    expect(logs.length).toBeGreaterThan(100);
    for (const log of logs) {
      const difference = findDifference(log);
      if (difference === undefined) continue;
      throw new Error(
        `This build stores other results than ${release} did, so a node that replays such a log would diverge. ` +
          `Restore the old behavior, and add a new version of the command instead. The step and its new results:\n${difference}`,
      );
    }
  });
});
