import type { Clock } from '../clock';
import type { LeaderView } from './leader-view';

/** Gradual clock corrections stay below this. A larger jump means a manual change or a faulty clock. */
const JUMP_THRESHOLD_MS = 2_000;

/** Detects jumps of the wall clock relative to the monotonic clock. */
export class ClockJumpDetector {
  private offsetMs: number;

  constructor(private readonly clock: Clock) {
    this.offsetMs = clock.wall() - clock.monotonic();
  }

  /** Returns how many milliseconds the wall clock has jumped since the last call, or 0 if it is running normally. */
  measureJump(): number {
    const offsetMs = this.clock.wall() - this.clock.monotonic();
    const jumpMs = offsetMs - this.offsetMs;
    this.offsetMs = offsetMs;
    return Math.abs(jumpMs) > JUMP_THRESHOLD_MS ? jumpMs : 0;
  }
}

export interface ClockGuardOptions {
  readonly clock: Clock;
  readonly view: LeaderView;
  /** How long a leader tries to transfer leadership before it carries on with its own clock. */
  readonly transferTimeoutMs: number;
  /** Whether there are other voters that could take over. */
  readonly hasOtherVoters: () => boolean;
  readonly transferLeadership: () => void;
  readonly warn: (message: string) => void;
}

/**
 * Protects entry timestamps from clock jumps. If a leader's wall clock jumps, it transfers leadership to a node whose
 * clock did not, and timestamps no entries in the meantime. A single node can only log a warning.
 */
export class ClockGuard {
  private readonly jumpDetector: ClockJumpDetector;
  private distrustedUntil: number | undefined;

  constructor(private readonly options: ClockGuardOptions) {
    this.jumpDetector = new ClockJumpDetector(options.clock);
  }

  /** Returns false while this leader is trying to transfer leadership because its clock jumped. */
  canTimestampEntries(): boolean {
    this.check();
    return this.distrustedUntil === undefined;
  }

  tick(): void {
    this.check();
    if (this.distrustedUntil === undefined) return;
    const { clock, view, transferLeadership, warn } = this.options;
    if (!view.leads) this.distrustedUntil = undefined;
    else if (clock.monotonic() < this.distrustedUntil) transferLeadership();
    else {
      this.distrustedUntil = undefined;
      warn('No other node took over after the wall clock jumped, so this leader is continuing with the new time.');
    }
  }

  private check(): void {
    const jumpMs = this.jumpDetector.measureJump();
    if (jumpMs === 0) return;
    const { clock, view, hasOtherVoters, transferTimeoutMs, transferLeadership, warn } = this.options;
    const shouldTransfer = view.leads && hasOtherVoters();
    warn(`The wall clock jumped by ${Math.round(jumpMs)} ms.${shouldTransfer ? ' Transferring leadership.' : ''}`);
    if (!shouldTransfer) return;
    this.distrustedUntil = clock.monotonic() + transferTimeoutMs;
    transferLeadership();
  }
}
