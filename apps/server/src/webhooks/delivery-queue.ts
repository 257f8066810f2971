import type { WebhookProgress } from './commands/record-webhook-progress.command';
import { retryDelayMs, disableAfterMs, isAccepted, isGone, isResponse, prunedResult } from './retries.rules';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import type { EventBatch } from './events/event-batch';
import { deliveryTypeOf, messageKeyOf, type WebhookEvent } from './webhook-message';
import type { WebhookSenderEntity } from './webhook-sender.entity';
import type { WebhookEntity } from './webhook.entity';
import type { AttemptResult } from './webhook-requests';
import { isPending, maxRetainedDeliveries, maxPendingDeliveries } from './webhook.rules';

type Delivery = WebhookProgress['deliveries'][number];

/** The dependencies that a queue gets from the sender. */
export interface DeliveryContext {
  /** False once another node is the leader, or the webhook has been disabled or deleted. */
  isActive(): boolean;
  /** Returns the variant of the event that the webhook subscribes to, if any. */
  eventFor(event: WebhookEvent): WebhookEvent | undefined;
  post(event: WebhookEvent): Promise<AttemptResult>;
  /** Reads the events of a delivery again, in the form in which they were sent. Returns undefined if they are gone. */
  findEvents(delivery: Pick<Delivery, 'index' | 'type'>): Promise<readonly WebhookEvent[] | undefined>;
  /** Called when the queue can take more events. */
  onNeedsEvents(): void;
  /** Milliseconds since the epoch. */
  now(): number;
  /** A random number between 0 and 1. */
  random(): number;
}

/**
 * How many log entries the recorded position may lag behind while there is nothing to send. A new leader rereads that
 * range.
 */
const maxUnrecordedEntries = 10_000;

/** A shorter pause is not worth recording, because a leader change takes about as long. */
const shortPauseMs = 2_000;

/**
 * Delivers one webhook's events on the leader. First attempts are made sequentially, in log order. Failed deliveries
 * wait separately for their retry. Only one batch of events is held in memory, however far behind the receiver is.
 * Nothing is sent during a pause that the receiver requested with Retry-After. Afterwards, deliveries that were
 * throttled or became due during the pause go first, which preserves the order.
 *
 * A delivery is all messages for one log entry, and is identified by that entry's index. It is pending while it waits
 * for a retry. Times are ISO 8601 strings in UTC, which are compared as strings.
 */
export class DeliveryQueue {
  #webhookModIndex: number;
  /** Every event up to this log index has been delivered or is waiting for a retry. */
  #position: number;
  #failingSince: string | null;
  #pausedUntil: string | null;
  #disableReason: 'gone' | 'failing' | undefined;
  /** The events that wait for their first attempt. */
  #queue: WebhookEvent[] = [];
  /** The index up to which the history has been read. */
  #cursor: number;
  /** Whether the log had entries beyond `#cursor` when the last batch was read. */
  #hasMore = false;
  readonly #pendingRetries = new Map<number, Delivery>();
  /** The messages of pending deliveries that a retry can skip. A new leader sends them again, with the same IDs. */
  readonly #acceptedMessages = new Map<number, Set<string>>();
  /** Retries and failed first attempts that are not yet recorded in the log. */
  readonly #unrecordedRetries = new Map<number, Delivery>();
  /** The most recent successful first attempts that are not yet recorded in the log. */
  #unrecordedSuccesses: Delivery[] = [];
  /** The progress that the log has. */
  #recorded: Pick<WebhookProgress, 'position' | 'failingSince' | 'pausedUntil'>;
  readonly #isSending = { firstAttempts: false, retries: false };

  constructor(
    private readonly webhook: Pick<WebhookEntity, 'id' | 'modIndex'>,
    {
      position,
      failingSince,
      pausedUntil = null,
    }: Pick<WebhookSenderEntity, 'position' | 'failingSince' | 'pausedUntil'>,
    deliveries: readonly WebhookDeliveryEntity[],
    private readonly context: DeliveryContext,
  ) {
    this.#webhookModIndex = webhook.modIndex;
    this.#recorded = { position, failingSince, pausedUntil };
    this.#position = this.#cursor = position;
    this.#failingSince = failingSince;
    this.#pausedUntil = pausedUntil;
    for (const delivery of deliveries) if (isPending(delivery)) this.schedule(delivery);
  }

  /** Why the webhook must be disabled, if it must. */
  get disableReason(): 'gone' | 'failing' | undefined {
    return this.#disableReason;
  }

  get isFailing(): boolean {
    return this.#failingSince !== null;
  }

  /** Whether the webhook has started or stopped failing since its progress was last recorded. */
  get hasNewStatus(): boolean {
    return this.isFailing !== (this.#recorded.failingSince !== null);
  }

  /** Whether there is an unrecorded pause that the next leader needs to know about. */
  get hasNewPause(): boolean {
    const { pausedUntil } = this.#recorded;
    return this.#pausedUntil !== pausedUntil && this.#pauseEndsAt - this.context.now() > shortPauseMs;
  }

  /** The index after which to read more events, or undefined if the queue has enough. */
  get nextReadIndex(): number | undefined {
    return this.#queue.length === 0 && this.#pendingRetries.size < maxPendingDeliveries ? this.#cursor : undefined;
  }

  receive({ events, upTo }: EventBatch, appliedIndex: number): void {
    this.#queue = [...events];
    this.#cursor = upTo;
    this.#hasMore = upTo < appliedIndex;
    this.sendDue();
  }

  /** Schedules a delivery that a user requested, or that was pending when this node became the leader. */
  schedule({ index, type, attempts, lastAttemptAt, lastResult, nextAttemptAt }: WebhookDeliveryEntity): void {
    this.#acceptedMessages.delete(index);
    this.#pendingRetries.set(index, { index, type, attempts, lastAttemptAt, lastResult, nextAttemptAt });
  }

  /** Resets the failure state if the webhook was updated, because the update may have fixed it. */
  resetIfUpdated(modIndex: number): void {
    if (modIndex === this.#webhookModIndex) return;
    this.#webhookModIndex = modIndex;
    this.#failingSince = null;
    this.#disableReason = undefined;
    this.#endPause();
  }

  /** Starts the deliveries that are due. */
  sendDue(): void {
    if (!this.#isSending.firstAttempts) void this.#sendFirstAttempts();
    if (!this.#isSending.retries) void this.#sendRetries();
  }

  /** Returns the progress to record in the log, or undefined if that can wait. */
  progress(): WebhookProgress | undefined {
    const deliveries = [...this.#unrecordedSuccesses, ...this.#unrecordedRetries.values()];
    const [position, failingSince, pausedUntil] = [this.#position, this.#failingSince, this.#pausedUntil];
    const isUnchanged = failingSince === this.#recorded.failingSince && pausedUntil === this.#recorded.pausedUntil;
    if (isUnchanged && deliveries.length === 0 && position - this.#recorded.position < maxUnrecordedEntries)
      return undefined;
    return { webhookId: this.webhook.id, position, failingSince, pausedUntil, deliveries };
  }

  /** Called after the progress has been recorded in the log. */
  markRecorded({ position, failingSince, pausedUntil, deliveries }: WebhookProgress): void {
    this.#recorded = { position, failingSince, pausedUntil };
    const recorded = new Set(deliveries);
    this.#unrecordedSuccesses = this.#unrecordedSuccesses.filter((delivery) => !recorded.has(delivery));
    for (const delivery of deliveries)
      if (this.#unrecordedRetries.get(delivery.index) === delivery) this.#unrecordedRetries.delete(delivery.index);
  }

  get #canSend(): boolean {
    return this.#disableReason === undefined && this.context.now() >= this.#pauseEndsAt && this.context.isActive();
  }

  get #pauseEndsAt(): number {
    return this.#pausedUntil === null ? -Infinity : Date.parse(this.#pausedUntil);
  }

  /** Whether any delivery that was held back by the pause is still unsent. */
  get #isCatchingUp(): boolean {
    const pauseEnd = this.#pausedUntil;
    return (
      pauseEnd !== null &&
      [...this.#pendingRetries.values()].some(({ nextAttemptAt }) => (nextAttemptAt ?? '') <= pauseEnd)
    );
  }

  /** Ends the pause early. Deliveries that it held back become due now and still go first. */
  #endPause(): void {
    const [pauseEnd, now] = [this.#pausedUntil, new Date(this.context.now()).toISOString()];
    if (pauseEnd === null || pauseEnd <= now) return;
    for (const [index, delivery] of this.#pendingRetries)
      if ((delivery.nextAttemptAt ?? '') <= pauseEnd)
        this.#pendingRetries.set(index, { ...delivery, nextAttemptAt: now });
    this.#pausedUntil = now;
  }

  get #mayStartDelivery(): boolean {
    return this.#pendingRetries.size < maxPendingDeliveries && !this.#isCatchingUp;
  }

  async #sendFirstAttempts(): Promise<void> {
    this.#isSending.firstAttempts = true;
    for (let [event] = this.#queue; event && this.#canSend && this.#mayStartDelivery; [event] = this.#queue) {
      const { index } = event;
      const entryEvents = this.#queue.filter((queued) => queued.index === index);
      const subscribed = entryEvents.flatMap((entryEvent) => this.context.eventFor(entryEvent) ?? []);
      if (subscribed.length > 0) {
        const type = deliveryTypeOf(subscribed);
        const delivery = this.#noteAttempt({ index, type, attempts: 0 }, await this.#postAll(index, subscribed));
        if (isPending(delivery)) this.#unrecordedRetries.set(index, delivery);
        else this.#unrecordedSuccesses = [...this.#unrecordedSuccesses, delivery].slice(-maxRetainedDeliveries);
      }
      this.#queue.splice(0, entryEvents.length);
      this.#position = index;
    }
    this.#isSending.firstAttempts = false;
    if (this.#queue.length > 0) return;
    this.#position = this.#cursor;
    if (this.#hasMore) this.context.onNeedsEvents();
  }

  async #sendRetries(): Promise<void> {
    this.#isSending.retries = true;
    for (let due = this.#nextDue(); due && this.#canSend; due = this.#nextDue()) {
      const events = await this.context.findEvents(due).catch(() => 'unavailable' as const);
      // The history cannot be read now. The next call of `sendDue` tries again.
      if (events === 'unavailable') break;
      const delivery = events ? this.#noteAttempt(due, await this.#postAll(due.index, events)) : this.#giveUp(due);
      this.#unrecordedRetries.set(due.index, delivery);
    }
    this.#isSending.retries = false;
  }

  /** Ends a delivery whose events are gone, which would otherwise block all later retries. */
  #giveUp(delivery: Delivery): Delivery {
    this.#pendingRetries.delete(delivery.index);
    this.#acceptedMessages.delete(delivery.index);
    return { ...delivery, lastResult: prunedResult, nextAttemptAt: null };
  }

  /** Sends the outstanding messages of a log entry. Returns the last failure, if there is one. */
  async #postAll(index: number, events: readonly WebhookEvent[]): Promise<AttemptResult> {
    const accepted = this.#acceptedMessages.get(index) ?? new Set();
    this.#acceptedMessages.delete(index);
    let success: AttemptResult | undefined;
    let failure: AttemptResult | undefined;
    for (const event of events) {
      if (accepted.has(messageKeyOf(event))) continue;
      const attempt = await this.context.post(event);
      if (isAccepted(attempt.result)) {
        success = attempt;
        accepted.add(messageKeyOf(event));
        continue;
      }
      failure = attempt;
      // A receiver that rejects one message may accept the next, unless it is unreachable, gone or asks for a pause.
      if (!isResponse(attempt.result) || isGone(attempt.result) || attempt.pauseMs !== undefined) break;
    }
    if (failure) this.#acceptedMessages.set(index, accepted);
    // Accepted messages are remembered only after a failure, so at least one message was sent.
    return (failure ?? success) as AttemptResult;
  }

  #nextDue(): Delivery | undefined {
    const now = new Date(this.context.now()).toISOString();
    let earliest: Delivery | undefined;
    for (const delivery of this.#pendingRetries.values())
      if ((delivery.nextAttemptAt ?? '') <= now && (!earliest || delivery.index < earliest.index)) earliest = delivery;
    return earliest;
  }

  /** Updates the failure state and retry schedule from the result of an attempt. */
  #noteAttempt(
    { index, type, attempts: previousAttempts }: Pick<Delivery, 'index' | 'type' | 'attempts'>,
    { result, pauseMs, durationMs }: AttemptResult,
  ): Delivery {
    const now = this.context.now();
    const [attempts, lastAttemptAt] = [previousAttempts + 1, new Date(now).toISOString()];
    const duration = durationMs === undefined ? {} : { lastDurationMs: durationMs };
    const attempt = { index, type, attempts, lastAttemptAt, lastResult: result, ...duration };
    if (isAccepted(result)) {
      this.#failingSince = null;
      this.#pendingRetries.delete(index);
      return { ...attempt, nextAttemptAt: null };
    }
    this.#failingSince ??= lastAttemptAt;
    if (isGone(result)) this.#disableReason = 'gone';
    else if (now - Date.parse(this.#failingSince) >= disableAfterMs) this.#disableReason = 'failing';
    if (pauseMs !== undefined) this.#pausedUntil = new Date(Math.max(this.#pauseEndsAt, now + pauseMs)).toISOString();
    const backoffAt = new Date(now + retryDelayMs(attempts, this.context.random())).toISOString();
    const delivery = { ...attempt, nextAttemptAt: pauseMs === undefined ? backoffAt : this.#pausedUntil };
    this.#pendingRetries.set(index, delivery);
    return delivery;
  }
}
