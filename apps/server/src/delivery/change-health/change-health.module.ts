import { Module } from '@nestjs/common';
import { ProjectsModule } from '../../access/projects/projects.module';
import { UndoPlansModule } from '../../changes/undo/undo-plans.module';
import { InstancesModule } from '../instances/instances.module';
import { ReadModule } from '../read/read.module';
import { RolloutsModule } from '../rollouts/rollouts.module';
import { TurnsModule } from '../turns/turns.module';
import { LoggedWindows } from './log/logged-windows';
import { CountingSurvey } from './observation/counting-survey';
import { RecentChanges } from './observation/recent-changes';
import { RestartSurvey } from './observation/restart-survey';
import { WatchedProcesses } from './observation/watched-processes';
import { WindowOffers } from './observation/window-offers';
import { WindowSurvey } from './observation/window-survey';
import { WindowConductor } from './observation/window-conductor';
import { AppWorkProvider } from './api/app-work-provider';
import { ChangeHealthReader } from './api/change-health-reader';
import { CounterReportsController } from './api/counter-reports.controller';
import { WorseAppsProvider } from './api/worse-apps-provider';

@Module({
  imports: [InstancesModule, ProjectsModule, ReadModule, RolloutsModule, TurnsModule, UndoPlansModule],
  controllers: [CounterReportsController],
  providers: [
    AppWorkProvider,
    ChangeHealthReader,
    CountingSurvey,
    LoggedWindows,
    RecentChanges,
    RestartSurvey,
    WatchedProcesses,
    WindowConductor,
    WindowOffers,
    WindowSurvey,
    WorseAppsProvider,
  ],
  exports: [ChangeHealthReader, LoggedWindows],
})
export class ChangeHealthModule {}
