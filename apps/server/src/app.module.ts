import type { DynamicModule } from '@nestjs/common';
import { Module } from '@nestjs/common';
import { APP_FILTER, APP_GUARD, APP_INTERCEPTOR, Reflector } from '@nestjs/core';
import { PinoLogger } from 'nestjs-pino';
import { join } from 'node:path';
import { ActivityModule } from './activity/activity.module';
import { AuditModule } from './audit/audit.module';
import { AccessGuard } from './auth/access.guard';
import { BackupModule } from './backup/backup.module';
import { SettingsModule } from './common/settings/settings.module';
import type { Environment } from './common/settings/env';
import { AnswerInterceptor } from './common/http/answer.interceptor';
import { ProblemDetailsFilter } from './common/http/problem-details.filter';
import { loggerModule } from './common/logger';
import { ProblemsController } from './common/problems/problems.controller';
import { ComparisonModule } from './comparison/comparison.module';
import { configTrail } from './configs/config-trail';
import { ConsoleModule } from './console/console.module';
import { ConsensusModule } from './consensus/consensus.module';
import type { ConsensusOptions } from './consensus/consensus.options';
import { ConsensusService } from './consensus/consensus.service';
import { databaseFault } from './database/database-fault';
import { EncryptionModule } from './encryption/encryption.module';
import { createRegistry, everyFeatureModule } from './every-feature';
import { HealthModule } from './health/health.module';
import { DeletionsModule } from './deletions/deletions.module';
import { InstancesModule } from './instances/instances.module';
import { LimitsModule } from './limits/limits.module';
import { MirrorModule } from './mirror/mirror.module';
import { ReadModule } from './read/read.module';
import { tracesTarget } from './common/settings/otlp-target';
import { RedisModule } from './redis/redis.module';
import { TelemetryModule } from './telemetry/telemetry.module';
import { TransferModule } from './transfer/transfer.module';

export interface AppOptions {
  readonly environment: Environment;
  readonly onFatal: (error: Error) => void;
  readonly log?: ConsensusOptions['log'];
  readonly windowLength?: ConsensusOptions['windowLength'];
}

/** Modules without tables of their own. Express matches routes in order, so the busiest ones come first. */
const first = [HealthModule, ReadModule];
const last = [
  ...[
    TransferModule,
    ComparisonModule,
    ActivityModule,
    InstancesModule,
    DeletionsModule,
    AuditModule.with(configTrail),
    MirrorModule,
  ],
  ...[BackupModule, TelemetryModule, ConsoleModule],
];

/** The composition root: all modules, plus the global filter, guard and interceptor. */
@Module({})
export class AppModule {
  static async with({ environment, onFatal, log, windowLength }: AppOptions): Promise<DynamicModule> {
    const { consensus, nodeId, dataDir, heartbeatMs, electionMs } = environment;
    return {
      module: AppModule,
      imports: [
        SettingsModule.with(environment),
        loggerModule(environment.logLevel, tracesTarget(environment) !== null),
        RedisModule,
        LimitsModule,
        ConsensusModule.forRoot({
          nodeId,
          engine: consensus,
          registry: createRegistry(),
          logDirectory: join(dataDir, 'log'),
          snapshotsDirectory: join(dataDir, 'snapshots'),
          timing: { heartbeatMs, electionMs },
          onFatal,
          log,
          windowLength,
        }),
        EncryptionModule,
        ...first,
        ...(await everyFeatureModule()),
        ...last,
      ],
      controllers: [ProblemsController],
      providers: [
        {
          provide: APP_FILTER,
          useFactory: (logger: PinoLogger) => new ProblemDetailsFilter(logger, databaseFault),
          inject: [PinoLogger],
        },
        { provide: APP_GUARD, useClass: AccessGuard },
        {
          provide: APP_INTERCEPTOR,
          useFactory: (reflector: Reflector, consensus: ConsensusService) =>
            new AnswerInterceptor(
              reflector,
              () => consensus.appliedIndex,
              () => consensus.stateAgeMs,
            ),
          inject: [Reflector, ConsensusService],
        },
      ],
    };
  }
}
