import { Module } from '@nestjs/common';
import { DeletedProjectsController } from './deleted-projects/deleted-projects.controller';
import { DeletedProjectsService } from './deleted-projects/deleted-projects.service';
import { ErasedEntries } from './erased-entries';
import { ErasuresService } from './erasures.service';
import { HistoryPruner } from './history-pruner';
import { RetentionController } from './retention.controller';

@Module({
  controllers: [RetentionController, DeletedProjectsController],
  providers: [DeletedProjectsService, ErasedEntries, ErasuresService, HistoryPruner],
})
export class RetentionModule {}
