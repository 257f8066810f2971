import { execFileSync } from 'node:child_process';

it('a minor garbage collection frees a finished transaction', () => {
  // A separate process with these flags makes the result independent of other tests and of the machine's load.
  const v8Flags = ['--expose-gc', '--predictable', '--no-incremental-marking'];
  const probe = ['--no-warnings', '-r', './test/sim/register.cjs', 'test/support/storage/transaction-memory-probe.ts'];
  const retainedBytes: unknown = JSON.parse(
    execFileSync(process.execPath, [...v8Flags, ...probe], { encoding: 'utf8' }),
  );
  // Up to about 100 bytes survive. A transaction that is retained takes more than 1,000.
  expect(retainedBytes).toBeLessThan(500);
});
