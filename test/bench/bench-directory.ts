import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Creates a directory that is removed when the process exits. `BENCH_DIR` selects another disk. */
export function createBenchDirectory(): string {
  const directory = mkdtempSync(join(process.env.BENCH_DIR ?? tmpdir(), 'config-guardian-bench-'));
  process.once('exit', () => rmSync(directory, { recursive: true, force: true }));
  return directory;
}
