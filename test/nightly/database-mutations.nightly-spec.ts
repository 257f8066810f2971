import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

const root = join(__dirname, '..', '..');
const program = ['--no-warnings', 'test/properties/shared-database/run-database-mutants.cjs'];

interface MutationResult {
  readonly name: string;
  /** Whether this run has a mutation. The unmodified code runs too. */
  readonly isPlanted: boolean;
  /** The guarantee that the run violated, if any. */
  readonly broken: string | null;
}

describe('the guarantees of the shared-database log', () => {
  it('hold across failovers, and each mutation violates one', async () => {
    const { stdout } = await promisify(execFile)(process.execPath, program, { cwd: root });
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as MutationResult);
    expect(lines).toHaveLength(10);
    expect(lines.filter(({ isPlanted, broken }) => isPlanted !== (broken !== null))).toEqual([]);
  }, 3_600_000);
});
