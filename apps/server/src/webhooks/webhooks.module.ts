import { Module } from '@nestjs/common';
import { WebhookBodies } from './webhook-bodies';
import { WebhookDeliveries } from './webhook-deliveries.service';
import { WebhookHistory } from './webhook-history';
import { WebhookMessageIds } from './webhook-message-ids';
import { WebhookRequests } from './webhook-requests';
import { WebhookSender } from './webhook-sender';
import { HostNames, WebhookTargets } from './webhook-targets';
import { WebhookUrls } from './webhook-urls';
import { WebhooksController } from './webhooks.controller';
import { WebhooksService } from './webhooks.service';

@Module({
  controllers: [WebhooksController],
  providers: [
    HostNames,
    WebhookBodies,
    WebhookDeliveries,
    WebhookHistory,
    WebhookMessageIds,
    WebhookRequests,
    WebhookSender,
    WebhooksService,
    WebhookTargets,
    WebhookUrls,
  ],
  exports: [WebhookSender],
})
export class WebhooksModule {}
