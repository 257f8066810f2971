import { Body, Controller, Delete, Get, Header, Param, Patch, Post, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Created, WithEtag } from '../common/http/response.interceptor';
import { PageOf, Reads, Writes } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import { DryRunQuery, ApiDeletionPreview } from '../common/http/deletion-preview';
import { PageQuery } from '../common/http/pagination/page';
import type { RequestContext } from '../common/http/request-context';
import type { ProblemCode } from '../common/problems/problems';
import { AllowManageTokens, Executes, Requires } from '../storage/consensus/access.decorators';
import { projectRole } from '../access/roles/roles.permissions';
import { createWebhook } from './commands/create-webhook.command';
import { deleteWebhook } from './commands/delete-webhook.command';
import { redeliverWebhook } from './commands/redeliver-webhook.command';
import { restoreWebhook } from './commands/restore-webhook.command';
import { rotateWebhookSecret } from './commands/rotate-webhook-secret.command';
import { testWebhook } from './commands/test-webhook.command';
import { updateWebhook } from './commands/update-webhook.command';
import { webhookEtag } from './webhook.rules';
import { WebhookDeliveriesService } from './webhook-deliveries.service';
import {
  CreatedWebhookDto,
  CreateWebhookDto,
  ListWebhooksQuery,
  RotatedWebhookSecretDto,
  UpdateWebhookDto,
  WebhookDeliveryDto,
  WebhookDto,
  WebhookMessageDto,
} from './webhooks.dto';
import { WebhooksService } from './webhooks.service';

const projectProblems = ['project-not-found'] as const satisfies readonly ProblemCode[];
const webhookProblems = [...projectProblems, 'webhook-not-found'] as const satisfies readonly ProblemCode[];

@ApiTags('Webhooks')
@ApiBearerAuth()
@AllowManageTokens()
@Controller('v1/projects/:projectId/webhooks')
export class WebhooksController {
  constructor(
    private readonly webhooks: WebhooksService,
    private readonly deliveries: WebhookDeliveriesService,
  ) {}

  @Get()
  @Requires(projectRole('admin'))
  @ApiOperation({
    operationId: 'listWebhooks',
    summary: 'List the webhooks of a project',
    description: 'With `deleted=true`, lists restorable deleted webhooks instead. Project administrators only.',
  })
  @Reads(PageOf(WebhookDto), { list: true, problems: ['forbidden', ...projectProblems] })
  list(@Param('projectId') projectId: string, @Query() query: ListWebhooksQuery, @Ctx() context: RequestContext) {
    return this.webhooks.list(projectId, query, context);
  }

  @Post()
  @Executes(createWebhook)
  @Created(({ projectId, id }: WebhookDto) => `/v1/projects/${projectId}/webhooks/${id}`, webhookEtag)
  @Header('Cache-Control', 'no-store')
  @ApiOperation({
    operationId: 'createWebhook',
    summary: 'Create a webhook',
    description:
      "Subscribes a URL to the project's events from now on, in the Standard Webhooks format. The signing secret " +
      'is returned only once. Project administrators only.',
  })
  @Writes(CreatedWebhookDto, {
    status: 201,
    problems: [...projectProblems, 'too-many-webhooks', 'webhook-address-refused'],
  })
  create(@Param('projectId') projectId: string, @Body() dto: CreateWebhookDto, @Ctx() context: RequestContext) {
    return this.webhooks.create(projectId, dto, context);
  }

  @Get(':webhookId')
  @Requires(projectRole('admin'))
  @WithEtag(webhookEtag)
  @ApiOperation({ operationId: 'getWebhook', summary: 'Get a webhook', description: 'Project administrators only.' })
  @Reads(WebhookDto, { tagged: true, problems: ['forbidden', ...webhookProblems] })
  get(@Param('projectId') projectId: string, @Param('webhookId') webhookId: string) {
    return this.webhooks.get(projectId, webhookId);
  }

  @Patch(':webhookId')
  @Executes(updateWebhook)
  @WithEtag(webhookEtag)
  @ApiOperation({
    operationId: 'updateWebhook',
    summary: 'Update a webhook',
    description:
      'Omitted fields are left unchanged. Set `enabled` to disable or enable the webhook. Project administrators only.',
  })
  @Writes(WebhookDto, { problems: [...webhookProblems, 'version-conflict', 'webhook-address-refused'] })
  update(
    @Param('projectId') projectId: string,
    @Param('webhookId') webhookId: string,
    @Body() dto: UpdateWebhookDto,
    @Ctx() context: RequestContext,
  ) {
    return this.webhooks.update(projectId, webhookId, dto, context);
  }

  @Delete(':webhookId')
  @Executes(deleteWebhook)
  @ApiOperation({
    operationId: 'deleteWebhook',
    summary: 'Delete a webhook',
    description:
      'Queued deliveries are not sent. The webhook can be restored within 24 hours. Project administrators only.',
  })
  @ApiDeletionPreview()
  @Writes(null, { status: 204, problems: [...webhookProblems, 'version-conflict'] })
  delete(
    @Param('projectId') projectId: string,
    @Param('webhookId') webhookId: string,
    @Query() { dryRun }: DryRunQuery,
    @Ctx() context: RequestContext,
  ) {
    return dryRun
      ? this.webhooks.previewDeletion(projectId, webhookId)
      : this.webhooks.delete(projectId, webhookId, context);
  }

  @Post(':webhookId/restore')
  @Executes(restoreWebhook)
  @WithEtag(webhookEtag)
  @ApiOperation({
    operationId: 'restoreWebhook',
    summary: 'Restore a deleted webhook',
    description:
      'Restores a webhook within 24 hours of deletion, with its secret and settings. It receives only events ' +
      'that occur after the restore. To find restorable webhooks, use `GET .../webhooks?deleted=true`. Project ' +
      'administrators only.',
  })
  @Writes(WebhookDto, { problems: [...webhookProblems, 'too-many-webhooks'] })
  restore(
    @Param('projectId') projectId: string,
    @Param('webhookId') webhookId: string,
    @Ctx() context: RequestContext,
  ) {
    return this.webhooks.restore(projectId, webhookId, context);
  }

  @Post(':webhookId/rotate-secret')
  @Executes(rotateWebhookSecret)
  @WithEtag(webhookEtag)
  @Header('Cache-Control', 'no-store')
  @ApiOperation({
    operationId: 'rotateWebhookSecret',
    summary: "Rotate a webhook's secret",
    description:
      'Messages are signed with both the old and the new secret for 24 hours. For a webhook restored from a ' +
      'backup, this also resumes deliveries, starting with the next event. Project administrators only.',
  })
  @Writes(RotatedWebhookSecretDto, { problems: [...webhookProblems, 'version-conflict'] })
  rotateSecret(
    @Param('projectId') projectId: string,
    @Param('webhookId') webhookId: string,
    @Ctx() context: RequestContext,
  ) {
    return this.webhooks.rotateSecret(projectId, webhookId, context);
  }

  @Post(':webhookId/test')
  @Executes(testWebhook)
  @ApiOperation({
    operationId: 'testWebhook',
    summary: 'Send a test event',
    description:
      'The event is sent within a second, and its delivery shows the result within ten seconds. Project administrators only.',
  })
  @Writes(WebhookDeliveryDto, { problems: [...webhookProblems, 'webhook-disabled', 'webhook-busy'] })
  test(@Param('projectId') projectId: string, @Param('webhookId') webhookId: string, @Ctx() context: RequestContext) {
    return this.deliveries.test(projectId, webhookId, context);
  }

  @Get(':webhookId/deliveries')
  @Requires(projectRole('admin'))
  @ApiOperation({
    operationId: 'listWebhookDeliveries',
    summary: 'List webhook deliveries',
    description:
      'Returns queued deliveries and the last 100 successful ones, newest first. The list may lag by up to ten ' +
      'seconds. Project administrators only.',
  })
  @Reads(PageOf(WebhookDeliveryDto), { list: true, problems: ['forbidden', ...webhookProblems] })
  listDeliveries(
    @Param('projectId') projectId: string,
    @Param('webhookId') webhookId: string,
    @Query() query: PageQuery,
  ) {
    return this.deliveries.list(projectId, webhookId, query);
  }

  @Get(':webhookId/deliveries/:deliveryId')
  @Requires(projectRole('admin'))
  @ApiOperation({
    operationId: 'getWebhookDelivery',
    summary: 'Get a webhook delivery',
    description: 'Returns the request body and the result of the last attempt. Project administrators only.',
  })
  @Reads(WebhookMessageDto, { problems: ['forbidden', ...webhookProblems, 'delivery-not-found'] })
  getDelivery(
    @Param('projectId') projectId: string,
    @Param('webhookId') webhookId: string,
    @Param('deliveryId') deliveryId: string,
    @Ctx() context: RequestContext,
  ) {
    return this.deliveries.get(projectId, webhookId, deliveryId, context);
  }

  @Post(':webhookId/deliveries/:deliveryId/redeliver')
  @Executes(redeliverWebhook)
  @ApiOperation({
    operationId: 'redeliverWebhook',
    summary: 'Redeliver an event',
    description:
      'Sends a successful or queued delivery again immediately, with the same ID. Project administrators only.',
  })
  @Writes(WebhookDeliveryDto, {
    problems: [...webhookProblems, 'delivery-not-found', 'webhook-disabled', 'webhook-busy'],
  })
  redeliver(
    @Param('projectId') projectId: string,
    @Param('webhookId') webhookId: string,
    @Param('deliveryId') deliveryId: string,
    @Ctx() context: RequestContext,
  ) {
    return this.deliveries.redeliver(projectId, webhookId, deliveryId, context);
  }
}
