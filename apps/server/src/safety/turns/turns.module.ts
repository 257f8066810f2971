import { Module } from '@nestjs/common';
import { ProjectsModule } from '../../access/projects/projects.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { InstancesModule } from '../instances/instances.module';
import { ReadModule } from '../../delivery/read/read.module';
import { AppWorks } from './api/app-works';
import { Recoveries } from './api/recoveries';
import { StopWarnings } from './api/stop-warnings';
import { TurnConductor } from './api/turn-conductor';
import { TurnTakers } from './api/turn-takers';
import { TurnsController } from './api/turns.controller';
import { TurnsService } from './api/turns.service';

@Module({
  imports: [ConfigsModule, InstancesModule, ProjectsModule, ReadModule],
  controllers: [TurnsController],
  providers: [AppWorks, Recoveries, StopWarnings, TurnConductor, TurnsService, TurnTakers],
  exports: [AppWorks],
})
export class TurnsModule {}
