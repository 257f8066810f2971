import type { Configuration, RaftOptions } from '@config-guardian/raft';
import { Random } from './random';
import { Checker } from './checker/checker';
import { EventQueue } from './event-queue';
import { type Counts, emptyCounts, type Fault, FAULTS } from './faults';

export interface WorldOptions {
  readonly seed: number;
  /** The initial number of voters. There are also two spare nodes. */
  readonly nodes: 3 | 5;
  /** The number of events before all faults are healed. */
  readonly steps: number;
  readonly faults?: readonly Fault[];
  /**
   * A mutant can make a member throw anything. With this option the member crashes and restarts, and the invariants
   * have to catch the bug.
   */
  readonly survivesExceptions?: boolean;
  readonly trace?: (line: string) => void;
}

/** All members of a cluster share these options. They vary by seed. */
export type CoreOptions = Omit<RaftOptions, 'id' | 'storage' | 'random' | 'applied'>;

/** The length of one Raft tick, in milliseconds of simulated time. */
export const TICK_MS = 10;

/** The state shared by all parts of a simulation: time, randomness, counters and the invariant checker. */
export class World {
  now = 0;
  events = 0;
  exceptions = 0;
  readonly counts: Counts = emptyCounts();
  readonly random: Random;
  readonly queue = new EventQueue();
  readonly checker: Checker;
  readonly core: CoreOptions;
  private readonly enabled: ReadonlySet<Fault>;
  private fingerprint = 0;

  constructor(
    readonly options: WorldOptions,
    readonly initialConfiguration: Configuration,
  ) {
    this.random = new Random(options.seed);
    this.checker = new Checker(initialConfiguration);
    this.enabled = new Set(options.faults ?? FAULTS);
    this.core = randomOptions(this.random.fork());
  }

  get tracing(): boolean {
    return this.options.trace !== undefined;
  }

  isEnabled(fault: Fault): boolean {
    return this.enabled.has(fault);
  }

  later(delay: number, run: () => void): void {
    this.queue.add(this.now + delay, run);
  }

  /** Runs the next event. Returns false if there is none. */
  step(): boolean {
    const event = this.queue.removeFirst();
    if (event === undefined) return false;
    this.now = event.at;
    this.events++;
    event.run();
    return true;
  }

  trace(source: string, message: string): void {
    this.options.trace?.(`${String(this.now).padStart(7)} ms  ${source.padEnd(6)} ${message}`);
  }

  /** Mixes a value into the fingerprint. Identical runs have the same fingerprint. */
  mark(value: number): void {
    this.fingerprint = (Math.imul(this.fingerprint ^ value, 0x9e3779b1) + this.now) | 0;
  }

  get hash(): string {
    return (this.fingerprint >>> 0).toString(16).padStart(8, '0');
  }
}

/** Limits small enough that each one is reached. */
function randomOptions(random: Random): CoreOptions {
  const maxSizePerMsg = random.between(200, 4000);
  return {
    electionTicks: 10,
    heartbeatTicks: random.between(1, 3),
    candidacyTicks: random.pick([5, 10]),
    preVote: random.happens(0.75),
    checkQuorum: random.happens(0.75),
    maxSizePerMsg,
    maxApplyingSize: random.between(500, 8000),
    maxUncommittedSize: random.between(4000, 40_000),
    maxInflightMsgs: random.between(1, 16),
    maxInflightBytes: maxSizePerMsg * random.between(1, 8),
  };
}
