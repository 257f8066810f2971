import { Module } from '@nestjs/common';
import { ErasedEntries } from './erased-entries';
import { ErasuresService } from './erasures.service';
import { HistoryPruner } from './history-pruner';
import { RetentionController } from './retention.controller';

@Module({ controllers: [RetentionController], providers: [ErasedEntries, ErasuresService, HistoryPruner] })
export class RetentionModule {}
