import type { Clock } from '../clock';
import type { LeaderView } from './leader-view';

/** Gradual clock corrections stay below this. A larger jump means a manual change or a faulty clock. */
const JUMP_MS = 2_000;

/** Detects jumps of the wall clock relative to the monotonic clock. */
export class ClockWatch {
  private offset: number;

  constructor(private readonly clock: Clock) {
    this.offset = clock.wall() - clock.monotonic();
  }

  /** Returns how many milliseconds the wall clock has jumped since the last call, or 0 if it is running normally. */
  measureJump(): number {
    const offset = this.clock.wall() - this.clock.monotonic();
    const jump = offset - this.offset;
    this.offset = offset;
    return Math.abs(jump) > JUMP_MS ? jump : 0;
  }
}

export interface ClockGuardParts {
  readonly clock: Clock;
  readonly view: LeaderView;
  /** How long a leader tries to transfer leadership before it carries on with its own clock. */
  readonly patienceMs: number;
  /** Whether there are other voters that could take over. */
  readonly hasOthers: () => boolean;
  readonly handOver: () => void;
  readonly warn: (message: string) => void;
}

/**
 * Protects entry timestamps from clock jumps. If a leader's wall clock jumps, it transfers leadership to a node whose
 * clock did not, and timestamps no entries in the meantime. A single node can only log a warning.
 */
export class ClockGuard {
  private readonly watch: ClockWatch;
  private doubtedUntil: number | undefined;

  constructor(private readonly parts: ClockGuardParts) {
    this.watch = new ClockWatch(parts.clock);
  }

  mayStamp(): boolean {
    this.check();
    return this.doubtedUntil === undefined;
  }

  tick(): void {
    this.check();
    if (this.doubtedUntil === undefined) return;
    const { clock, view, handOver, warn } = this.parts;
    if (!view.leads) this.doubtedUntil = undefined;
    else if (clock.monotonic() < this.doubtedUntil) handOver();
    else {
      this.doubtedUntil = undefined;
      warn('No other node took over after the wall clock jumped, so this leader is continuing with the new time.');
    }
  }

  private check(): void {
    const jump = this.watch.measureJump();
    if (jump === 0) return;
    const { clock, view, hasOthers, patienceMs, handOver, warn } = this.parts;
    const handsOver = view.leads && hasOthers();
    warn(`The wall clock jumped by ${Math.round(jump)} ms.${handsOver ? ' Transferring leadership.' : ''}`);
    if (!handsOver) return;
    this.doubtedUntil = clock.monotonic() + patienceMs;
    handOver();
  }
}
