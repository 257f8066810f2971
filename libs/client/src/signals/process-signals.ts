import type { Clock } from '../common/clock';
import { subscribeSafely } from './channels';
import { IncomingRequests } from './incoming-requests';
import { OutgoingCalls } from './outgoing-calls';
import type { SignalSource, SignalTotals } from './signal-source';
import { Tally } from './tally';

const tickMs = 200;
/** A gap of this length between two ticks counts as a stall. */
const stallMs = 1_000;

/** Measures this process: the requests that it serves and sends, and the time for which its event loop is blocked. */
export class ProcessSignals implements SignalSource {
  /** A real process has one clock, and so one entry. A test with its own clock gets its own. */
  static readonly #shared = new WeakMap<Clock, ProcessSignals>();

  readonly #requests: IncomingRequests;
  readonly #calls: OutgoingCalls;
  /** Elapsed seconds, which are bad while the event loop is blocked. */
  readonly #stalls = new Tally();
  /** Each function unsubscribes from one channel. */
  readonly #subscriptions: readonly (() => void)[];
  /** When `#measureStall` last ran, in monotonic milliseconds. */
  #measuredAt: number;
  #clientCount = 0;
  #cancelTick: () => void = () => undefined;

  private constructor(
    private readonly clock: Clock,
    probePaths: readonly string[],
  ) {
    this.#requests = new IncomingRequests(clock, probePaths);
    this.#calls = new OutgoingCalls(clock);
    this.#measuredAt = clock.now();
    // Node publishes its HTTP events on the channels of `node:diagnostics_channel`.
    const subscribers = Object.entries({ ...this.#requests.subscribers, ...this.#calls.subscribers });
    this.#subscriptions = subscribers.map(([channel, subscriber]) => subscribeSafely(channel, subscriber));
    this.#tick();
  }

  /** All clients of a process share one instance. Each must call `release`. */
  static acquire(clock: Clock, probePaths: readonly string[] = []): ProcessSignals {
    const signals = this.#shared.get(clock) ?? new ProcessSignals(clock, probePaths);
    this.#shared.set(clock, signals);
    signals.#clientCount++;
    return signals;
  }

  release(): void {
    this.#clientCount--;
    if (this.#clientCount > 0) return;
    ProcessSignals.#shared.delete(this.clock);
    this.#cancelTick();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  read(): SignalTotals {
    this.#measureStall();
    return { ...this.#requests.read(), stalls: this.#stalls.read(), calls: this.#calls.read() };
  }

  countUnanswered(): number {
    return this.#requests.countUnanswered();
  }

  /** This runs on every tick, so a long gap since the last call means that the event loop was blocked for that time. */
  #measureStall(): void {
    const elapsedMs = this.clock.now() - this.#measuredAt;
    this.#measuredAt += elapsedMs;
    const wasBlocked = elapsedMs >= stallMs;
    this.#stalls.add(wasBlocked, elapsedMs / 1_000);
  }

  #tick(): void {
    this.#measureStall();
    // A request whose handler hangs may never end, so it is counted once it has been open for too long.
    this.#requests.endOverdue();
    this.#cancelTick = this.clock.after(tickMs, () => this.#tick());
  }
}
