import { Backoff } from '@config-guardian/values';
import type { Clock } from '../../../../../libs/client/src/connect';
import type { TurnAsk, TurnCluster, TurnReply, TurnResult } from './turn-messages';

const [minRetryMs, maxRetryMs] = [500, 5_000];
/** A node may still grant an abandoned ask for this long. */
const askLifetimeMs = 30_000;
/** A node that responds early, as it does while it shuts down, must not cause a busy loop. */
const minAskIntervalMs = 1_000;

const doNothing = (): void => undefined;

/**
 * Sends the asks and results of one agent, and retries them. It sends one request at a time, and results first: a
 * result that arrived after a later ask would end the turn that this ask was granted.
 */
export class TurnOutbox {
  readonly #backoff: Backoff;
  #buildAsk: (() => TurnAsk) | undefined;
  #buildResult: (() => TurnResult) | undefined;
  /** Whether an ask has been sent since the last result, so that the agent may hold a turn. */
  #hasAsked = false;
  #isAskInFlight = false;
  #hasAbandonedAsk = false;
  /** Cancels the current request, or the delay before the next one. */
  #cancelStep = doNothing;
  #cancelRepeat = doNothing;
  #onDelivered = doNothing;

  constructor(
    private readonly cluster: TurnCluster,
    private readonly clock: Clock,
    random: () => number,
    private readonly onReply: (reply: TurnReply) => void,
  ) {
    this.#backoff = new Backoff(minRetryMs, maxRetryMs, random);
  }

  get hasAsked(): boolean {
    return this.#hasAsked;
  }

  /** Asks until a turn is granted, in place of any earlier ask. */
  ask(buildAsk: () => TurnAsk): void {
    this.#buildAsk = buildAsk;
    if (!this.#buildResult) this.#sendNext();
  }

  stopAsking(): void {
    this.#buildAsk = undefined;
    if (!this.#buildResult) this.#sendNext();
  }

  /** Delivers the result, in place of any earlier one. */
  report(buildResult: () => TurnResult): void {
    this.#cancelRepeat();
    this.#buildResult = buildResult;
    this.#hasAsked = false;
    this.#sendNext();
  }

  /** Stops asking, and gives back the turn if there may be one. */
  withdraw(buildSkipped: () => TurnResult): void {
    this.stopAsking();
    if (!this.#hasAsked) return;
    this.report(buildSkipped);
    if (this.#hasAbandonedAsk) this.#cancelRepeat = this.clock.after(askLifetimeMs, () => this.report(buildSkipped));
    this.#hasAbandonedAsk = false;
  }

  /** Calls back as soon as no result is left to deliver. */
  whenDelivered(onDelivered: () => void): void {
    if (this.#buildResult) this.#onDelivered = onDelivered;
    else onDelivered();
  }

  #sendNext(): void {
    this.#cancelStep();
    this.#cancelStep = doNothing;
    this.#hasAbandonedAsk ||= this.#isAskInFlight;
    this.#isAskInFlight = false;
    if (this.#buildResult) this.#sendResult(this.#buildResult);
    else if (this.#buildAsk) this.#sendAsk(this.#buildAsk);
  }

  #sendResult(buildResult: () => TurnResult): void {
    if (!this.cluster.acceptsTurns) return this.#finishResult();
    this.#cancelStep = this.cluster.report(buildResult(), (isDelivered) => {
      if (isDelivered) return this.#finishResult();
      this.#sendAfter(this.#backoff.next());
      if (this.#buildAsk) this.onReply({ status: 'error', reason: 'no node has accepted the previous result' });
    });
  }

  #finishResult(): void {
    this.#buildResult = undefined;
    this.#backoff.reset();
    this.#onDelivered();
    this.#sendNext();
  }

  #sendAsk(buildAsk: () => TurnAsk): void {
    const sentAt = this.clock.now();
    this.#cancelRepeat();
    this.#hasAsked = true;
    this.#isAskInFlight = true;
    this.#cancelStep = this.cluster.ask(buildAsk(), (reply) => {
      this.#isAskInFlight = false;
      if (reply.status === 'error') {
        this.#hasAbandonedAsk = true;
        this.#sendAfter(this.#backoff.next());
      } else {
        this.#backoff.reset();
        if (reply.status === 'granted') this.#buildAsk = undefined;
        else this.#sendAfter(Math.max(0, sentAt + minAskIntervalMs - this.clock.now()));
      }
      this.onReply(reply);
    });
  }

  #sendAfter(delayMs: number): void {
    this.#cancelStep = this.clock.after(delayMs, () => this.#sendNext());
  }
}
