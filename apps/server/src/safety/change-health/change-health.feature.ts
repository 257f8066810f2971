import type { Feature } from '../../storage/consensus/command.registry';
import { deletedWithProject } from '../../access/projects/projects.table';
import { closedWindows, healthEvents, healthWindows } from './log/health.table';
import { recordWindow } from './log/record-window.command';

export const changeHealthFeature: Feature = {
  tables: [healthWindows, closedWindows, healthEvents],
  references: [deletedWithProject(healthWindows)],
  commands: [recordWindow],
  module: async () => (await import('./change-health.module.js')).ChangeHealthModule,
};
