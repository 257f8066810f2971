import { Module } from '@nestjs/common';
import { SecretValuesModule } from '../../content/secret-values/secret-values.module';
import { SecretsModule } from '../../content/secrets/secrets.module';
import { ChangesetApiModule } from '../changeset-api/changeset-api.module';
import { ConfigsModule } from '../../content/configs/configs.module';
import { EnvironmentsModule } from '../environments/environments.module';
import { ApproversController } from './approvers.controller';
import { ChangeRequestContents } from './change-request-contents';
import { ChangeRequestList } from './change-request-list';
import { ChangeRequestPublisher } from './change-request-publisher';
import { ChangeRequestReader } from './change-request-reader';
import { ChangeRequestRebaser } from './change-request-rebaser';
import { ChangeRequestScheduler } from './change-request-scheduler';
import { ChangeRequestsController } from './change-requests.controller';
import { ChangeRequestsService } from './change-requests.service';
import { CommentsController } from './comments/comments.controller';
import { CommentsService } from './comments/comments.service';
import { InvalidItems } from './invalid-items';
import { OutdatedItems } from './outdated-items';
import { ProtectionsController } from './protections.controller';
import { RotationWriter } from './rotations/rotation-writer';
import { RotationsController } from './rotations/rotations.controller';
import { StoppedSchedules } from './stopped-schedules';
import { TemporaryChangeExpiry } from './temporary-change-expiry';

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
