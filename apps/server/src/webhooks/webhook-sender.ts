import { isChatFormat } from '@config-guardian/values';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusService } from '../storage/consensus/consensus.service';
import { DomainEvents } from '../storage/consensus/domain-events';
import { type LeaderTask, LeaderTasks } from '../storage/consensus/leader-tasks';
import { disableWebhook } from './commands/disable-webhook.command';
import { recordWebhookProgress } from './commands/record-webhook-progress.command';
import { isAccepted, isResponse } from './retries.rules';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import { WebhookBodies } from './webhook-bodies';
import { WebhookHistory } from './webhook-history';
import { type DeliveryContext, DeliveryQueue } from './delivery-queue';
import { eventFor, signHeaders, subjectIdOf, type WebhookEvent } from './webhook-message';
import { WebhookMessageIds } from './webhook-message-ids';
import { type AttemptResult, WebhookRequests } from './webhook-requests';
import { scopeOf } from './webhook-scope.rules';
import { WebhookUrls } from './webhook-urls';
import { deliveryRequested, webhookRestored } from './webhook.events';
import { deliveriesOf, pauseOf } from './webhook.rules';
import { webhookDeliveries, webhookSenders, webhooks } from './webhooks.table';

const recordIntervalMs = 10_000;
/** Users see a webhook's recorded status. The interval limits the log entries of a receiver that fails intermittently. */
const statusIntervalMs = 2_000;
/** Webhooks per progress command. Each may add a hundred or more deliveries, and a command is limited to 5 MiB. */
const maxWebhooksPerCommand = 50;

/** Metric labels for a 2xx response, any other response, and no response. */
export const attemptOutcomes = ['accepted', 'refused', 'unanswered'] as const;
type AttemptOutcome = (typeof attemptOutcomes)[number];

function outcomeOf(result: AttemptResult['result']): AttemptOutcome {
  if (isAccepted(result)) return 'accepted';
  return isResponse(result) ? 'refused' : 'unanswered';
}

/**
 * Delivers webhooks on the leader. It reads events from PostgreSQL, not from `DomainEvents`. Progress is recorded in
 * the log up to ten seconds later, so after a leader change some messages are sent again with the same IDs.
 */
@Injectable()
export class WebhookSender implements LeaderTask, OnModuleInit {
  readonly name = 'send webhooks';
  readonly attempts: Record<AttemptOutcome, number> = { accepted: 0, refused: 0, unanswered: 0 };
  #queues = new Map<string, DeliveryQueue>();
  #term = 0;
  #isReading = false;
  #recordedAt = -Infinity;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly events: DomainEvents,
    private readonly history: WebhookHistory,
    private readonly requests: WebhookRequests,
    private readonly ids: WebhookMessageIds,
    private readonly bodies: WebhookBodies,
    private readonly urls: WebhookUrls,
    private readonly logger: PinoLogger,
  ) {}

  /** The number of webhooks whose last attempt failed. Always 0 unless this node is the leader. */
  get failingCount(): number {
    return this.#isLeaderIn(this.#term) ? [...this.#queues.values()].filter(({ isFailing }) => isFailing).length : 0;
  }

  onModuleInit(): void {
    this.tasks.register(this);
    this.events.on(deliveryRequested, ({ payload: { webhookId, index } }) => {
      const delivery = this.consensus.state.of(webhookDeliveries).get(webhookId, String(index));
      if (delivery) this.#queues.get(webhookId)?.schedule(delivery);
    });
    // The old queue may still hold events from before the deletion.
    this.events.on(webhookRestored, ({ payload: { webhookId } }) => void this.#queues.delete(webhookId));
  }

  async perform(): Promise<void> {
    const { term } = this.consensus.status();
    // Queues from an earlier term of this node are stale.
    if (term !== this.#term) this.#queues = new Map();
    this.#term = term;
    this.#closeQueues();
    this.#openQueues();
    for (const queue of this.#queues.values()) queue.sendDue();
    void this.#refill();
    await this.#recordProgress();
    await this.#disableFailedWebhooks();
  }

  /** A disabled webhook's queue is kept until its progress has been recorded. */
  #closeQueues(): void {
    const { state } = this.consensus;
    for (const [webhookId, queue] of this.#queues) {
      const webhook = state.of(webhooks).get(webhookId);
      if (webhook) queue.resetIfUpdated(webhook.modIndex);
      if (!webhook || (webhook.disabledReason !== null && !queue.progress())) this.#queues.delete(webhookId);
    }
  }

  #openQueues(): void {
    const { state } = this.consensus;
    for (const sender of state.of(webhookSenders).all()) {
      const { webhookId } = sender;
      const webhook = state.of(webhooks).get(webhookId);
      if (webhook?.disabledReason !== null || this.#queues.has(webhookId)) continue;
      const queue: DeliveryQueue = new DeliveryQueue(
        webhook,
        { ...sender, pausedUntil: pauseOf(state, webhookId) },
        deliveriesOf(state, webhookId),
        this.#contextOf(webhookId, () => this.#queues.get(webhookId) === queue),
      );
      this.#queues.set(webhookId, queue);
    }
  }

  #contextOf(webhookId: string, isCurrent: () => boolean): DeliveryContext {
    const term = this.#term;
    const webhook = () => this.consensus.state.of(webhooks).get(webhookId);
    return {
      isActive: () => isCurrent() && webhook()?.disabledReason === null && this.#isLeaderIn(term),
      eventFor: (event) => {
        const types = webhook()?.events.split(',') ?? [];
        // A chat gets one message for a finished rollout, and not another for the publication in the same log entry.
        const repeatsRolloutFinished = event.finishesRollout && types.includes('rollout.finished');
        if (repeatsRolloutFinished && isChatFormat(webhook()?.format)) return undefined;
        // A subscription does not cover the events about the webhook itself, such as its own `webhook.disabled`.
        return eventFor(event, ({ type, webhookId: subjectId }) => subjectId !== webhookId && types.includes(type));
      },
      post: (event) => this.#post(webhookId, event),
      findEvents: (delivery) => this.#findEvents(webhookId, delivery),
      onNeedsEvents: () => void this.#refill(),
      now: () => this.consensus.now,
      random: Math.random,
    };
  }

  async #post(webhookId: string, event: WebhookEvent): Promise<AttemptResult> {
    const { state, now } = this.consensus;
    const [webhook, sender] = [state.of(webhooks).get(webhookId), state.of(webhookSenders).get(webhookId)];
    if (!webhook || !sender) return { result: 'gone' };
    const url = this.urls.decrypt(webhook);
    if (url === undefined) return { result: 'secrets-key-missing' };
    const { secret, previousSecret, previousSecretUntil } = sender;
    const usesPreviousSecret = previousSecret !== null && Date.parse(previousSecretUntil ?? '') > now;
    const body = await this.bodies.of(webhook, event);
    const headers = signHeaders(
      this.ids.of(webhookId, event.index, subjectIdOf(event)),
      body,
      usesPreviousSecret ? [secret, previousSecret] : [secret],
      now,
    );
    const startedAt = performance.now();
    const outcome = await this.requests.post(url, headers, body);
    const durationMs = Math.round(performance.now() - startedAt);
    const { result, pauseMs } = outcome;
    this.attempts[outcomeOf(result)] += 1;
    // Start the next round now, so that the pause is recorded and survives a leader change.
    if (pauseMs !== undefined) this.tasks.wake();
    return { ...outcome, durationMs };
  }

  async #findEvents(webhookId: string, delivery: Pick<WebhookDeliveryEntity, 'index' | 'type'>) {
    const { state } = this.consensus;
    const webhook = state.of(webhooks).get(webhookId);
    return webhook && this.history.findEvents(scopeOf(state, webhook), delivery);
  }

  /** Reads more events for all queues that need them, in one batch. */
  async #refill(): Promise<void> {
    if (this.#isReading) return;
    const upTo = this.consensus.appliedIndex;
    const drained = [...this.#queues].flatMap(([webhookId, queue]) => {
      const webhook = this.consensus.state.of(webhooks).get(webhookId);
      const after = queue.nextReadIndex;
      const needsEvents = webhook?.disabledReason === null && after !== undefined && after < upTo;
      return needsEvents ? [{ queue, range: { scope: scopeOf(this.consensus.state, webhook), after, upTo } }] : [];
    });
    if (drained.length === 0) return;
    this.#isReading = true;
    try {
      const batches = await this.history.read(drained.map(({ range }) => range));
      // The flag is cleared first, because `receive` can ask for the next batch immediately.
      this.#isReading = false;
      drained.forEach(({ queue }, i) =>
        queue.receive(batches[i] ?? { events: [], upTo: queue.nextReadIndex ?? upTo }, upTo),
      );
    } catch (error) {
      this.#isReading = false;
      this.logger.warn({ err: error }, 'could not read events for webhooks, will retry');
    }
  }

  async #recordProgress(): Promise<void> {
    const now = performance.now();
    const queues = [...this.#queues.values()];
    const isUrgent = queues.some(({ hasNewPause }) => hasNewPause);
    const intervalMs = queues.some(({ hasNewStatus }) => hasNewStatus) ? statusIntervalMs : recordIntervalMs;
    if (now - this.#recordedAt < intervalMs && !isUrgent) return;
    const updates = queues.flatMap((queue) => {
      const progress = queue.progress();
      return progress ? [{ queue, progress }] : [];
    });
    if (updates.length === 0) return;
    this.#recordedAt = now;
    for (let from = 0; from < updates.length; from += maxWebhooksPerCommand) {
      // A webhook may have been deleted and restored during the previous command.
      const batch = updates
        .slice(from, from + maxWebhooksPerCommand)
        .filter(({ queue, progress }) => this.#queues.get(progress.webhookId) === queue);
      await this.consensus.executeAsSystem(recordWebhookProgress, { webhooks: batch.map(({ progress }) => progress) });
      for (const { queue, progress } of batch) queue.markRecorded(progress);
    }
  }

  async #disableFailedWebhooks(): Promise<void> {
    for (const [webhookId, { disableReason: reason }] of this.#queues) {
      const webhook = this.consensus.state.of(webhooks).get(webhookId);
      if (!reason || webhook?.disabledReason !== null) continue;
      await this.consensus.executeAsSystem(disableWebhook, { projectId: webhook.projectId, webhookId, reason });
    }
  }

  #isLeaderIn(term: number): boolean {
    const status = this.consensus.status();
    return status.role === 'leader' && status.term === term;
  }
}
