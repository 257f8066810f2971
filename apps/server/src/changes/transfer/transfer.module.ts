import { Module } from '@nestjs/common';
import { ChangesetsModule } from '../changeset-api/changesets.module';
import { ChangeRequestsModule } from '../change-requests/change-requests.module';
import { SchemasModule } from '../../content/schemas/schemas.module';
import { SecretsCoreModule } from '../../content/secret-values/secret-values.module';
import { MissingSchemas } from './missing-schemas';
import { ProjectExport } from './project-export';
import { ProjectImport } from './project-import';
import { TransferController } from './transfer.controller';
import { YamlThread } from './yaml-thread';

@Module({
  imports: [ChangesetsModule, ChangeRequestsModule, SchemasModule, SecretsCoreModule],
  controllers: [TransferController],
  providers: [MissingSchemas, ProjectExport, ProjectImport, YamlThread],
})
export class TransferModule {}
