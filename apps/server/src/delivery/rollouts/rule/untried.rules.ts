// Names what a finished rollout has not shown to be safe. The API and webhooks both return these sentences.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import type { Rollout } from '../../../content/write-gate/tables/rollout.entity';
import { findConsumerOf } from '../../instances/consumers.rules';
import type { Consumer } from '../../instances/consumers.rules';
import { goodbyeAdvice } from '../../judging/losses.rules';
import { nameOf } from '../../judging/process.rules';
import { describeUnusableMetrics, minWorkCount } from './coverage.rules';
import type { AppProgress, ExpectedSignal } from './progress.rules';

const appCodes = [
  'lost',
  'unhealthy',
  'unread',
  'short-lived',
  'bystanders',
  'few-responses',
  'no-stall-data',
  'not-measured',
  'stopped-working',
  'failing-before',
  'no-baseline',
] as const;

export const untriedCodes = [...appCodes, 'idle-consumers', 'absent-consumers'] as const;

export interface Untried {
  readonly code: (typeof untriedCodes)[number];
  readonly apps: readonly string[];
  readonly message: string;
}

const lacks = ({ isRead, sendsCounts, measured }: AppProgress, signal: ExpectedSignal): boolean =>
  isRead === true && sendsCounts !== false && !measured?.includes(signal);

const isUnmeasured = ({ isRead, sendsCounts }: AppProgress): boolean => isRead === true && sendsCounts === false;

function listUnread({ app, isRead, size, picked, pendingHolders = [] }: AppProgress): readonly string[] {
  if (isRead) return pendingHolders.map((instance) => nameOf({ app, instance }));
  // Release 0.4.0 recorded neither reads nor sizes.
  return size || (isRead === false && picked.length > 0) ? [app] : [];
}

const kinds: Record<
  (typeof appCodes)[number],
  readonly [label: string, namesIn: (app: AppProgress) => readonly string[]]
> = {
  lost: [
    'Crashed or went silent with the change',
    ({ app, picked }) =>
      picked.flatMap(({ instance, lostAt }) => (lostAt === undefined ? [] : nameOf({ app, instance }))),
  ],
  unhealthy: [
    'Did not prove healthy',
    ({ app, unhealthy = [], outlier = [] }) =>
      [...new Set(unhealthy.concat(outlier))].map((instance) => nameOf({ app, instance })),
  ],
  unread: ['Never read the change', listUnread],
  'short-lived': [
    'Restarted too often to compare',
    ({ app, isRead, isShortLived }) => (isRead && isShortLived ? [app] : []),
  ],
  bystanders: ['Could not take part', ({ app, bystanders }) => (bystanders ? [`${bystanders} of ${app}`] : [])],
  'few-responses': ['Too few responses to compare', (app) => (lacks(app, 'responses') ? [app.app] : [])],
  'no-stall-data': ['Stalls not measured', (app) => (lacks(app, 'stalls') ? [app.app] : [])],
  'not-measured': [
    'Not measured (needs `cg agent --metrics`, or a current SDK with signals on)',
    (app) => (isUnmeasured(app) && !app.hasUnusableMetrics ? [app.app] : []),
  ],
  'stopped-working': [
    'Stopped handling requests or jobs during the rollout',
    (app) => (app.hasStoppedWorking ? [app.app] : []),
  ],
  'no-baseline': [
    'Too few earlier requests to judge refusals and latency',
    (app) => (app.lacksBaseline ? [app.app] : []),
  ],
  'failing-before': ['Already failing before the change', (app) => (app.wasFailingBefore ? [app.app] : [])],
};

export const describeUntried = (
  apps: readonly AppProgress[],
  consumers: readonly Consumer[] = [],
): readonly Untried[] => [
  ...describeApps(apps),
  ...describeAgentsWithoutMetrics(apps),
  ...describeIdleConsumers(apps, consumers),
  ...describeAbsentConsumers(apps, consumers),
];

function describeAgentsWithoutMetrics(apps: readonly AppProgress[]): readonly Untried[] {
  const names = apps.filter((app) => isUnmeasured(app) && app.hasUnusableMetrics).map(({ app }) => app);
  return names.length > 0 ? [{ code: 'not-measured', apps: names, message: describeUnusableMetrics(names) }] : [];
}

/** The work of one app passes a stage, even with `requireWork`, and says nothing about the other consumers. */
function describeIdleConsumers(apps: readonly AppProgress[], consumers: readonly Consumer[]): readonly Untried[] {
  const appsByConsumer = groupBy(apps, ({ app }) => findConsumerOf(consumers, app));
  const idle = [...appsByConsumer].flatMap(([consumer, own]) =>
    consumer && !own.some(({ isRead, hasWorked }) => isRead && hasWorked) ? { name: consumer.name, apps: own } : [],
  );
  if (idle.length === 0) return [];
  const names = listNames(idle.map(({ name }) => name));
  const message = `No app of these consumers completed ${minWorkCount} requests or jobs with the change: ${names}.`;
  return [{ code: 'idle-consumers', apps: idle.flatMap((consumer) => consumer.apps.map(({ app }) => app)), message }];
}

function describeAbsentConsumers(apps: readonly AppProgress[], consumers: readonly Consumer[]): readonly Untried[] {
  const present = new Set(apps.map(({ app }) => findConsumerOf(consumers, app)));
  const names = consumers.filter((consumer) => !present.has(consumer)).map(({ name }) => name);
  if (names.length === 0) return [];
  return [{ code: 'absent-consumers', apps: [], message: `Not tried in these consumers: ${listNames(names)}.` }];
}

const describeApps = (apps: readonly AppProgress[]): readonly Untried[] =>
  appCodes.flatMap((code) => {
    const [label, namesIn] = kinds[code];
    const affected = apps.filter((app) => namesIn(app).length > 0);
    if (affected.length === 0) return [];
    const needsAdvice = code === 'lost' && affected.some(({ picked }) => picked.some((it) => it.mayBeSigterm));
    const message = `${label}: ${listNames(affected.flatMap(namesIn))}.${needsAdvice ? ` ${goodbyeAdvice}` : ''}`;
    return { code, apps: affected.map(({ app }) => app), message };
  });

/** Returns why a finished rollout has published its change untested, or null if it has tested it. */
export function describeUntested(
  apps: readonly AppProgress[],
  { requireWork, reason }: Pick<Rollout, 'requireWork' | 'reason'>,
): string | null {
  // With `requireWork`, every stage that passed has tried the change. Only an early finish has a reason.
  if (requireWork && reason === null && apps.length > 0) return null;
  const pendingApps = apps.filter(({ pendingHolders }) => pendingHolders !== undefined).map(({ app }) => app);
  if (pendingApps.length > 0) return `Instances of ${listNames(pendingApps)} will use the change only after a restart.`;
  // Earlier releases did not record the work, so their rollouts are not called untested.
  const mayHaveWorked = apps.some(({ isRead, hasWorked }) => hasWorked === undefined || (isRead && hasWorked));
  return mayHaveWorked ? null : `No app was seen to complete ${minWorkCount} requests or jobs with the change.`;
}
