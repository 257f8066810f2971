import type { Clock } from '../common/clock';
import type { Settings } from '../options/options';
import { parseOffers } from './rollout-offer';
import type { Trials } from './trials';

/** Without a confirmation for this long, the instance could have missed a halt. */
const maxUnconfirmedMs = 60_000;

/**
 * Forwards each `candidates` event of the watch stream to `Trials` (trials.ts), which applies the candidates: the new
 * values that rollouts are trying. The event has an offer for each rollout that includes this instance. Each event and
 * heartbeat confirms those offers. Without a confirmation for a minute, the candidates are dropped.
 */
export class CandidateFeed {
  /**
   * Resolves at the first `candidates` event or heartbeat, or when the first stream ends. Connecting waits for it, so
   * that a service that reads its configs only at startup gets the candidates too.
   */
  readonly firstResponse: Promise<void>;
  #resolveFirstResponse: () => void = () => undefined;
  /** On the monotonic clock, `clock.now`. */
  #confirmedAt = -Infinity;
  #cancelDropTimer: () => void = () => undefined;

  constructor(
    private readonly trials: Trials,
    private readonly name: Pick<Settings, 'app' | 'instance'>,
    private readonly clock: Clock,
  ) {
    this.firstResponse = new Promise((resolve) => (this.#resolveFirstResponse = resolve));
  }

  onCandidates(data: string): void {
    this.trials.setOffers(parseOffers(data, this.name));
    this.#confirm(0);
  }

  /** A heartbeat says that the node's state was current `ageMs` ago. */
  onHeartbeat(ageMs: number): void {
    this.#confirm(ageMs);
  }

  onStreamEnded(): void {
    this.#resolveFirstResponse();
  }

  /** Returns to the published values, because a closed client cannot learn of a halt. */
  close(): void {
    this.#cancelDropTimer();
    this.trials.withdrawAll();
  }

  /** Records that the candidates were current `ageMs` ago, and restarts the timer that drops them. */
  #confirm(ageMs: number): void {
    this.#resolveFirstResponse();
    this.#confirmedAt = Math.max(this.#confirmedAt, this.clock.now() - ageMs);
    this.#cancelDropTimer();
    if (this.trials.all.length === 0) return;
    const dropAt = this.#confirmedAt + maxUnconfirmedMs;
    const reason = `No node has confirmed it for ${maxUnconfirmedMs / 1_000} s.`;
    this.#cancelDropTimer = this.clock.after(dropAt - this.clock.now(), () => this.trials.dropAll(reason));
  }
}
