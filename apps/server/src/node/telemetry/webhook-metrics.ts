import { Injectable } from '@nestjs/common';
import { attemptOutcomes, WebhookSender } from '../../webhooks/webhook-sender';
import { viewOf } from '../../webhooks/webhook.rules';
import { webhooks } from '../../webhooks/webhooks.table';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { StateView } from '../../storage/consensus/state/state';
import { Metrics } from './metrics';

@Injectable()
export class WebhookMetrics {
  constructor(metrics: Metrics, node: ConsensusNode, sender: WebhookSender) {
    metrics.gauge(
      'webhooks_failing',
      'Webhooks with no successful delivery since their last failure. Reported by the leader.',
      () => (node.isStarted ? sender.failingCount : 0),
    );
    metrics.gauge(
      'webhooks_without_secret',
      'Webhooks that came from a backup, and send nothing until they get a signing secret. The same on every node.',
      () => (node.isStarted ? countRestoredWebhooks(node.machine.state) : 0),
    );
    metrics.counterBy('webhook_attempts_total', 'Webhook delivery attempts, by outcome.', ['outcome'], () =>
      attemptOutcomes.map((outcome) => [{ outcome }, sender.attempts[outcome]]),
    );
  }
}

function countRestoredWebhooks(state: StateView): number {
  const views = [...state.of(webhooks).all()].map((webhook) => viewOf(state, webhook));
  return views.filter(({ disabledReason }) => disabledReason === 'restored').length;
}
