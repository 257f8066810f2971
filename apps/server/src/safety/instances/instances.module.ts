import { Module } from '@nestjs/common';
import { ProjectsModule } from '../../access/projects/projects.module';
import { SecretValuesModule } from '../../content/secret-values/secret-values.module';
import { ReadModule } from '../../delivery/read/read.module';
import { ApiKeysController } from './api-keys.controller';
import { ApiKeysService } from './api-keys.service';
import { AppliedReportsService } from './applied-reports';
import { DepartedReplicas } from './departed-replicas';
import { InstancesController } from './instances.controller';
import { InstancesService } from './instances.service';
import { ProcessRegistry } from './process-registry';
import { ReportTexts } from './report-texts';
import { StoppedNodes } from './stopped-nodes';

@Module({
  imports: [ProjectsModule, ReadModule, SecretValuesModule],
  controllers: [InstancesController, ApiKeysController],
  providers: [
    ApiKeysService,
    DepartedReplicas,
    AppliedReportsService,
    InstancesService,
    ProcessRegistry,
    ReportTexts,
    StoppedNodes,
  ],
  exports: [InstancesService, ProcessRegistry, ReportTexts],
})
export class InstancesModule {}
