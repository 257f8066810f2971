import { Injectable } from '@nestjs/common';
import { BackupDownload } from '../backup/backup-download';
import { Metrics } from './metrics';

@Injectable()
export class BackupMetrics {
  constructor(metrics: Metrics, backups: BackupDownload) {
    metrics.gauge(
      'last_backup_timestamp_seconds',
      'The Unix time at which this node last sent a complete backup, or 0 if it has sent none since it started.',
      () => backups.lastCompletedAtMs / 1_000,
    );
  }
}
