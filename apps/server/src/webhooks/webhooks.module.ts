import { Module } from '@nestjs/common';
import { ChangeRequestsModule } from '../changes/change-requests/change-requests.module';
import { WebhookBodies } from './webhook-bodies';
import { WebhookDeliveriesService } from './webhook-deliveries.service';
import { WebhookHistory } from './webhook-history';
import { WebhookMessageIds } from './webhook-message-ids';
import { WebhookRequests } from './webhook-requests';
import { WebhookSender } from './webhook-sender';
import { HostResolver, WebhookTargets } from './webhook-targets';
import { WebhookUrls } from './webhook-urls';
import { WebhooksController } from './webhooks.controller';
import { WebhooksService } from './webhooks.service';

@Module({
  imports: [ChangeRequestsModule],
  controllers: [WebhooksController],
  providers: [
    HostResolver,
    WebhookBodies,
    WebhookDeliveriesService,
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
