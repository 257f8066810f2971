import { Random } from '../random';
import { emptyNodeCounts, type NodeCounts } from './counts';
import { type CrashCounts, CrashPlan, emptyCrashCounts } from './steps';
import { VirtualTime } from './virtual-time';

/** The invariants that must hold across any crash. */
export const NODE_INVARIANTS = [
  'Acknowledged Is Durable',
  'Promised Is Durable',
  'Synced Is Recovered',
  'Database Never Ahead Of Log',
  'Database Matches Replay',
  'Changesets Are Atomic',
  'State Matches Replay',
  'Applied Never Changes',
  'Only Committed Is Applied',
  'Compacted Is Durable',
  'Flushed Is Visible',
  'No Unexpected Exit',
  'Boots Unattended',
  'Corruption Is Rejected',
  'Progress',
] as const;
export type NodeInvariant = (typeof NODE_INVARIANTS)[number];

export interface SimulationOptions {
  readonly seed: number;
  /** Milliseconds of simulated time before all faults are healed. */
  readonly milliseconds: number;
  readonly trace?: (line: string) => void;
}

/** The state shared by all parts of the single-node simulation: time, randomness, counters and the result. */
export class SimulationContext {
  readonly time = new VirtualTime();
  readonly random: Random;
  readonly counts: NodeCounts = emptyNodeCounts();
  readonly crashes: CrashCounts = emptyCrashCounts();
  readonly plan = new CrashPlan();
  /** The first violation. It is not thrown, because the code under test would treat it as a disk or database error. */
  violation: { readonly invariant: NodeInvariant; readonly detail: string } | undefined;
  private fingerprint = 0;

  constructor(readonly options: SimulationOptions) {
    this.random = new Random(options.seed);
  }

  reportViolation(invariant: NodeInvariant, detail: string): void {
    if (this.violation) return;
    this.violation = { invariant, detail };
    this.trace(`${invariant}: ${detail}`);
  }

  trace(message: string): void {
    this.options.trace?.(`${String(this.time.now).padStart(7)} ms  ${message}`);
  }

  /** Mixes a value into the fingerprint. Identical runs have the same fingerprint. */
  mark(value: number): void {
    this.fingerprint = (Math.imul(this.fingerprint ^ value, 0x9e3779b1) + this.time.now) | 0;
  }

  get hash(): string {
    return (this.fingerprint >>> 0).toString(16).padStart(8, '0');
  }
}
