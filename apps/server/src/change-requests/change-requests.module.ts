import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../changesets/changesets.module';
import { ConfigsModule } from '../configs/configs.module';
import { EnvironmentsModule } from '../environments/environments.module';
import { ProtectionsController } from './protections.controller';
import { ChangeRequestContents } from './change-request-contents';
import { TemporaryChangeExpiry } from './temporary-change-expiry';
import { ChangeRequestList } from './change-request-list';
import { ChangeRequestPublisher } from './change-request-publisher';
import { ChangeRequestReader } from './change-request-reader';
import { ChangeRequestScheduler } from './change-request-scheduler';
import { ChangeRequestRebaser } from './change-request-rebaser';
import { ChangeRequestsController } from './change-requests.controller';
import { ChangeRequestsService } from './change-requests.service';

@Module({
  imports: [ConfigsModule, ChangesetsModule, EnvironmentsModule],
  controllers: [ProtectionsController, ChangeRequestsController],
  providers: [
    ChangeRequestContents,
    TemporaryChangeExpiry,
    ChangeRequestList,
    ChangeRequestPublisher,
    ChangeRequestReader,
    ChangeRequestScheduler,
    ChangeRequestRebaser,
    ChangeRequestsService,
  ],
  exports: [ChangeRequestsService],
})
export class ChangeRequestsModule {}
