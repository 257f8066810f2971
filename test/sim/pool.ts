import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Mutant } from './mutants';
import type { SimulationOptions } from './node/simulation-context';
import type { NodeOutcome } from './node/simulation';
import type { Outcome } from './simulation';
import type { WorldOptions } from './world';

/**
 * The modules that export `simulate`, with its options and result: the cluster simulation and the single-node
 * simulation.
 */
interface Programs {
  readonly './simulation.ts': { readonly options: Omit<WorldOptions, 'trace'>; readonly outcome: Outcome };
  readonly './node/simulation.ts': {
    readonly options: Omit<SimulationOptions, 'trace'>;
    readonly outcome: NodeOutcome;
  };
}

/** A worker thread that runs seeds one after another. It has its own module cache, so a mutant does not leak out. */
export class SimulationThread {
  private worker: Worker | undefined;

  run<Program extends keyof Programs>(
    program: Program,
    options: Programs[Program]['options'],
    mutant: Mutant | null = null,
  ): Promise<Programs[Program]['outcome']> {
    const worker = (this.worker ??= new Worker(join(__dirname, 'worker.cjs')));
    return new Promise((resolve, reject) => {
      const onMessage = (outcome: Programs[Program]['outcome']): void => {
        worker.off('error', onError);
        resolve(outcome);
      };
      const onError = (error: unknown): void => {
        // An error terminates the thread. The next run starts a new one.
        this.worker = undefined;
        reject(error instanceof Error ? error : new Error(String(error)));
      };
      worker.once('message', onMessage);
      worker.once('error', onError);
      worker.postMessage({ program, mutant, options });
    });
  }

  async end(): Promise<void> {
    await this.worker?.terminate();
  }
}

/** Runs `work` for every item, on up to `threads` threads. */
export async function inParallel<T>(
  items: Iterable<T>,
  threads: number,
  work: (item: T, thread: SimulationThread) => Promise<void>,
): Promise<void> {
  const queue = items[Symbol.iterator]();
  const runThread = async (): Promise<void> => {
    const thread = new SimulationThread();
    for (let next = queue.next(); next.done !== true; next = queue.next()) await work(next.value, thread);
    await thread.end();
  };
  await Promise.all(Array.from({ length: threads }, runThread));
}
