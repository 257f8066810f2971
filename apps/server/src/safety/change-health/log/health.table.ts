import { defineHistory, defineTable } from '../../../storage/consensus/state/table-definition';
import { ClosedWindowEntity, HealthEventEntity, HealthWindowEntity } from './health.entity';

export const healthWindows = defineTable<HealthWindowEntity>()({
  name: 'health_windows',
  entity: HealthWindowEntity,
  originalColumns: ['projectId', 'state', 'summary', 'modIndex'],
  key: ['projectId'],
  indexes: { byProject: ['projectId'], byState: ['state'] },
});

export const closedWindows = defineHistory<ClosedWindowEntity>({
  name: 'closed_windows',
  entity: ClosedWindowEntity,
  key: ['index'],
});

export const healthEvents = defineHistory<HealthEventEntity>({
  name: 'health_events',
  entity: HealthEventEntity,
  key: ['index', 'position'],
});
