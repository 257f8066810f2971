import { Module } from '@nestjs/common';
import { ProjectsModule } from '../../access/projects/projects.module';
import { UndoPlansModule } from '../../changes/undo/undo-plans.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { InstancesModule } from '../instances/instances.module';
import { ReadModule } from '../../delivery/read/read.module';
import { RolloutsModule } from '../rollouts/rollouts.module';
import { TurnsModule } from '../turns/turns.module';
import { LoggedWindows } from './log/logged-windows';
import { CountingSurvey } from './observation/counting-survey';
import { ReadSurvey } from './observation/read-survey';
import { RecentChanges } from './observation/recent-changes';
import { RestartSurvey } from './observation/restart-survey';
import { WatchedProcesses } from './observation/watched-processes';
import { WindowOffers } from './observation/window-offers';
import { WindowSurvey } from './observation/window-survey';
import { WindowConductor } from './observation/window-conductor';
import { AppWorkProvider } from './api/app-work-provider';
import { ChangeHealthReader } from './api/change-health-reader';
import { CounterReportsController } from './api/counter-reports.controller';
import { FollowedConfigs } from './api/followed-configs';
import { WorseAppsProvider } from './api/worse-apps-provider';

@Module({
  imports: [ConfigsModule, InstancesModule, ProjectsModule, ReadModule, RolloutsModule, TurnsModule, UndoPlansModule],
  controllers: [CounterReportsController],
  providers: [
    AppWorkProvider,
    ChangeHealthReader,
    CountingSurvey,
    FollowedConfigs,
    LoggedWindows,
    ReadSurvey,
    RecentChanges,
    RestartSurvey,
    WatchedProcesses,
    WindowConductor,
    WindowOffers,
    WindowSurvey,
    WorseAppsProvider,
  ],
  exports: [ChangeHealthReader, FollowedConfigs, LoggedWindows],
})
export class ChangeHealthModule {}
