import { Module } from '@nestjs/common';
import { ConfigsModule } from '../../content/configs/configs.module';
import { ChangesetsModule } from '../changesets/changesets.module';
import { LastGoodValues } from './last-good-values';
import { PartialUndos } from './partial-undos';
import { ProposedChanges } from './proposed-changes';
import { UndoPlans } from './undo-plans';

@Module({
  imports: [ConfigsModule, ChangesetsModule],
  providers: [UndoPlans, LastGoodValues, PartialUndos, ProposedChanges],
  exports: [UndoPlans, LastGoodValues, PartialUndos, ProposedChanges],
})
export class UndoPlansModule {}
