import { WriteAheadLog } from '../../libs/raft-node/src/wal/write-ahead-log';
import { Violation } from './checker/violation';
import { Clients } from './clients';
import { Cluster } from './cluster';
import type { Counts } from './faults';
import { checkLiveness } from './liveness';
import { Nemesis } from './nemesis';
import { Operator } from './operator';
import type { WorldOptions } from './world';

export interface Outcome {
  readonly seed: number;
  readonly events: number;
  readonly milliseconds: number;
  readonly counts: Counts;
  readonly exceptions: number;
  readonly hash: string;
  /** How long the cluster took to commit and apply on every voter after the faults stopped. */
  readonly recovery: number;
  readonly failure: { readonly invariant: string; readonly detail: string } | null;
}

const INSPECT_EVERY = 5000;
export const MIN_ELECTIONS = 5;

/** Simulates one cluster. The result depends only on the options. */
export function simulate(options: WorldOptions): Outcome {
  const cluster = new Cluster(options);
  const { world } = cluster;
  let recoveryMs = 0;
  let failure: Outcome['failure'] = null;
  try {
    const clients = new Clients(cluster, world.random.between(8, 30));
    const operator = new Operator(cluster, world.random.between(150, 600));
    const nemesis = new Nemesis(cluster, world.random.between(60, 220));
    while (world.events < options.steps || needsMoreElections(cluster)) {
      world.step();
      if (world.events % INSPECT_EVERY === 0) inspect(cluster);
    }
    operator.stop();
    clients.stop();
    nemesis.stop();
    recoveryMs = checkLiveness(cluster, clients);
    inspect(cluster);
  } catch (error) {
    if (error instanceof Violation) failure = { invariant: error.invariant, detail: error.detail };
    else
      failure = {
        invariant: 'exception',
        detail: error instanceof Error ? (error.stack ?? error.message) : String(error),
      };
  }
  const { checker, counts, events, exceptions, hash, now } = world;
  counts.elections = checker.elections;
  counts.commits = checker.committed.lastIndex;
  counts.reads = checker.reads.checked;
  return { seed: options.seed, events, milliseconds: now, counts, exceptions, hash, recovery: recoveryMs, failure };
}

/** A seed with too few elections runs longer, up to four times its normal length. */
function needsMoreElections({ world }: Cluster): boolean {
  return world.checker.elections < MIN_ELECTIONS && world.events < 4 * world.options.steps;
}

/** Runs the real recovery code on every disk, as if all machines crashed now and lost their unsynced data. */
function inspect(cluster: Cluster): void {
  for (const machine of cluster.machines) {
    if (machine.damaged || machine.member === null) continue;
    const log = WriteAheadLog.open(machine.disk.asIfCrashed(), '/log', { segmentBytes: 8192, frameBytes: 4096 });
    cluster.world.checker.checkRecoverable(machine.view, log);
    cluster.world.counts.inspections++;
  }
}
