import { Module } from '@nestjs/common';
import { ReadModule } from '../../delivery/read/read.module';
import { MarkSources } from './mark-sources';
import { ValueTableController } from './value-table.controller';
import { ValueTableService } from './value-table.service';

@Module({ imports: [ReadModule], controllers: [ValueTableController], providers: [MarkSources, ValueTableService] })
export class ValueTableModule {}
