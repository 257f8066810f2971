// Finds the reasons why a rollout that can start would protect less than its stages suggest.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { instancesOf } from '../../judging/process.rules';
import type { Process } from '../../judging/process.rules';
import { describeUnusableMetrics } from '../rule/coverage.rules';

export const warningCodes = ['shared-name', 'no-request-metric', 'expiry-due', 'schedule-due'] as const;

export interface RolloutWarning {
  readonly code: (typeof warningCodes)[number];
  readonly apps: readonly string[];
  /** The change request that would halt the rollout. */
  readonly requestId?: string;
  readonly message: string;
}

type NamedProcess = Pick<Process, 'app' | 'instance' | 'pool' | 'hasUnusableMetrics'>;

/** The workers of a pool share their supervisor's name by design, so they count as one. */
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
    .filter(([, own]) => countServers(own) > 1 && instancesOf(own).length === 1)
    .map(([app]) => app)
    .sort();
  if (apps.length === 0) return [];
  const message =
    `All processes of ${listNames(apps)} share one instance name, so one stage gives the change to all of them. ` +
    'Give each process its own name with the "instance" option (cg agent: --instance).';
  return [{ code: 'shared-name', apps, message }];
}
