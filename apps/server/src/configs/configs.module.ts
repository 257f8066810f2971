import { Module } from '@nestjs/common';
import { SchemasModule } from '../schemas/schemas.module';
import { SecretsCoreModule } from '../secrets/core/secrets-core.module';
import { ChangeValidator } from './change-validator';
import { ConfigHistory } from './config-history';
import { ConfigList } from './config-list';
import { ConfigRevisionsController } from './config-revisions.controller';
import { ConfigSearchController } from './config-search.controller';
import { ConfigSearchService } from './config-search.service';
import { ConfigVersions } from './config-versions';
import { ConfigsController } from './configs.controller';
import { ConfigsService } from './configs.service';
import { DeletedConfigs } from './deleted-configs';
import { LastChanges } from './last-changes';
import { HistoricalConfigs } from './point-in-time/historical-configs';
import { PointInTimeReadsService } from './point-in-time/point-in-time-reads.service';
import { PointInTimeResolver } from './point-in-time/point-in-time';
import { SchemaChangesController } from './schema-changes.controller';
import { SchemaChangesService } from './schema-changes.service';
import { SchemaImpact } from './schema-impact';

@Module({
  imports: [SchemasModule, SecretsCoreModule],
  controllers: [ConfigsController, ConfigSearchController, ConfigRevisionsController, SchemaChangesController],
  providers: [
    ConfigsService,
    ChangeValidator,
    ConfigList,
    DeletedConfigs,
    ConfigSearchService,
    ConfigHistory,
    LastChanges,
    SchemaChangesService,
    SchemaImpact,
    ConfigVersions,
    HistoricalConfigs,
    PointInTimeReadsService,
    PointInTimeResolver,
  ],
  exports: [ChangeValidator, ConfigHistory, ConfigsService, HistoricalConfigs, ConfigVersions, PointInTimeResolver],
})
export class ConfigsModule {}
