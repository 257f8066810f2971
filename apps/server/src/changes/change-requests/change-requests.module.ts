import { Module } from '@nestjs/common';
import { SecretValuesModule } from '../../content/secret-values/secret-values.module';
import { SecretsModule } from '../../content/secrets/secrets.module';
import { ChangesetApiModule } from '../changeset-api/changeset-api.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { EnvironmentsModule } from '../environments/environments.module';
import { ApproversController } from './protection/approvers.controller';
import { ChangeRequestContents } from './reading/change-request-contents';
import { ChangeRequestList } from './reading/change-request-list';
import { ChangeRequestPublisher } from './publishing/change-request-publisher';
import { ChangeRequestReader } from './reading/change-request-reader';
import { ChangeRequestRebaser } from './publishing/change-request-rebaser';
import { ChangeRequestScheduler } from './publishing/change-request-scheduler';
import { ChangeRequestsController } from './api/change-requests.controller';
import { ChangeRequestsService } from './api/change-requests.service';
import { CommentsController } from './comments/comments.controller';
import { CommentsService } from './comments/comments.service';
import { InvalidItems } from './reading/invalid-items';
import { OutdatedItems } from './reading/outdated-items';
import { ProtectionsController } from './protection/protections.controller';
import { RotationWriter } from './publishing/rotation-writer';
import { RotationsController } from './api/rotations.controller';
import { StoppedSchedules } from './publishing/stopped-schedules';
import { TemporaryChangeExpiry } from './publishing/temporary-change-expiry';

@Module({
  imports: [ConfigsModule, ChangesetApiModule, EnvironmentsModule, SecretsModule, SecretValuesModule],
  controllers: [
    ProtectionsController,
    ChangeRequestsController,
    CommentsController,
    ApproversController,
    RotationsController,
  ],
  providers: [
    ChangeRequestContents,
    TemporaryChangeExpiry,
    ChangeRequestList,
    ChangeRequestPublisher,
    ChangeRequestReader,
    ChangeRequestScheduler,
    ChangeRequestRebaser,
    ChangeRequestsService,
    CommentsService,
    InvalidItems,
    OutdatedItems,
    RotationWriter,
    StoppedSchedules,
  ],
  exports: [ChangeRequestPublisher, ChangeRequestReader, ChangeRequestsService, RotationWriter, StoppedSchedules],
})
export class ChangeRequestsModule {}
