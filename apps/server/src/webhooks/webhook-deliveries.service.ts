import { Injectable } from '@nestjs/common';
import { decodeCursor, type Page, type PageQuery, toPage } from '../common/http/pagination/page';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { createRoleLookup } from '../content/configs/schema-changes/impact-visibility.rules';
import { ConsensusService } from '../storage/consensus/consensus.service';
import { prunedResult } from './retries.rules';
import { redeliverWebhook } from './commands/redeliver-webhook.command';
import { testWebhook } from './commands/test-webhook.command';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import { WebhookBodies } from './webhook-bodies';
import { WebhookHistory } from './webhook-history';
import { type MessageKey, parseDeliveryType, type WebhookEvent } from './webhook-message';
import { WebhookMessageIds } from './webhook-message-ids';
import { scopeOf } from './webhook-scope.rules';
import { WebhookUrls } from './webhook-urls';
import { deliveriesOf, isPending, pauseOf, requireWebhook, viewOf } from './webhook.rules';
import type { WebhookDeliveryDto, WebhookMessageDto } from './webhooks.dto';

/** One message of a delivery. The messages of a log entry share their attempts and status. */
interface Message extends MessageKey {
  readonly delivery: WebhookDeliveryEntity;
  readonly position: number;
}

/** A delivery whose event was pruned has no messages, because neither `waiting` nor `delivered` would be true. */
const messagesOf = (delivery: WebhookDeliveryEntity): readonly Message[] =>
  delivery.lastResult === prunedResult
    ? []
    : parseDeliveryType(delivery.type).map((key, position) => ({ ...key, delivery, position }));

/**
 * Lists and redelivers webhook deliveries. The data lags by up to ten seconds, because the leader records it in
 * batches.
 */
@Injectable()
export class WebhookDeliveriesService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly ids: WebhookMessageIds,
    private readonly history: WebhookHistory,
    private readonly bodies: WebhookBodies,
    private readonly urls: WebhookUrls,
  ) {}

  list(projectId: string, webhookId: string, { limit, cursor }: PageQuery): Page<WebhookDeliveryDto> {
    const { state } = this.consensus;
    const { enabled } = viewOf(state, requireWebhook(state, projectId, webhookId));
    const [beforeIndex = Infinity, beforePosition = 0] =
      cursor === undefined ? [] : String(decodeCursor(cursor, 1)[0]).split('/').map(Number);
    const newestFirst = deliveriesOf(state, webhookId)
      .flatMap(messagesOf)
      .reverse()
      .filter(({ delivery: { index }, position }) =>
        index === beforeIndex ? position < beforePosition : index < beforeIndex,
      );
    return toPage(
      newestFirst,
      { limit, maxBytes: Infinity },
      // A disabled webhook keeps its pending deliveries, but does not attempt them.
      (message) => ({ ...this.#toDto(message), ...(!enabled && { nextAttemptAt: null }) }),
      ({ delivery: { index }, position }) => [position === 0 ? index : `${index}/${position}`],
    );
  }

  /** Returns a delivery with its URL and request body. */
  async get(
    projectId: string,
    webhookId: string,
    deliveryId: string,
    context: RequestContext,
  ): Promise<WebhookMessageDto> {
    const { state } = this.consensus;
    const webhook = requireWebhook(state, projectId, webhookId);
    const message = this.#find(webhookId, deliveryId);
    const events = await this.history.findEvents(scopeOf(state, webhook), message.delivery);
    const event = events?.[message.position] ?? reject('delivery-not-found');
    this.#requireVisible(event, context);
    return {
      ...this.#toDto(message),
      url: this.urls.toDisplayUrl(webhook),
      body: await this.bodies.of(webhook, event),
    };
  }

  async test(projectId: string, webhookId: string, context: RequestContext): Promise<WebhookDeliveryDto> {
    const { result } = await this.consensus.execute(testWebhook, { projectId, webhookId }, context);
    return this.#toDto({ type: result.type, delivery: result });
  }

  async redeliver(
    projectId: string,
    webhookId: string,
    deliveryId: string,
    context: RequestContext,
  ): Promise<WebhookDeliveryDto> {
    const { state } = this.consensus;
    const scope = scopeOf(state, requireWebhook(state, projectId, webhookId));
    const message = this.#find(webhookId, deliveryId);
    const { index } = message.delivery;
    // The caller may have pointed the webhook at their own receiver since the event, so check that they may see it.
    const events = scope.environmentIds.length > 0 ? await this.history.findEvents(scope, message.delivery) : [];
    for (const event of events ?? []) this.#requireVisible(event, context);
    const { result } = await this.consensus.execute(redeliverWebhook, { projectId, webhookId, index }, context);
    return this.#toDto({ ...message, delivery: result });
  }

  /** A project administrator may have no role in some of the project's environments. */
  #requireVisible({ projectId, changes = [] }: WebhookEvent, context: RequestContext): void {
    const roleIn = createRoleLookup(this.consensus.state, context);
    if ([projectId, ...changes.flatMap((change) => change.projectId ?? [])].some((id) => roleIn(id) === null))
      reject('forbidden', 'This delivery concerns an environment in which you have no role.');
  }

  #find(webhookId: string, deliveryId: string): Message {
    const hasId = ({ delivery, subjectId }: Message): boolean =>
      this.ids.of(webhookId, delivery.index, subjectId) === deliveryId;
    return (
      deliveriesOf(this.consensus.state, webhookId).flatMap(messagesOf).find(hasId) ?? reject('delivery-not-found')
    );
  }

  #toDto({ type, subjectId, delivery }: Omit<Message, 'position'>): WebhookDeliveryDto {
    const { webhookId, index, attempts, lastAttemptAt, lastResult, nextAttemptAt, lastDurationMs } = delivery;
    const status = isPending(delivery) ? 'waiting' : 'delivered';
    const pausedUntil = pauseOf(this.consensus.state, webhookId) ?? '';
    return {
      id: this.ids.of(webhookId, index, subjectId),
      index,
      type,
      status,
      attempts,
      lastAttemptAt,
      lastResult,
      nextAttemptAt: nextAttemptAt !== null && nextAttemptAt < pausedUntil ? pausedUntil : nextAttemptAt,
      lastDurationMs: lastDurationMs ?? null,
    };
  }
}
