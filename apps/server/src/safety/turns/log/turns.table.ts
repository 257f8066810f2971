import { defineHistory, defineTable } from '../../../storage/consensus/state/table-definition';
import { RestartRoundEntity, RestartStopEntity, RestartTurnEntity } from './turn.entity';

export const restartRounds = defineTable<RestartRoundEntity>()({
  name: 'restart_rounds',
  entity: RestartRoundEntity,
  originalColumns: ['projectId', 'app', 'summary', 'modIndex'],
  key: ['projectId', 'app'],
  indexes: { byProject: ['projectId'] },
});

export const restartTurns = defineTable<RestartTurnEntity>()({
  name: 'restart_turns',
  entity: RestartTurnEntity,
  originalColumns: ['projectId', 'app', 'holder', 'summary', 'modIndex'],
  key: ['projectId', 'app', 'holder'],
  indexes: { byProject: ['projectId'], byApp: ['projectId', 'app'] },
});

export const restartStops = defineHistory<RestartStopEntity>({
  name: 'restart_stops',
  entity: RestartStopEntity,
  key: ['index'],
});
