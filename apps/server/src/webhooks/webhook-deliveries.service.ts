import { Injectable } from '@nestjs/common';
import type { Page, PageQuery } from '../common/http/page';
import { decodeCursor, toPage } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { createRoleLookup } from '../configs/impact-visibility.rules';
import { ConsensusService } from '../consensus/consensus.service';
import { redeliverWebhook } from './commands/redeliver-webhook.command';
import { testWebhook } from './commands/test-webhook.command';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import { WebhookBodies } from './webhook-bodies';
import { WebhookHistory } from './webhook-history';
import type { WebhookEvent } from './webhook-message';
import { WebhookMessageIds } from './webhook-message-ids';
import { scopeOf } from './webhook-scope.rules';
import { WebhookUrls } from './webhook-urls';
import { deliveriesOf, isPending, pauseOf, requireWebhook, viewOf } from './webhook.rules';
import type { WebhookDeliveryDto, WebhookMessageDto } from './webhooks.dto';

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
    this.consensus.requireSupported(testWebhook);
    const { state } = this.consensus;
    const { enabled } = viewOf(state, requireWebhook(state, projectId, webhookId));
    const before = cursor === undefined ? Infinity : Number(decodeCursor(cursor, 1)[0]);
    const newestFirst = [...deliveriesOf(state, webhookId)].reverse().filter(({ index }) => index < before);
    return toPage(
      newestFirst,
      { limit, maxBytes: Infinity },
      // A disabled webhook keeps its pending deliveries, but does not attempt them.
      (delivery) => ({ ...this.#toDto(delivery), ...(!enabled && { nextAttemptAt: null }) }),
      ({ index }) => [index],
    );
  }

  /** Returns a delivery with its URL and request body. */
  async get(
    projectId: string,
    webhookId: string,
    deliveryId: string,
    context: RequestContext,
  ): Promise<WebhookMessageDto> {
    this.consensus.requireSupported(testWebhook);
    const { state } = this.consensus;
    const webhook = requireWebhook(state, projectId, webhookId);
    const delivery = this.#find(webhookId, deliveryId);
    const event = (await this.history.findEvent(scopeOf(state, webhook), delivery)) ?? reject('delivery-not-found');
    this.#requireVisible(event, context);
    return { ...this.#toDto(delivery), url: this.urls.toDisplayUrl(webhook), body: this.bodies.of(webhook, event) };
  }

  async test(projectId: string, webhookId: string, context: RequestContext): Promise<WebhookDeliveryDto> {
    const { result } = await this.consensus.execute(testWebhook, { projectId, webhookId }, context);
    return this.#toDto(result);
  }

  async redeliver(
    projectId: string,
    webhookId: string,
    deliveryId: string,
    context: RequestContext,
  ): Promise<WebhookDeliveryDto> {
    this.consensus.requireSupported(redeliverWebhook);
    const { state } = this.consensus;
    const scope = scopeOf(state, requireWebhook(state, projectId, webhookId));
    const { index, type } = this.#find(webhookId, deliveryId);
    // The caller may have pointed the webhook at their own receiver since the event, so check that they may see it.
    const event = scope.environmentIds.length > 0 ? await this.history.findEvent(scope, { index, type }) : undefined;
    if (event) this.#requireVisible(event, context);
    const { result } = await this.consensus.execute(redeliverWebhook, { projectId, webhookId, index }, context);
    return this.#toDto(result);
  }

  /** A project administrator may have no role in some of the project's environments. */
  #requireVisible({ projectId, changes = [] }: WebhookEvent, context: RequestContext): void {
    const roleIn = createRoleLookup(this.consensus.state, context);
    if ([projectId, ...changes.flatMap((change) => change.projectId ?? [])].some((id) => roleIn(id) === null))
      reject('forbidden', 'This delivery concerns an environment in which you have no role.');
  }

  #find(webhookId: string, deliveryId: string): WebhookDeliveryEntity {
    const hasId = ({ index }: WebhookDeliveryEntity): boolean => this.ids.of(webhookId, index) === deliveryId;
    return deliveriesOf(this.consensus.state, webhookId).find(hasId) ?? reject('delivery-not-found');
  }

  #toDto(delivery: WebhookDeliveryEntity): WebhookDeliveryDto {
    const { webhookId, index, type, attempts, lastAttemptAt, lastResult, nextAttemptAt, lastDurationMs } = delivery;
    const status = isPending(delivery) ? 'waiting' : 'delivered';
    const pausedUntil = pauseOf(this.consensus.state, webhookId) ?? '';
    return {
      id: this.ids.of(webhookId, index),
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
