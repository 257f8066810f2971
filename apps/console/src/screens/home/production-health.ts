import { hasFailedRestart } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/client';
import { byStage, environmentNameOf, isProduction } from '../../ui/environment';
import { formatRelativeTime } from '../../ui/relative-time';
import { areAllWorking, hasUncountedApps } from '../change-health/app-status';

type Status = ApiSchemas['ProjectStatusDto'];

export interface Health {
  /** Only measured success is `working`. `connected` says nothing about how the apps work. */
  readonly state: 'failing' | 'working' | 'connected' | 'key-used' | 'unused';
  readonly text: string;
}

/** Sums up a service's production, or its last stage if it has none. A failure in any environment comes first. */
export function healthOf(statuses: readonly Status[], failingAppsOf: (status: Status) => readonly string[]): Health {
  const lastStageFirst = statuses.toSorted((a, b) => byStage(b, a));
  const prefixOf = (status: Status | undefined): string => {
    const isObvious = !status || isProduction(status) || (statuses.length === 1 && status.environment === null);
    return isObvious ? '' : `${environmentNameOf(status)}: `;
  };
  const failing = lastStageFirst.find((status) => failingAppsOf(status).length > 0);
  if (failing) return { state: 'failing', text: `${prefixOf(failing)}${failingAppsOf(failing).join(', ')} failing` };
  for (const status of lastStageFirst) {
    const failed = status.connections.restarts?.find(hasFailedRestart);
    if (failed) return { state: 'failing', text: prefixOf(status) + describeFailedRestart(failed) };
  }

  const judged = statuses.some(isProduction) ? statuses.filter(isProduction) : lastStageFirst.slice(0, 1);
  const { state, text } = describeConnections(judged.map(({ connections }) => connections));
  return { state, text: prefixOf(judged[0]) + text };
}

function describeFailedRestart({ app, blockers = [] }: ApiSchemas['RestartStateDto']): string {
  const names = blockers.filter(({ reason }) => reason === 'failed').map(({ instance }) => instance);
  return `${app}: ${names.length > 0 ? `${names.join(', ')} failed` : 'restarts stopped'}`;
}

function describeConnections(all: readonly Status['connections'][]): Health {
  const connected = all.filter(({ instanceCount }) => instanceCount > 0);
  const count = connected.reduce((sum, { instanceCount }) => sum + instanceCount, 0);
  if (count > 0 && connected.every(areAllWorking)) return { state: 'working', text: 'Working' };
  const caveat = connected.some(hasUncountedApps) ? ', requests not counted' : '';
  if (count > 0) return { state: 'connected', text: `${count} connected${caveat}` };
  const keyUses = all.flatMap(({ apiKeyUsedAt }) => apiKeyUsedAt ?? []);
  const lastUse = keyUses.sort().at(-1);
  if (lastUse) return { state: 'key-used', text: `Read ${formatRelativeTime(lastUse)}` };
  return { state: 'unused', text: 'None connected' };
}
