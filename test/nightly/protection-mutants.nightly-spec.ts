import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accessMutants } from '../properties/access-mutants';
import { exportMutants } from '../properties/export-mutants';
import { mutants } from '../properties/protection-mutants';

const root = join(__dirname, '..', '..');
const program = ['--no-warnings', 'test/properties/run-protection-mutants.cjs'];

interface MutantResult {
  /** The name of the mutant, or null for the unmodified code. */
  readonly name: string | null;
  readonly fault?: string;
}

describe('project protection', () => {
  it('cannot be bypassed, and random commands detect every mutant', async () => {
    const { stdout } = await promisify(execFile)(process.execPath, program, { cwd: root });
    const lines = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as MutantResult);
    expect(lines.filter(({ fault }) => fault === undefined).map(({ name }) => name)).toEqual([null, null, null]);
    expect(lines).toHaveLength(3 + mutants.length + accessMutants.length + exportMutants.length);
  }, 1_800_000);
});
