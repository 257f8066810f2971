import { type DynamicModule, Module, type OnModuleDestroy } from '@nestjs/common';
import { APP_FILTER, APP_GUARD, APP_INTERCEPTOR, Reflector } from '@nestjs/core';
import { PinoLogger } from 'nestjs-pino';
import { join } from 'node:path';
import { stopJobThreads } from '../../common/threads/jobs';
import { ActivityModule } from '../../views/activity/activity.module';
import { AuditModule } from '../../storage/audit/audit.module';
import { AccessGuard } from '../../access/auth/access.guard';
import { BackupModule } from '../backup/backup.module';
import { SettingsModule } from '../../common/settings/settings.module';
import type { Settings } from '../../common/settings/settings';
import { ResponseInterceptor } from '../../common/http/response.interceptor';
import { ProblemDetailsFilter } from '../../common/http/problem-details.filter';
import { loggerModule } from '../../common/logger';
import { ProblemsController } from '../../common/problems/problems.controller';
import { ComparisonModule } from '../../views/comparison/comparison.module';
import { configAuditLookup } from '../../content/configs/history/config-audit-lookup';
import { ConsoleModule } from '../../access/console/console.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ConsensusModule } from '../../storage/consensus/consensus.module';
import type { ConsensusOptions } from '../../storage/consensus/consensus.options';
import type { Rejected } from '../../common/problems/rejected';
import { isDueToLogTime } from '../../common/problems/released-messages';
import { describeLogTimeLead } from '../../storage/consensus/log/log-time-lead';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { diskFullMessage } from '../../storage/database/database-disk';
import { describeDatabaseFailure } from '../../storage/database/database-fault';
import { EncryptionModule } from '../../storage/encryption/encryption.module';
import { createRegistry, loadFeatureModules } from './features';
import { HealthModule } from '../health/health.module';
import { DeletionsModule } from '../../lifecycle/deletions/deletions.module';
import { InstancesModule } from '../../safety/instances/instances.module';
import { LimitsModule } from '../../access/limits/limits.module';
import { MirrorModule } from '../../delivery/mirror/mirror.module';
import { AccessReviewModule } from '../../views/access-review/access-review.module';
import { OverviewModule } from '../../views/overview/overview.module';
import { ProjectCreationModule } from '../../lifecycle/project-creation/project-creation.module';
import { ReadModule } from '../../delivery/read/read.module';
import { tracesTarget } from '../../common/settings/otlp-target';
import { RedisModule } from '../../storage/redis/redis.module';
import { TelemetryModule } from '../telemetry/telemetry.module';
import { SsoSignInModule } from '../../access/console/sso/sso-sign-in.module';
import { ReplaceModule } from '../../changes/replace/replace.module';
import { TransferModule } from '../../changes/transfer/transfer.module';
import { UndoModule } from '../../changes/undo/undo.module';
import { ValueTableModule } from '../../views/value-table/value-table.module';

export interface AppOptions {
  readonly settings: Settings;
  readonly onFatal: (error: Error) => void;
  readonly log?: ConsensusOptions['log'];
}

/** Express matches routes in order, so the busiest ones come first. */
const hotPathModules = [HealthModule, ReadModule, ConfigsModule];
const remainingModules = [
  TransferModule,
  ComparisonModule,
  ReplaceModule,
  ValueTableModule,
  ActivityModule,
  OverviewModule,
  AccessReviewModule,
  UndoModule,
  InstancesModule,
  ProjectCreationModule,
  DeletionsModule,
  AuditModule.with(configAuditLookup),
  MirrorModule,
  BackupModule,
  TelemetryModule,
  ConsoleModule,
  SsoSignInModule,
];

/** Describes a fault of this node that explains the rejection: a wrong clock or a full disk. Undefined if there is none. */
function describeNodeFault(node: ConsensusNode, rejection: Rejected, status: number): string | undefined {
  if (isDueToLogTime(rejection.message)) return describeLogTimeLead(node.clock.aheadMs);
  return status >= 503 && node.isDatabaseDiskFull ? diskFullMessage : undefined;
}

/** The composition root: all modules, plus the global filter, guard and interceptor. */
@Module({})
export class AppModule implements OnModuleDestroy {
  static async with({ settings, onFatal, log }: AppOptions): Promise<DynamicModule> {
    const { consensus, nodeId, dataDir, heartbeatMs, electionMs, maxStateBytes } = settings;
    return {
      module: AppModule,
      imports: [
        SettingsModule.with(settings),
        loggerModule(settings.logLevel, tracesTarget(settings) !== null),
        RedisModule,
        LimitsModule,
        ConsensusModule.forRoot({
          nodeId,
          engine: consensus,
          registry: createRegistry(),
          logDirectory: join(dataDir, 'log'),
          snapshotsDirectory: join(dataDir, 'snapshots'),
          timing: { heartbeatMs, electionMs },
          maxStateBytes,
          onFatal,
          log,
        }),
        EncryptionModule,
        ...hotPathModules,
        ...(await loadFeatureModules()),
        ...remainingModules,
      ],
      controllers: [ProblemsController],
      providers: [
        {
          provide: APP_FILTER,
          useFactory: (logger: PinoLogger, node: ConsensusNode) =>
            new ProblemDetailsFilter(logger, describeDatabaseFailure, (rejection, status) =>
              describeNodeFault(node, rejection, status),
            ),
          inject: [PinoLogger, ConsensusNode],
        },
        { provide: APP_GUARD, useClass: AccessGuard },
        {
          provide: APP_INTERCEPTOR,
          useFactory: (reflector: Reflector, consensus: ConsensusService) =>
            new ResponseInterceptor(
              reflector,
              () => consensus.appliedIndex,
              () => consensus.stateAgeMs,
            ),
          inject: [Reflector, ConsensusService],
        },
      ],
    };
  }

  async onModuleDestroy(): Promise<void> {
    await stopJobThreads();
  }
}
