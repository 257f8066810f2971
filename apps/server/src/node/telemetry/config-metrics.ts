import { Injectable } from '@nestjs/common';
import { onConfigChanges } from '../../content/configs/config.events';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { Metrics } from './metrics';

@Injectable()
export class ConfigMetrics {
  constructor(metrics: Metrics, events: DomainEvents) {
    const configChanges = metrics.eventCounter(
      'config_changes_total',
      'Configs that were created, changed or deleted since this node started, by any kind of write.',
    );
    onConfigChanges(events, (_projectId, { changes }) => configChanges.inc(changes.length));
  }
}
