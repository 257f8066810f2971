import { Injectable } from '@nestjs/common';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { openRowsOf, windowOf } from '../../safety/change-health/log/stored-window.rules';
import { worseAppsOf } from '../../safety/change-health/rule/window.rules';
import { Metrics } from './metrics';

@Injectable()
export class ChangeHealthMetrics {
  constructor(metrics: Metrics, node: ConsensusNode) {
    metrics.gauge(
      'apps_worse',
      'Apps that got worse after a change and have not recovered. The same on every node.',
      () => (node.isStarted ? openRowsOf(node.machine.state).map(windowOf).flatMap(worseAppsOf).length : 0),
    );
  }
}
