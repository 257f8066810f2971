import { Module } from '@nestjs/common';
import { ChangeRequestsModule } from '../../changes/change-requests/change-requests.module';
import { ChangesetsModule } from '../../changes/changesets/changesets.module';
import { InstancesModule } from '../instances/instances.module';
import { ProjectsModule } from '../../access/projects/projects.module';
import { ReadModule } from '../../delivery/read/read.module';
import { TurnsModule } from '../turns/turns.module';
import { SecretValuesModule } from '../../content/secret-values/secret-values.module';
import { CandidateFrames } from './conductor/candidate-frames';
import { DueChanges } from './api/due-changes';
import { EvidenceReader } from './api/evidence-reader';
import { EvidenceRecorder } from './conductor/evidence-recorder';
import { HealthReports } from './api/health-reports';
import { HealthReportsController } from './api/health-reports.controller';
import { HolderTracker } from './conductor/holder-tracker';
import { RolloutChecks } from './conductor/rollout-checks';
import { RolloutConductor } from './conductor/rollout-conductor';
import { RolloutLedgers } from './conductor/rollout-ledgers';
import { RolloutPreviewsController } from './api/rollout-previews.controller';
import { RolloutReader } from './api/rollout-reader';
import { RolloutSurvey } from './conductor/rollout-survey';
import { RolloutsController } from './api/rollouts.controller';
import { RolloutsService } from './api/rollouts.service';
import { SafeguardsController } from './api/safeguards.controller';

@Module({
  imports: [
    ChangeRequestsModule,
    ChangesetsModule,
    InstancesModule,
    ProjectsModule,
    ReadModule,
    SecretValuesModule,
    TurnsModule,
  ],
  controllers: [HealthReportsController, RolloutPreviewsController, RolloutsController, SafeguardsController],
  providers: [
    CandidateFrames,
    DueChanges,
    EvidenceReader,
    EvidenceRecorder,
    HealthReports,
    HolderTracker,
    RolloutChecks,
    RolloutConductor,
    RolloutLedgers,
    RolloutReader,
    RolloutSurvey,
    RolloutsService,
  ],
  exports: [HolderTracker, RolloutLedgers, RolloutSurvey, RolloutsService],
})
export class RolloutsModule {}
