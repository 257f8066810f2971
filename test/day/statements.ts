// Turns the API's responses into the statements that the oracle judges, in the same way for both worlds.
import type { ChangeHealthDto } from '../../apps/server/src/safety/change-health/api/change-health.dto';
import type { RolloutDto } from '../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { loadConsoleModule } from './console-module';
import type { ChangeStatement, RolloutStatement, Statements } from './world';

interface Status {
  readonly environment: null;
  readonly connections: object;
}

const { healthOf } = loadConsoleModule<{
  healthOf(statuses: readonly Status[], failingAppsOf: (status: Status) => readonly string[]): Statements['home'];
}>('screens/home/production-health');
const { listFailingApps } = loadConsoleModule<{
  listFailingApps(connections: object, elsewhere: readonly never[]): readonly string[];
}>('screens/change-health/app-status');

/** Returns what the console's Home shows for a project with this `ConnectionsDto`. */
export const homeOf = (connections: object): Statements['home'] =>
  healthOf([{ environment: null, connections }], () => listFailingApps(connections, []));

/** `dayStartsAtMs` is the wall clock at the day's time 0. */
export function toChangeStatement(index: number, health: ChangeHealthDto, dayStartsAtMs: number): ChangeStatement {
  const { state, reason, until, suspects, lessLikely, message } = health;
  return { index, state, reason, until: Date.parse(until) - dayStartsAtMs, suspects, lessLikely, message };
}

export function toRolloutStatement(rollout: RolloutDto, exitCode: number | undefined): RolloutStatement {
  const { requestId, state, stage, reason, waitingFor, untested, recovery, apps, assessments, untried } = rollout;
  return {
    id: requestId,
    state: state as RolloutStatement['state'],
    stage,
    reason,
    waitingFor,
    untested,
    recovery,
    exitCode,
    instanceCount: apps.reduce((sum, { total }) => sum + total, 0),
    notes: [...(assessments ?? []), ...untried].map(({ message }) => message),
  };
}
