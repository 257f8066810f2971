import { Module } from '@nestjs/common';
import { ErasuresService } from './erasures.service';
import { HistoryPruner } from './history-pruner';
import { RetentionController } from './retention.controller';

@Module({ controllers: [RetentionController], providers: [ErasuresService, HistoryPruner] })
export class RetentionModule {}
