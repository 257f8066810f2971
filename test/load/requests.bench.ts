import { execFileSync } from 'node:child_process';
import type { Mutant } from '../sim/mutants';
import { printTable } from './load-run';
import type * as Loads from './requests-load';

/**
 * Measures the cost of change requests: the memory per open change request, and the overhead that the protection check
 * adds to updates in an unprotected project. `npm run bench -- requests`
 */
/** Change requests per project. */
const requestsPerProject = 500;
const projects = 10;
const processes = 7;
const rounds = 15;
const updatesPerRound = 5_000;

/** A build without the project protection check. */
const withoutProtectionCheck: Mutant = {
  name: 'no protection check',
  file: 'apps/server/src/configs/config.rules.ts',
  find: 'enforceProtection(state, write, context);',
  replace: '',
};

type Load = (program: string, mutant: Mutant | null) => typeof Loads;

function heapBytes(): number {
  if (!globalThis.gc) throw new Error('needs --expose-gc');
  for (let n = 0; n < 3; n++) globalThis.gc();
  return process.memoryUsage().heapUsed;
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;

interface Measurement {
  readonly updateMs: number;
  readonly requestBytes: number;
}

/** Runs in a separate process, so that V8's optimizations for one build do not skew the other. */
function measure(load: Load, build: Mutant | null): Measurement {
  const node = new (load(require.resolve('./requests-load'), build).RequestsLoad)();
  node.update(10 * updatesPerRound);
  const updateMs = median(Array.from({ length: rounds }, () => node.update(updatesPerRound)));
  // Warm up first, so that newly compiled code is not counted as change request memory.
  node.open('first', requestsPerProject);
  const before = heapBytes();
  for (let n = 0; n < projects; n++) node.open(`project-${n}`, requestsPerProject);
  return { updateMs, requestBytes: (heapBytes() - before) / requestsPerProject / projects };
}

/** `part` names the build that this child process measures. Omit it to run the whole benchmark. */
export function run(load: Load, program: string, part?: string): void {
  if (part !== undefined) {
    process.stdout.write(JSON.stringify(measure(load, part === 'unchecked' ? withoutProtectionCheck : null)));
    return;
  }
  const start = (build: string): Measurement =>
    JSON.parse(
      execFileSync(process.execPath, [...process.execArgv, program, build], { encoding: 'utf8' }),
    ) as Measurement;
  // Alternate the order, to even out background load.
  const pairs = Array.from({ length: processes }, (_, n) => {
    const first = start(n % 2 === 0 ? 'checked' : 'unchecked');
    const second = start(n % 2 === 0 ? 'unchecked' : 'checked');
    return n % 2 === 0 ? { checked: first, unchecked: second } : { checked: second, unchecked: first };
  });
  const updateMs = median(pairs.map(({ checked }) => checked.updateMs));
  const bytes = median(pairs.map(({ checked }) => checked.requestBytes));
  const ratio = median(pairs.map(({ checked, unchecked }) => unchecked.updateMs / checked.updateMs));
  printTable(
    ['requests', ''],
    [
      [`${requestsPerProject} open change requests, kB`, ((bytes * requestsPerProject) / 1_024).toFixed(0)],
      ['each, bytes', bytes.toFixed(0)],
      ['updates applied per second, unprotected project', ((updatesPerRound / updateMs) * 1_000).toFixed(0)],
      ['relative to a build without the protection check', ratio.toFixed(2)],
    ],
  );
}
