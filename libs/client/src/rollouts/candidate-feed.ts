import type { Clock } from '../common/clock';
import type { Settings } from '../options/options';
import { parseOffers } from './rollout-offer';
import type { Trials } from './trials';

/** Without news for this long, the instance could have missed a halt. Polling starts later, so it never has candidates. */
const maxAgeMs = 60_000;

/** Passes the candidates of the current stream on to the trials, and withdraws them when no stream confirms them. */
export class CandidateFeed {
  /** Resolves once the first stream has stated its candidates, or has turned out not to. */
  readonly firstStatement: Promise<void>;
  #resolveFirstStatement: () => void = () => undefined;
  #hasStreamStated = false;
  #currentAt = -Infinity;
  #cancelExpiry: () => void = () => undefined;

  constructor(
    private readonly trials: Trials,
    private readonly name: Pick<Settings, 'app' | 'instance'>,
    private readonly clock: Clock,
  ) {
    this.firstStatement = new Promise((resolve) => (this.#resolveFirstStatement = resolve));
  }

  onCandidates(data: string): void {
    const offers = parseOffers(data, this.name);
    this.#hasStreamStated = true;
    this.trials.offer(offers);
    this.#markCurrent(0);
  }

  onHeartbeat(ageMs: number): void {
    // A node that offers candidates states them before its first heartbeat.
    if (!this.#hasStreamStated) this.trials.offer({ index: 0, offers: [] });
    this.#markCurrent(ageMs);
  }

  onStreamEnded(): void {
    this.#hasStreamStated = false;
    this.#resolveFirstStatement();
  }

  /** Returns to the values, because a closed client cannot learn of a halt. */
  close(): void {
    this.#cancelExpiry();
    this.trials.offer({ index: 0, offers: [] });
  }

  #markCurrent(ageMs: number): void {
    this.#resolveFirstStatement();
    this.#currentAt = Math.max(this.#currentAt, this.clock.now() - ageMs);
    this.#cancelExpiry();
    if (this.trials.all.length === 0) return;
    this.#cancelExpiry = this.clock.after(this.#currentAt + maxAgeMs - this.clock.now(), () =>
      this.trials.dropAll(`No node has confirmed it for ${maxAgeMs / 1_000} s.`),
    );
  }
}
