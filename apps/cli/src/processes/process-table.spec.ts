import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { itUnless } from '../../../../test/support/runner/skip-reasons';
import { listProcesses, listWithPs } from './process-table';

describe.each([
  ['listProcesses', listProcesses],
  ['listWithPs', listWithPs],
])('%s', (_, list) => {
  itUnless(
    existsSync('/bin/ps') ? undefined : 'there is no /bin/ps',
    'reports the parent, group and start time of a process',
    () => {
      const child = spawn('sleep', ['300'], { detached: true });
      try {
        const [self, childEntry] = [process.pid, child.pid].map((pid) => list()?.find((entry) => entry.pid === pid));
        expect(childEntry).toMatchObject({ parent: process.pid, group: child.pid, session: child.pid });
        expect(childEntry?.name).toMatch(/sleep$/);
        expect(self?.startedAt).toBeGreaterThan(0);
        expect(childEntry?.startedAt).toBeGreaterThanOrEqual(self?.startedAt ?? NaN);
      } finally {
        child.kill();
      }
    },
  );
});
