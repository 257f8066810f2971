import { uptime } from 'node:os';

/** Clocks synchronized by NTP differ by much less than this. */
const toleranceMs = 2_000;
const warnIntervalMs = 600_000;
/**
 * The rate at which log time advances while it is ahead of the system clock. A one-minute lead is gone after ten
 * minutes.
 */
const slewRate = 0.9;
/** A forward clock jump larger than this is accepted only after it has persisted for a minute. */
const maxJumpMs = 3_600_000;
const jumpConfirmationMs = 60_000;

/**
 * How long this machine has been suspended. Linux counts that time in its uptime but not in the monotonic clock. On
 * other platforms the monotonic clock keeps running.
 */
const suspendedMs = (): number => (process.platform === 'linux' ? uptime() * 1_000 - performance.now() : 0);

/**
 * Derives log time from this machine's clock. The leader timestamps entries with its own clock, and log time never
 * goes backward. If one leader's clock is ahead, the whole cluster follows it, and keys and sessions expire early. Log
 * time then runs slightly slower until the clocks catch up. If log time stood still instead, a key with five seconds
 * left would stay valid until then.
 *
 * Correcting a clock cannot undo an expiry, such as the end of the one-day restore window. A large forward jump is
 * therefore ignored until it has persisted for a minute, unless the node starts with that clock.
 */
export class LogClock {
  #latestEntry = { at: 0, seenAtMs: 0 };
  #warnedAt = -Infinity;
  /** The accepted offset between the wall clock and the monotonic clock. */
  #acceptedOffsetMs = Date.now() - performance.now();
  #suspendedMs = suspendedMs();
  /** The monotonic time at which a jump that has not been accepted yet was first seen. */
  #jumpedAt: number | undefined;

  constructor(private readonly warn: (aheadMs: number) => void) {}

  /** Advances log time to `at`, the timestamp of an applied entry in milliseconds since the epoch. */
  follow(at: number): void {
    if (at >= this.#slewedTime) this.#latestEntry = { at, seenAtMs: performance.now() };
    const { aheadMs } = this;
    if (aheadMs <= toleranceMs || performance.now() - this.#warnedAt < warnIntervalMs) return;
    this.#warnedAt = performance.now();
    this.warn(aheadMs);
  }

  /** The timestamp for a new entry, in milliseconds since the epoch. */
  get now(): number {
    return Math.max(this.#acceptedTime, Math.floor(this.#slewedTime));
  }

  /** How far log time is ahead of this machine's clock, or 0 if it is not ahead. */
  get aheadMs(): number {
    return Math.max(0, this.now - Date.now());
  }

  get #acceptedTime(): number {
    const [wallTime, monotonic] = [Date.now(), performance.now()];
    const offsetMs = wallTime - monotonic;
    const jumpMs = offsetMs - this.#acceptedOffsetMs;
    if (jumpMs > maxJumpMs && !this.#hasSleptFor(jumpMs - maxJumpMs)) {
      this.#jumpedAt ??= monotonic;
      if (monotonic - this.#jumpedAt < jumpConfirmationMs) return Math.round(this.#acceptedOffsetMs + monotonic);
    }
    this.#jumpedAt = undefined;
    this.#acceptedOffsetMs = offsetMs;
    return wallTime;
  }

  /** Reading the uptime is comparatively slow, so this is called only after a jump. */
  #hasSleptFor(ms: number): boolean {
    const suspended = suspendedMs();
    const hasSlept = suspended - this.#suspendedMs > ms;
    if (hasSlept) this.#suspendedMs = suspended;
    return hasSlept;
  }

  get #slewedTime(): number {
    const { at, seenAtMs } = this.#latestEntry;
    return at + (performance.now() - seenAtMs) * slewRate;
  }
}
