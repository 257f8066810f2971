import type { WebhookProgress } from './commands/note-webhook-progress.command';
import { delayAfter, failingForMs, isAccepted, isGone } from './retries.rules';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import type { HistoryPart } from './project-news';
import type { WebhookEvent } from './webhook-message';
import type { WebhookSenderEntity } from './webhook-sender.entity';
import type { WebhookEntity } from './webhook.entity';
import type { AttemptAnswer } from './webhook-requests';
import { isWaiting, mostDelivered, mostWaiting } from './webhook.rules';

type Delivery = WebhookProgress['deliveries'][number];

/** The dependencies that a queue gets from the sender. */
export interface LaneContext {
  /** False once another node is the leader, or the webhook has been disabled or deleted. */
  isWanted(): boolean;
  /** Returns the variant of the event that the webhook subscribes to, if any. */
  eventFor(event: WebhookEvent): WebhookEvent | undefined;
  post(event: WebhookEvent): Promise<AttemptAnswer>;
  /** Reads an event again in the form in which it was delivered. */
  find(delivery: Pick<Delivery, 'index' | 'type'>): Promise<WebhookEvent | undefined>;
  /** Called when the queue can take more events. */
  onRoom(): void;
  /** Milliseconds since the epoch. */
  now(): number;
  /** A random number between 0 and 1. */
  chance(): number;
}

/** How far the recorded position may lag while there is nothing to send. A new leader rereads that range. */
const quietEntries = 10_000;

/** A shorter pause is not worth recording, because a leader change takes about as long. */
const shortPauseMs = 2_000;

/**
 * Delivers one webhook's events on the leader. First attempts are made sequentially, in log order. Failed deliveries
 * wait separately for their retry. Only one batch of events is held in memory, however far behind the receiver is.
 * Nothing is sent during a Retry-After pause. Afterwards, deliveries that were throttled or became due during the pause
 * go first, which preserves the order.
 */
export class WebhookLane {
  #changeIndex: number;
  #position: number;
  #failingSince: string | null;
  #pausedUntil: string | null;
  #verdict: 'gone' | 'failing' | undefined;
  #queue: WebhookEvent[] = [];
  /** The index up to which the history has been read. */
  #cursor: number;
  #hasMore = false;
  readonly #waiting = new Map<number, Delivery>();
  /** Attempts not yet recorded in the log. Only the most recent first-attempt successes are kept. */
  readonly #repeated = new Map<number, Delivery>();
  #delivered: Delivery[] = [];
  #noted: Pick<WebhookProgress, 'position' | 'failingSince' | 'pausedUntil'>;
  readonly #busy = { first: false, again: false };

  constructor(
    private readonly webhook: Pick<WebhookEntity, 'id' | 'modIndex'>,
    {
      position,
      failingSince,
      pausedUntil = null,
    }: Pick<WebhookSenderEntity, 'position' | 'failingSince' | 'pausedUntil'>,
    deliveries: readonly WebhookDeliveryEntity[],
    private readonly context: LaneContext,
  ) {
    this.#changeIndex = webhook.modIndex;
    this.#noted = { position, failingSince, pausedUntil };
    this.#position = this.#cursor = position;
    this.#failingSince = failingSince;
    this.#pausedUntil = pausedUntil;
    for (const delivery of deliveries) if (isWaiting(delivery)) this.ask(delivery);
  }

  /** Why the webhook must be disabled, if it must. */
  get verdict(): 'gone' | 'failing' | undefined {
    return this.#verdict;
  }

  get isFailing(): boolean {
    return this.#failingSince !== null;
  }

  /** Whether there is an unrecorded pause that the next leader needs to know about. */
  get hasNewPause(): boolean {
    const { pausedUntil } = this.#noted;
    return this.#pausedUntil !== pausedUntil && this.#pauseEndsAt - this.context.now() > shortPauseMs;
  }

  /** The index after which to read more events, or undefined if the queue has enough. */
  get wantsAfter(): number | undefined {
    return this.#queue.length === 0 && this.#waiting.size < mostWaiting ? this.#cursor : undefined;
  }

  receive({ events, upTo }: HistoryPart, newest: number): void {
    this.#queue = [...events];
    this.#cursor = upTo;
    this.#hasMore = upTo < newest;
    this.work();
  }

  /** Schedules a delivery that a user requested, or that was pending when this node became the leader. */
  ask({ index, type, attempts, lastAttemptAt, lastResult, nextAttemptAt }: WebhookDeliveryEntity): void {
    this.#waiting.set(index, { index, type, attempts, lastAttemptAt, lastResult, nextAttemptAt });
  }

  /** Resets the failure state if the webhook was updated, because the update may have fixed it. */
  follow(changeIndex: number): void {
    if (changeIndex === this.#changeIndex) return;
    this.#changeIndex = changeIndex;
    this.#failingSince = null;
    this.#verdict = undefined;
    this.#endPause();
  }

  /** Starts the deliveries that are due. */
  work(): void {
    if (!this.#busy.first) void this.#sendNext();
    if (!this.#busy.again) void this.#sendAgain();
  }

  /** Returns the progress to record in the log, or undefined if that can wait. */
  progress(): WebhookProgress | undefined {
    const deliveries = [...this.#delivered, ...this.#repeated.values()];
    const [position, failingSince, pausedUntil] = [this.#position, this.#failingSince, this.#pausedUntil];
    const isSame = failingSince === this.#noted.failingSince && pausedUntil === this.#noted.pausedUntil;
    if (isSame && deliveries.length === 0 && position - this.#noted.position < quietEntries) return undefined;
    return { webhookId: this.webhook.id, position, failingSince, pausedUntil, deliveries };
  }

  /** Called after the progress has been recorded in the log. */
  note({ position, failingSince, pausedUntil, deliveries }: WebhookProgress): void {
    this.#noted = { position, failingSince, pausedUntil };
    const known = new Set(deliveries);
    this.#delivered = this.#delivered.filter((delivery) => !known.has(delivery));
    for (const delivery of deliveries)
      if (this.#repeated.get(delivery.index) === delivery) this.#repeated.delete(delivery.index);
  }

  get #isOn(): boolean {
    return this.#verdict === undefined && this.context.now() >= this.#pauseEndsAt && this.context.isWanted();
  }

  get #pauseEndsAt(): number {
    return this.#pausedUntil === null ? -Infinity : Date.parse(this.#pausedUntil);
  }

  /** Whether any delivery that was held back by the pause is still unsent. */
  get #isCatchingUp(): boolean {
    const end = this.#pausedUntil;
    return end !== null && [...this.#waiting.values()].some(({ nextAttemptAt }) => (nextAttemptAt ?? '') <= end);
  }

  /** Ends the pause early. Deliveries that it held back become due now and still go first. */
  #endPause(): void {
    const [end, now] = [this.#pausedUntil, new Date(this.context.now()).toISOString()];
    if (end === null || end <= now) return;
    for (const [index, delivery] of this.#waiting)
      if ((delivery.nextAttemptAt ?? '') <= end) this.#waiting.set(index, { ...delivery, nextAttemptAt: now });
    this.#pausedUntil = now;
  }

  get #hasRoom(): boolean {
    return this.#waiting.size < mostWaiting && !this.#isCatchingUp;
  }

  async #sendNext(): Promise<void> {
    this.#busy.first = true;
    for (let [event] = this.#queue; event && this.#isOn && this.#hasRoom; [event] = this.#queue) {
      const told = this.context.eventFor(event);
      if (told) {
        const { index, type } = told;
        const delivery = this.#recordAttempt({ index, type, attempts: 0 }, await this.context.post(told));
        if (isWaiting(delivery)) this.#repeated.set(index, delivery);
        else this.#delivered = [...this.#delivered, delivery].slice(-mostDelivered);
      }
      this.#queue.shift();
      this.#position = event.index;
    }
    this.#busy.first = false;
    if (this.#queue.length > 0) return;
    this.#position = this.#cursor;
    if (this.#hasMore) this.context.onRoom();
  }

  async #sendAgain(): Promise<void> {
    this.#busy.again = true;
    for (let due = this.#due(); due && this.#isOn; due = this.#due()) {
      const event = await this.context.find(due).catch(() => undefined);
      // The database is unavailable. The next round retries.
      if (!event) break;
      this.#repeated.set(due.index, this.#recordAttempt(due, await this.context.post(event)));
    }
    this.#busy.again = false;
  }

  #due(): Delivery | undefined {
    const now = new Date(this.context.now()).toISOString();
    let first: Delivery | undefined;
    for (const delivery of this.#waiting.values())
      if ((delivery.nextAttemptAt ?? '') <= now && (!first || delivery.index < first.index)) first = delivery;
    return first;
  }

  /** Updates the failure state and retry schedule from the result of an attempt. */
  #recordAttempt(
    { index, type, attempts: before }: Pick<Delivery, 'index' | 'type' | 'attempts'>,
    { result, pauseMs, durationMs }: AttemptAnswer,
  ): Delivery {
    const now = this.context.now();
    const [attempts, lastAttemptAt] = [before + 1, new Date(now).toISOString()];
    const took = durationMs === undefined ? {} : { lastDurationMs: durationMs };
    const about = { index, type, attempts, lastAttemptAt, lastResult: result, ...took };
    if (isAccepted(result)) {
      this.#failingSince = null;
      this.#waiting.delete(index);
      return { ...about, nextAttemptAt: null };
    }
    this.#failingSince ??= lastAttemptAt;
    if (isGone(result)) this.#verdict = 'gone';
    else if (now - Date.parse(this.#failingSince) >= failingForMs) this.#verdict = 'failing';
    if (pauseMs !== undefined) this.#pausedUntil = new Date(Math.max(this.#pauseEndsAt, now + pauseMs)).toISOString();
    const ownChoice = new Date(now + delayAfter(attempts, this.context.chance())).toISOString();
    const delivery = { ...about, nextAttemptAt: pauseMs === undefined ? ownChoice : this.#pausedUntil };
    this.#waiting.set(index, delivery);
    return delivery;
  }
}
