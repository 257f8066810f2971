import { Module } from '@nestjs/common';
import { SchemasModule } from '../schemas/schemas.module';
import { SecretValuesModule } from '../secret-values/secret-values.module';
import { ChangeValidator } from './change-validator';
import { ConfigHistory } from './history/config-history';
import { ConfigList } from './config-list';
import { ConfigRevisionsController } from './history/config-revisions.controller';
import { ConfigSearchController } from './search/config-search.controller';
import { ConfigSearchService } from './search/config-search.service';
import { ConfigVersions } from './history/config-versions';
import { ConfigsController } from './configs.controller';
import { ConfigsService } from './configs.service';
import { DeletedConfigs } from './deleted-configs';
import { LastChanges } from './history/last-changes';
import { HistoricalConfigs } from './point-in-time/historical-configs';
import { PointInTimeReadsService } from './point-in-time/point-in-time-reads.service';
import { PointInTimeResolver } from './point-in-time/point-in-time';
import { SchemaChangesController } from './schema-changes/schema-changes.controller';
import { SchemaChangesService } from './schema-changes/schema-changes.service';
import { SchemaImpact } from './schema-changes/schema-impact';
import { WriteWarnings } from '../write-gate/write-warnings';
import { ContentWarnings } from './warnings/content-warnings';

@Module({
  imports: [SchemasModule, SecretValuesModule],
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
    WriteWarnings,
    ContentWarnings,
  ],
  exports: [
    ChangeValidator,
    ConfigHistory,
    ConfigsService,
    HistoricalConfigs,
    ConfigVersions,
    PointInTimeResolver,
    WriteWarnings,
  ],
})
export class ConfigsModule {}
