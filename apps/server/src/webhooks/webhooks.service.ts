import { chatEventTypes, isChatFormat } from '@config-guardian/values';
import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { type DeletionPreviewDto, unusedPreview } from '../common/http/deletion-preview';
import { decodeCursor, type Page, toPage } from '../common/http/pagination/page';
import { withEtagInRejection } from '../common/http/etag-in-rejection';
import { ifMatchOf } from '../common/http/precondition';
import type { RequestContext } from '../common/http/request-context';
import { SETTINGS, type Settings } from '../common/settings/settings';
import { ConsensusService } from '../storage/consensus/consensus.service';
import { toDeletionView, findDeleted, restoreDeadlineFrom } from '../storage/consensus/deletions/deletion.rules';
import { projectNamesOf } from '../access/projects/project.rules';
import { actorName } from '../access/roles/actor-name.rules';
import { createWebhook, createWebhookV3 } from './commands/create-webhook.command';
import { deleteWebhook } from './commands/delete-webhook.command';
import { restoreWebhook } from './commands/restore-webhook.command';
import { rotateWebhookSecret } from './commands/rotate-webhook-secret.command';
import { updateWebhook, updateWebhookV3 } from './commands/update-webhook.command';
import { generateSecret } from './webhook-message';
import { requireAdminInEnvironments } from './webhook-settings.rules';
import { WebhookTargets } from './webhook-targets';
import { WebhookUrls } from './webhook-urls';
import type { WebhookEntity } from './webhook.entity';
import {
  defaultEventTypes,
  pauseOf,
  requireWebhook,
  viewOf,
  webhookEtag,
  type WebhookRow,
  type WebhookView,
} from './webhook.rules';
import type {
  CreatedWebhookDto,
  CreateWebhookDto,
  ListWebhooksQuery,
  RotatedWebhookSecretDto,
  UpdateWebhookDto,
} from './webhooks.dto';
import { webhooks, webhookSenders } from './webhooks.table';

/** Creates, reads, updates and deletes webhooks. `WebhookSender` delivers their events. */
@Injectable()
export class WebhooksService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly targets: WebhookTargets,
    private readonly urls: WebhookUrls,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  list(projectId: string, query: ListWebhooksQuery, context: RequestContext): Page<WebhookView> {
    const { state } = this.consensus;
    const { limit, cursor, deleted = false } = query;
    const after = cursor === undefined ? undefined : decodeCursor(cursor, 1)[0];
    const deletionOf = ({ id }: WebhookEntity) => findDeleted(state, webhooks, id)?.deletion;
    const rows = deleted
      ? [...state.withDeleted(webhooks).list('byProject', [projectId], { after })].filter(deletionOf)
      : state.of(webhooks).list('byProject', [projectId], { after });
    const toView = (webhook: WebhookEntity): WebhookView => {
      const deletion = deletionOf(webhook);
      if (!deletion) return this.#view(webhook);
      const deletedByName = actorName(state, context, deletion.deletedBy, [projectId]);
      return { ...this.#view(webhook), ...toDeletionView(state, deletion, deletedByName) };
    };
    return toPage(rows, { limit, maxBytes: this.settings.maxResponseBytes }, toView, ({ id }) => [id]);
  }

  get(projectId: string, webhookId: string): WebhookView {
    const { state } = this.consensus;
    return this.#view(requireWebhook(state, projectId, webhookId));
  }

  async create(projectId: string, dto: CreateWebhookDto, context: RequestContext): Promise<CreatedWebhookDto> {
    const { description = null, format, includeEnvironments } = dto;
    const events = dto.events ?? (isChatFormat(format) ? chatEventTypes : defaultEventTypes);
    const url = await this.#validateUrl(dto.url, context);
    const [webhookId, secret] = [randomUUID(), generateSecret()];
    const payload = {
      projectId,
      webhookId,
      url: isChatFormat(format) ? this.urls.encrypt({ id: webhookId, url }) : url,
      events,
      description,
      secret,
      format,
      includeEnvironments,
    };
    const command = format === 'teams' ? createWebhookV3 : createWebhook;
    const { result, repeated } = await this.consensus.execute(command, payload, context);
    return { ...this.#view(result), ...(!repeated && { secret }) };
  }

  async update(
    projectId: string,
    webhookId: string,
    dto: UpdateWebhookDto,
    context: RequestContext,
  ): Promise<WebhookView> {
    const { events, description, enabled, format, includeEnvironments } = dto;
    const url = await this.#prepareUpdatedUrl(projectId, webhookId, dto, context);
    const ifMatch = ifMatchOf(context, this.#etag(webhookId));
    const payload = { projectId, webhookId, url, events, description, enabled, ifMatch, format, includeEnvironments };
    const { result } = await this.#withEtagInRejection(
      webhookId,
      context,
      this.consensus.execute(format === 'teams' ? updateWebhookV3 : updateWebhook, payload, context),
    );
    return this.#view(result);
  }

  previewDeletion(projectId: string, webhookId: string): DeletionPreviewDto {
    const { state } = this.consensus;
    const url = this.urls.toDisplayUrl(requireWebhook(state, projectId, webhookId));
    const restorableUntil = restoreDeadlineFrom(this.consensus.now);
    return { ...unusedPreview(url, restorableUntil), ...projectNamesOf(state, projectId) };
  }

  async delete(projectId: string, webhookId: string, context: RequestContext): Promise<void> {
    const payload = { projectId, webhookId, ifMatch: ifMatchOf(context, this.#etag(webhookId)) };
    await this.#withEtagInRejection(webhookId, context, this.consensus.execute(deleteWebhook, payload, context));
  }

  async restore(projectId: string, webhookId: string, context: RequestContext): Promise<WebhookView> {
    const { result } = await this.consensus.execute(restoreWebhook, { projectId, webhookId }, context);
    return this.#view(result);
  }

  async rotateSecret(projectId: string, webhookId: string, context: RequestContext): Promise<RotatedWebhookSecretDto> {
    const secret = generateSecret();
    const payload = { projectId, webhookId, secret, ifMatch: ifMatchOf(context, this.#etag(webhookId)) };
    const write = this.consensus.execute(rotateWebhookSecret, payload, context);
    const { result, repeated } = await this.#withEtagInRejection(webhookId, context, write);
    const { webhook, previousSecretUntil } = result;
    return { ...this.#view(webhook), previousSecretUntil, ...(!repeated && { secret }) };
  }

  #view(webhook: WebhookRow): WebhookView {
    const { state, now } = this.consensus;
    const view = viewOf(state, webhook);
    const ifAhead = (time: string | null | undefined) => (time && Date.parse(time) > now ? time : undefined);
    return {
      ...view,
      url: this.urls.toDisplayUrl(webhook),
      retryAfter: view.enabled ? ifAhead(pauseOf(state, webhook.id)) : undefined,
      previousSecretUntil: ifAhead(state.of(webhookSenders).get(webhook.id)?.previousSecretUntil),
    };
  }

  /** Validates an updated URL and returns it in its stored form. */
  async #prepareUpdatedUrl(
    projectId: string,
    webhookId: string,
    dto: UpdateWebhookDto,
    context: RequestContext,
  ): Promise<string | undefined> {
    if (dto.url === undefined || this.consensus.findRepeated(context)) return dto.url;
    const url = await this.targets.requireAllowedUrl(dto.url);
    const { state } = this.consensus;
    const webhook = requireWebhook(state, projectId, webhookId);
    const { format, includeEnvironments } = viewOf(state, webhook);
    // Redirecting environment events requires the same roles as subscribing to them.
    if (includeEnvironments && dto.includeEnvironments !== false && url !== this.urls.decrypt(webhook))
      requireAdminInEnvironments(state, webhook, context);
    return isChatFormat(dto.format ?? format) ? this.urls.encrypt({ id: webhookId, url }) : url;
  }

  /**
   * Validates the URL, except for a retried request. That request was validated the first time, and the host may
   * resolve differently now.
   */
  async #validateUrl(url: string, context: RequestContext): Promise<string> {
    return this.consensus.findRepeated(context) ? url : this.targets.requireAllowedUrl(url);
  }

  #withEtagInRejection<T>(webhookId: string, context: RequestContext, write: Promise<T>): Promise<T> {
    return withEtagInRejection(context, () => this.#etag(webhookId), write);
  }

  #etag(webhookId: string): string | undefined {
    const { state } = this.consensus;
    const webhook = state.of(webhooks).get(webhookId);
    return webhook && webhookEtag(this.#view(webhook));
  }
}
