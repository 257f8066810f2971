import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusService } from '../consensus/consensus.service';
import { DomainEvents } from '../consensus/domain-events';
import type { LeaderTask } from '../consensus/leader-tasks';
import { LeaderTasks } from '../consensus/leader-tasks';
import { disableWebhook } from './commands/disable-webhook.command';
import { noteWebhookProgress } from './commands/note-webhook-progress.command';
import { isAccepted } from './retries.rules';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import { WebhookBodies } from './webhook-bodies';
import { WebhookHistory } from './webhook-history';
import { WebhookLane } from './webhook-lane';
import type { LaneContext } from './webhook-lane';
import type { WebhookEvent } from './webhook-message';
import { signHeaders, eventFor } from './webhook-message';
import { WebhookMessageIds } from './webhook-message-ids';
import type { AttemptAnswer } from './webhook-requests';
import { WebhookRequests } from './webhook-requests';
import { scopeOf } from './webhook-scope.rules';
import { WebhookUrls } from './webhook-urls';
import { deliveryRequested, webhookRestored } from './webhook.events';
import { deliveriesOf, pauseOf } from './webhook.rules';
import { webhookDeliveries, webhookSenders, webhooks } from './webhooks.table';

const noteEveryMs = 10_000;
/** Webhooks per progress command. Each may add a hundred or more deliveries, and a command is limited to 5 MiB. */
const notedTogether = 50;

export const attemptOutcomes = ['accepted', 'refused', 'unanswered'] as const;
type AttemptOutcome = (typeof attemptOutcomes)[number];

/**
 * Delivers webhooks on the leader. It reads events from PostgreSQL, not from `DomainEvents`. Progress is recorded in
 * the log up to ten seconds later, so after a leader change some messages are sent again with the same IDs.
 */
@Injectable()
export class WebhookSender implements LeaderTask, OnModuleInit {
  readonly name = 'send webhooks';
  readonly attempts: Record<AttemptOutcome, number> = { accepted: 0, refused: 0, unanswered: 0 };
  #lanes = new Map<string, WebhookLane>();
  #term = 0;
  #isFeeding = false;
  #notedAt = -Infinity;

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
  get failing(): number {
    return this.#leads(this.#term) ? [...this.#lanes.values()].filter(({ isFailing }) => isFailing).length : 0;
  }

  onModuleInit(): void {
    this.tasks.register(this);
    this.events.on(deliveryRequested, ({ payload: { webhookId, index } }) => {
      const delivery = this.consensus.state.of(webhookDeliveries).get(webhookId, String(index));
      if (delivery) this.#lanes.get(webhookId)?.ask(delivery);
    });
    // The old queue may still hold events from before the deletion.
    this.events.on(webhookRestored, ({ payload: { webhookId } }) => void this.#lanes.delete(webhookId));
  }

  async perform(): Promise<void> {
    const { term } = this.consensus.status();
    // Queues from an earlier term of this node are stale.
    if (term !== this.#term) this.#lanes = new Map();
    this.#term = term;
    this.#closeLanes();
    this.#openLanes();
    for (const lane of this.#lanes.values()) lane.work();
    void this.#feed();
    await this.#note();
    await this.#disable();
  }

  /** A disabled webhook's queue is kept until its progress has been recorded. */
  #closeLanes(): void {
    const { state } = this.consensus;
    for (const [webhookId, lane] of this.#lanes) {
      const webhook = state.of(webhooks).get(webhookId);
      if (webhook) lane.follow(webhook.modIndex);
      if (!webhook || (webhook.disabledReason !== null && !lane.progress())) this.#lanes.delete(webhookId);
    }
  }

  #openLanes(): void {
    const { state } = this.consensus;
    for (const sender of state.of(webhookSenders).all()) {
      const { webhookId } = sender;
      const webhook = state.of(webhooks).get(webhookId);
      if (webhook?.disabledReason !== null || this.#lanes.has(webhookId)) continue;
      const lane: WebhookLane = new WebhookLane(
        webhook,
        { ...sender, pausedUntil: pauseOf(state, webhookId) },
        deliveriesOf(state, webhookId),
        this.#contextOf(webhookId, () => this.#lanes.get(webhookId) === lane),
      );
      this.#lanes.set(webhookId, lane);
    }
  }

  #contextOf(webhookId: string, isCurrent: () => boolean): LaneContext {
    const term = this.#term;
    const webhook = () => this.consensus.state.of(webhooks).get(webhookId);
    return {
      isWanted: () => isCurrent() && webhook()?.disabledReason === null && this.#leads(term),
      eventFor: (event) => {
        const types = webhook()?.events.split(',') ?? [];
        return eventFor(event, ({ type, webhookId: about }) => about !== webhookId && types.includes(type));
      },
      post: (event) => this.#post(webhookId, event),
      find: (delivery) => this.#find(webhookId, delivery),
      onRoom: () => void this.#feed(),
      now: () => this.consensus.now,
      chance: Math.random,
    };
  }

  async #post(webhookId: string, event: WebhookEvent): Promise<AttemptAnswer> {
    const { state, now } = this.consensus;
    const [webhook, sender] = [state.of(webhooks).get(webhookId), state.of(webhookSenders).get(webhookId)];
    if (!webhook || !sender) return { result: 'gone' };
    const url = this.urls.decrypt(webhook);
    if (url === undefined) return { result: 'secrets-key-missing' };
    const { secret, previousSecret, previousSecretUntil } = sender;
    const isBothSigning = previousSecret !== null && Date.parse(previousSecretUntil ?? '') > now;
    const body = this.bodies.of(webhook, event);
    const headers = signHeaders(
      this.ids.of(webhookId, event.index),
      body,
      isBothSigning ? [secret, previousSecret] : [secret],
      now,
    );
    const begun = performance.now();
    const answer = await this.requests.post(url, headers, body);
    const durationMs = Math.round(performance.now() - begun);
    const { result, pauseMs } = answer;
    this.attempts[isAccepted(result) ? 'accepted' : /^\d+$/.test(result) ? 'refused' : 'unanswered'] += 1;
    // Start the next round now, so that the pause is recorded and survives a leader change.
    if (pauseMs !== undefined) this.tasks.wake();
    return { ...answer, durationMs };
  }

  async #find(webhookId: string, delivery: Pick<WebhookDeliveryEntity, 'index' | 'type'>) {
    const { state } = this.consensus;
    const webhook = state.of(webhooks).get(webhookId);
    return webhook && this.history.at(scopeOf(state, webhook), delivery);
  }

  /** Reads more events for all queues that need them, in one batch. */
  async #feed(): Promise<void> {
    if (this.#isFeeding) return;
    const upTo = this.consensus.appliedIndex;
    const hungry = [...this.#lanes].flatMap(([webhookId, lane]) => {
      const webhook = this.consensus.state.of(webhooks).get(webhookId);
      const after = lane.wantsAfter;
      const isHungry = webhook?.disabledReason === null && after !== undefined && after < upTo;
      return isHungry ? [{ lane, range: { scope: scopeOf(this.consensus.state, webhook), after, upTo } }] : [];
    });
    if (hungry.length === 0) return;
    this.#isFeeding = true;
    try {
      const parts = await this.history.read(hungry.map(({ range }) => range));
      this.#isFeeding = false;
      hungry.forEach(({ lane }, at) => lane.receive(parts[at] ?? { events: [], upTo: lane.wantsAfter ?? upTo }, upTo));
    } catch (error) {
      this.#isFeeding = false;
      this.logger.warn({ err: error }, 'could not read events for webhooks, will retry');
    }
  }

  async #note(): Promise<void> {
    const now = performance.now();
    const isUrgent = [...this.#lanes.values()].some(({ hasNewPause }) => hasNewPause);
    if (now - this.#notedAt < noteEveryMs && !isUrgent) return;
    const told = [...this.#lanes.values()].flatMap((lane) => {
      const progress = lane.progress();
      return progress ? [{ lane, progress }] : [];
    });
    if (told.length === 0) return;
    this.#notedAt = now;
    for (let from = 0; from < told.length; from += notedTogether) {
      // A webhook may have been deleted and restored during the previous command.
      const some = told
        .slice(from, from + notedTogether)
        .filter(({ lane, progress }) => this.#lanes.get(progress.webhookId) === lane);
      await this.consensus.executeAsSystem(noteWebhookProgress, { webhooks: some.map(({ progress }) => progress) });
      for (const { lane, progress } of some) lane.note(progress);
    }
  }

  async #disable(): Promise<void> {
    for (const [webhookId, { verdict: reason }] of this.#lanes) {
      const webhook = this.consensus.state.of(webhooks).get(webhookId);
      if (!reason || webhook?.disabledReason !== null) continue;
      await this.consensus.executeAsSystem(disableWebhook, { projectId: webhook.projectId, webhookId, reason });
    }
  }

  #leads(term: number): boolean {
    const status = this.consensus.status();
    return status.role === 'leader' && status.term === term;
  }
}
