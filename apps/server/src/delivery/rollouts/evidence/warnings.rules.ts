// Defines the warnings about a rollout that can start, but would protect less than its stages suggest. This file finds
// those that concern the connected processes.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { instancesOf } from '../../judging/process.rules';
import type { Process } from '../../judging/process.rules';
import { describeUnusableMetrics } from '../rule/coverage.rules';

/**
 * - `shared-name`: all processes of an app have the same instance name.
 * - `no-request-metric`: an agent cannot count its service's failed requests.
 * - `expiry-due`, `schedule-due`: a temporary change expires, or a scheduled one is due, and would halt the rollout.
 *   ../api/due-changes.ts finds these two.
 */
export const warningCodes = ['shared-name', 'no-request-metric', 'expiry-due', 'schedule-due'] as const;

export interface RolloutWarning {
  readonly code: (typeof warningCodes)[number];
  readonly apps: readonly string[];
  /** For `expiry-due` and `schedule-due`, the change request that would halt the rollout. */
  readonly requestId?: string;
  readonly message: string;
}

type NamedProcess = Pick<Process, 'app' | 'instance' | 'pool' | 'hasUnusableMetrics'>;

/**
 * Counts the servers of one app. A pool is the workers of one supervisor, such as gunicorn. They share its instance
 * name by design, so they count as one. If the app has pools, processes outside them are not counted.
 */
function countServers(processes: readonly NamedProcess[]): number {
  const pools = new Set(processes.flatMap(({ pool }) => pool ?? []));
  return pools.size > 0 ? pools.size : processes.length;
}

/** Takes one entry for each connected process. */
export const findWarnings = (processes: readonly NamedProcess[]): readonly RolloutWarning[] => [
  ...findSharedNames(processes),
  ...findUnusableMetrics(processes),
];

function findUnusableMetrics(processes: readonly NamedProcess[]): readonly RolloutWarning[] {
  const agents = processes.filter(({ hasUnusableMetrics }) => hasUnusableMetrics);
  const apps = [...new Set(agents.map(({ app }) => app))].sort();
  return apps.length > 0 ? [{ code: 'no-request-metric', apps, message: describeUnusableMetrics(apps) }] : [];
}

function findSharedNames(processes: readonly NamedProcess[]): readonly RolloutWarning[] {
  const apps = [...groupBy(processes, ({ app }) => app)]
    .filter(([, appProcesses]) => countServers(appProcesses) > 1 && instancesOf(appProcesses).length === 1)
    .map(([app]) => app)
    .sort();
  if (apps.length === 0) return [];
  const message =
    `All processes of ${listNames(apps)} share one instance name, so one stage gives the change to all of them. ` +
    'Give each process its own name with the "instance" option (cg agent: --instance).';
  return [{ code: 'shared-name', apps, message }];
}
