// Defines the warnings about a rollout that can start, but would protect less than its stages suggest. This file finds
// those that concern the connected processes.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { instancesOf, type Process } from '../../judging/process.rules';
import { describeUnusableMetrics, waysToCount } from '../rule/coverage.rules';

/**
 * - `shared-name`: all processes of an app have the same instance name.
 * - `no-request-metric`: an agent cannot count its service's failed requests.
 * - `requests-not-counted`: no instance of an app counts requests or jobs.
 * - `counting-unknown`: no instance of an app is known to count them, and some have not responded.
 * - `expiry-due`, `schedule-due`: a temporary change expires, or a scheduled one is due, and would halt the rollout.
 *   ../api/due-changes.ts finds these two.
 */
export const warningCodes = [
  'shared-name',
  'no-request-metric',
  'requests-not-counted',
  'counting-unknown',
  'expiry-due',
  'schedule-due',
] as const;

export interface RolloutWarning {
  readonly code: (typeof warningCodes)[number];
  readonly apps: readonly string[];
  /** For `expiry-due` and `schedule-due`, the change request that would halt the rollout. */
  readonly requestId?: string;
  readonly message: string;
}

/** Whether an app counts its requests or jobs. */
export type Counting = 'counted' | 'not-counted' | 'unknown';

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

/** Leaves out the apps for which one of the `others` has more specific advice. */
export function findCountingWarnings(
  countingByApp: ReadonlyMap<string, Counting>,
  others: readonly RolloutWarning[],
): readonly RolloutWarning[] {
  const explained = others.find(({ code }) => code === 'no-request-metric')?.apps ?? [];
  const listApps = (counting: Counting): readonly string[] =>
    [...countingByApp.keys()].filter((app) => countingByApp.get(app) === counting && !explained.includes(app)).sort();
  const [uncounted, unknown] = [listApps('not-counted'), listApps('unknown')];
  const consequence = 'failing requests there cannot halt this rollout unless a Prometheus check sees them';
  const warnings: readonly RolloutWarning[] = [
    {
      code: 'requests-not-counted',
      apps: uncounted,
      message:
        `No instance of ${listNames(uncounted)} counts requests, so ${consequence}. ` +
        `To count them, use ${waysToCount}. If you already do, send the app a request first.`,
    },
    {
      code: 'counting-unknown',
      apps: unknown,
      message: `Could not find out whether requests are counted in ${listNames(unknown)}. If not, ${consequence}.`,
    },
  ];
  return warnings.filter(({ apps }) => apps.length > 0);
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
