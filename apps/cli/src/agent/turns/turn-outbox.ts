// Sends an agent's requests about turns, and retries them. A turn is the cluster's permission to restart the service.
//
// - An ask requests a turn. A node holds it open for a while, and it is repeated until the turn is granted.
// - A result reports that the restart was healthy or has failed. A `skipped` result gives the turn back unused.
// - An ask is abandoned if it was canceled or failed before its response. A node may still grant it.
//
// Only one request is in flight at a time, and results go first: a result that arrived after a later ask would end the
// turn that this ask was granted. `TurnTaker` decides what to send. Everything runs on the agent's event loop.
import { Backoff } from '@config-guardian/values';
import type { Clock } from '../../../../../libs/client/src/connect';
import type { TurnAsk, TurnCluster, TurnReply, TurnResult } from './turn-messages';

const [minRetryMs, maxRetryMs] = [500, 5_000];
/** A node holds an ask for up to 25 s, and may grant an abandoned one until then. The rest is a margin. */
const askLifetimeMs = 30_000;
/** A node that responds early, as it does while it shuts down, must not cause a busy loop. */
const minAskIntervalMs = 1_000;

const doNothing = (): void => undefined;

export class TurnOutbox {
  readonly #backoff: Backoff;
  // The ask and the result that wait to be sent. Each retry builds them again, so that they are current.
  #buildAsk: (() => TurnAsk) | undefined;
  #buildResult: (() => TurnResult) | undefined;
  /** Whether an ask has been sent since the last result, so that the agent may hold a turn. */
  #hasAsked = false;
  #isAskInFlight = false;
  /** Whether an ask has been abandoned since `withdraw` last gave back a turn. */
  #hasAbandonedAsk = false;
  /** Cancels the current request, or the delay before the next one. */
  #cancelCurrent = doNothing;
  /** Cancels the second `skipped` result, which gives back a turn that an abandoned ask may get. */
  #cancelSecondSkip = doNothing;
  #onDelivered = doNothing;

  constructor(
    private readonly cluster: TurnCluster,
    private readonly clock: Clock,
    random: () => number,
    /** Receives the reply to each ask, including errors and replies that grant no turn yet. */
    private readonly onReply: (reply: TurnReply) => void,
  ) {
    this.#backoff = new Backoff(minRetryMs, maxRetryMs, random);
  }

  get hasAsked(): boolean {
    return this.#hasAsked;
  }

  /** Asks until a turn is granted. Replaces any earlier ask. */
  ask(buildAsk: () => TurnAsk): void {
    this.#buildAsk = buildAsk;
    if (!this.#buildResult) this.#sendNext();
  }

  stopAsking(): void {
    this.#buildAsk = undefined;
    if (!this.#buildResult) this.#sendNext();
  }

  /** Delivers the result. Replaces any earlier one that is still undelivered. */
  report(buildResult: () => TurnResult): void {
    this.#cancelSecondSkip();
    this.#buildResult = buildResult;
    this.#hasAsked = false;
    this.#sendNext();
  }

  /** Stops asking, and gives back the turn if there may be one. */
  withdraw(buildSkipped: () => TurnResult): void {
    this.stopAsking();
    if (!this.#hasAsked) return;
    this.report(buildSkipped);
    // A node may grant the abandoned ask after this result, so the result is repeated once that ask has expired.
    if (this.#hasAbandonedAsk)
      this.#cancelSecondSkip = this.clock.after(askLifetimeMs, () => this.report(buildSkipped));
    this.#hasAbandonedAsk = false;
  }

  /** Calls back as soon as no result is left to deliver. */
  whenDelivered(onDelivered: () => void): void {
    if (this.#buildResult) this.#onDelivered = onDelivered;
    else onDelivered();
  }

  /** Cancels the current request, and sends the waiting result, or else the waiting ask. */
  #sendNext(): void {
    this.#cancelCurrent();
    this.#cancelCurrent = doNothing;
    if (this.#isAskInFlight) this.#hasAbandonedAsk = true;
    this.#isAskInFlight = false;
    if (this.#buildResult) this.#sendResult(this.#buildResult);
    else if (this.#buildAsk) this.#sendAsk(this.#buildAsk);
  }

  #sendResult(buildResult: () => TurnResult): void {
    this.#cancelCurrent = this.cluster.report(buildResult(), (isDelivered) => {
      if (isDelivered) return this.#finishResult();
      this.#sendAfter(this.#backoff.next());
      // The ask is stuck behind this result, so it gets an error reply, which lets `TurnTaker` react to the outage.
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
    const nextAskAt = this.clock.now() + minAskIntervalMs;
    // A repeated `skipped` result would give back the turn that this ask gets.
    this.#cancelSecondSkip();
    this.#hasAsked = true;
    this.#isAskInFlight = true;
    this.#cancelCurrent = this.cluster.ask(buildAsk(), (reply) => {
      this.#isAskInFlight = false;
      if (reply.status === 'error') {
        this.#hasAbandonedAsk = true;
        this.#sendAfter(this.#backoff.next());
      } else {
        this.#backoff.reset();
        if (reply.status === 'granted') this.#buildAsk = undefined;
        else this.#sendAfter(Math.max(0, nextAskAt - this.clock.now()));
      }
      this.onReply(reply);
    });
  }

  #sendAfter(delayMs: number): void {
    this.#cancelCurrent = this.clock.after(delayMs, () => this.#sendNext());
  }
}
