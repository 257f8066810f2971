import type { Feature } from '../../storage/consensus/command.registry';
import { deletedWithProject } from '../../access/projects/projects.table';
import { recordTurns } from './log/record-turns.command';
import { restartRounds, restartStops, restartTurns } from './log/turns.table';

export const turnsFeature: Feature = {
  tables: [restartRounds, restartTurns, restartStops],
  references: [deletedWithProject(restartRounds), deletedWithProject(restartTurns)],
  commands: [recordTurns],
  module: async () => (await import('./turns.module.js')).TurnsModule,
};
