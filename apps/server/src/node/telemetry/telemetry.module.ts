import { Module } from '@nestjs/common';
import { BackupModule } from '../backup/backup.module';
import { ClusterModule } from '../cluster/cluster.module';
import { MirrorModule } from '../../delivery/mirror/mirror.module';
import { ReadModule } from '../../delivery/read/read.module';
import { WebhooksModule } from '../../webhooks/webhooks.module';
import { BackupMetrics } from './backup-metrics';
import { CommandMetrics } from './command-metrics';
import { ConfigMetrics } from './config-metrics';
import { EncryptionMetrics } from './encryption-metrics';
import { HttpMetrics } from './http-metrics';
import { ChangeHealthMetrics } from './change-health-metrics';
import { ClusterMetrics } from './cluster-metrics';
import { Metrics } from './metrics';
import { MetricsController } from './metrics.controller';
import { MetricsPush } from './metrics-push';
import { NodeMetrics } from './node-metrics';
import { RolloutMetrics } from './rollout-metrics';
import { StateMetrics } from './state-metrics';
import { TracingShutdown } from './tracing/tracing-shutdown';
import { WebhookMetrics } from './webhook-metrics';

@Module({
  imports: [BackupModule, ClusterModule, MirrorModule, ReadModule, WebhooksModule],
  controllers: [MetricsController],
  providers: [
    Metrics,
    HttpMetrics,
    StateMetrics,
    CommandMetrics,
    ConfigMetrics,
    WebhookMetrics,
    TracingShutdown,
    NodeMetrics,
    ClusterMetrics,
    BackupMetrics,
    EncryptionMetrics,
    RolloutMetrics,
    ChangeHealthMetrics,
    MetricsPush,
  ],
})
export class TelemetryModule {}
