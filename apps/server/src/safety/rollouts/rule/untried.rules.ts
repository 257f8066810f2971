// Writes the caveats of a finished rollout: what it has not shown to be safe. The API and webhooks return them as
// `untried`. The API also has `untested`, a single warning that no app was seen to work with the change.
// The input is the stored progress of each app, whose fields progress.rules.ts describes. An app's `picked` instances
// are the holders that the rollout chose by name. A consumer is another project that links the changed configs, and
// whose apps took part too.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import { type Consumer, findConsumerOf } from '../../instances/consumers.rules';
import { goodbyeAdvice } from '../../judging/losses.rules';
import { instancesOf, nameOf } from '../../judging/process.rules';
import { describeUnusableMetrics, minWorkCount } from './coverage.rules';
import { type AppProgress, type ExpectedSignal, isWorkRequired } from './progress.rules';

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

/** One caveat. The API lists them in the field `untried`. */
export interface Untried {
  readonly code: (typeof untriedCodes)[number];
  readonly apps: readonly string[];
  readonly message: string;
}

/** The app read the change, but reports no counts, like an agent without `--metrics`. */
const isUnmeasured = ({ isRead, sendsCounts }: AppProgress): boolean => isRead === true && sendsCounts === false;

/** An app that never read the change, or reports no counts, gets the caveat `unread` or `not-measured` instead. */
const hasTooLittleData = (app: AppProgress, signal: ExpectedSignal): boolean =>
  app.isRead === true && !isUnmeasured(app) && !app.measured?.includes(signal);

const instanceNamesIn = ({ app }: AppProgress, instances: readonly string[]): readonly string[] =>
  instances.map((instance) => nameOf({ app, instance }));

/** Lists the holders that crashed or went silent. */
function listLost(app: AppProgress): readonly string[] {
  const lost = app.picked.filter(({ lostAt }) => lostAt !== undefined);
  return instanceNamesIn(app, instancesOf(lost));
}

/** The outlier is an instance that failed for its own reasons, so that its failures were not counted. */
function listUnhealthy(app: AppProgress): readonly string[] {
  const instances = new Set(app.unhealthy);
  if (app.outlier !== undefined) instances.add(app.outlier);
  return instanceNamesIn(app, [...instances]);
}

/** Lists the app if it never read the change, and otherwise the instances that need a restart to read it. */
function listUnread(app: AppProgress): readonly string[] {
  if (app.isRead) return instanceNamesIn(app, app.pendingHolders ?? []);
  // An unread app gets the caveat if it had instances at the start of the stage (`size`), or got holders later.
  // Otherwise, it had no chance to read the change. Release 0.4.0 recorded neither `size` nor `isRead`, so its apps get
  // none.
  const hadInstances = (app.size ?? 0) > 0;
  const hadUnreadHolders = app.isRead === false && app.picked.length > 0;
  return hadInstances || hadUnreadHolders ? [app.app] : [];
}

interface CaveatRule {
  readonly label: string;
  /** Returns the names to list after the label, or none if the caveat does not apply to the app. */
  readonly namesIn: (app: AppProgress) => readonly string[];
}

/** Builds the rule for a caveat that names whole apps. */
const forApps = (label: string, applies: (app: AppProgress) => boolean | undefined): CaveatRule => ({
  label,
  namesIn: (app) => (applies(app) ? [app.app] : []),
});

const caveatRules: Record<(typeof appCodes)[number], CaveatRule> = {
  lost: { label: 'Crashed or went silent with the change', namesIn: listLost },
  unhealthy: { label: 'Did not prove healthy', namesIn: listUnhealthy },
  unread: { label: 'Never read the change', namesIn: listUnread },
  // An app that never read the change gets `unread` instead.
  'short-lived': forApps('Restarted too often to compare', (app) => app.isRead && app.isShortLived),
  // Bystanders are instances that cannot receive a candidate, such as those with an old SDK. Only their number is
  // known.
  bystanders: {
    label: 'Could not take part',
    namesIn: ({ app, bystanders }) => (bystanders ? [`${bystanders} of ${app}`] : []),
  },
  'few-responses': forApps('Too few responses to compare', (app) => hasTooLittleData(app, 'responses')),
  'no-stall-data': forApps('Stalls not measured', (app) => hasTooLittleData(app, 'stalls')),
  'not-measured': forApps(
    'Not measured (needs `cg agent` with --count-requests or --metrics, or a current SDK with signals on)',
    // `describeAgentsWithoutMetrics` has more specific advice for an unusable metrics page.
    (app) => isUnmeasured(app) && !app.hasUnusableMetrics,
  ),
  'stopped-working': forApps('Stopped handling requests or jobs during the rollout', (app) => app.hasStoppedWorking),
  'no-baseline': forApps('Too few earlier requests to judge refusals and latency', (app) => app.lacksBaseline),
  'failing-before': forApps('Already failing before the change', (app) => app.wasFailingBefore),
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

/**
 * Names the consumers that did too little work with the change. Even if the rollout requires work (`requireWork`), that
 * of a single app lets a stage pass, so passing does not show that every consumer has tried the change.
 */
function describeIdleConsumers(apps: readonly AppProgress[], consumers: readonly Consumer[]): readonly Untried[] {
  const appsByConsumer = groupBy(apps, ({ app }) => findConsumerOf(consumers, app));
  const idleNames: string[] = [];
  const idleApps: string[] = [];
  for (const [consumer, consumerApps] of appsByConsumer) {
    if (!consumer || consumerApps.some(hasWorkedWithChange)) continue;
    idleNames.push(consumer.name);
    idleApps.push(...consumerApps.map(({ app }) => app));
  }
  if (idleNames.length === 0) return [];
  const message = `No app of these consumers completed ${minWorkCount} requests or jobs with the change: ${listNames(idleNames)}.`;
  return [{ code: 'idle-consumers', apps: idleApps, message }];
}

export const hasWorkedWithChange = ({ isRead, hasWorked }: AppProgress): boolean =>
  isRead === true && hasWorked === true;

function describeAbsentConsumers(apps: readonly AppProgress[], consumers: readonly Consumer[]): readonly Untried[] {
  const present = new Set(apps.map(({ app }) => findConsumerOf(consumers, app)));
  const names = consumers.filter((consumer) => !present.has(consumer)).map(({ name }) => name);
  if (names.length === 0) return [];
  return [{ code: 'absent-consumers', apps: [], message: `Not tried in these consumers: ${listNames(names)}.` }];
}

const describeApps = (apps: readonly AppProgress[]): readonly Untried[] =>
  appCodes.flatMap((code) => {
    const { label, namesIn } = caveatRules[code];
    const affected = apps.filter((app) => namesIn(app).length > 0);
    if (affected.length === 0) return [];
    // A process that SIGTERM has killed looks like one that crashed. The advice says how to prevent that.
    const needsAdvice = code === 'lost' && affected.some(({ picked }) => picked.some((pick) => pick.mayBeSigterm));
    const sentence = `${label}: ${listNames(affected.flatMap(namesIn))}.`;
    const message = needsAdvice ? `${sentence} ${goodbyeAdvice}` : sentence;
    return { code, apps: affected.map(({ app }) => app), message };
  });

/** Returns why a finished rollout has published its change untested, or null if it has tested it. */
export function describeUntested(
  apps: readonly AppProgress[],
  { requireWork, reason }: Pick<Rollout, 'requireWork' | 'reason'>,
): string | null {
  // With `requireWork`, a stage passes only after work with the change. That proves nothing if no app took part, or if
  // the rollout was finished early. A finished rollout has a `reason` only in the latter case.
  const hasPassedAllStages = reason === null;
  if (isWorkRequired({ requireWork }, apps) && hasPassedAllStages && apps.length > 0) return null;
  const pendingApps = apps.filter(({ pendingHolders }) => pendingHolders !== undefined).map(({ app }) => app);
  if (pendingApps.length > 0) return `Instances of ${listNames(pendingApps)} will use the change only after a restart.`;
  // Releases before 0.8.0 did not record `hasWorked`, so their rollouts are not called untested.
  const mayHaveWorked = apps.some((app) => app.hasWorked === undefined || hasWorkedWithChange(app));
  return mayHaveWorked ? null : `No app was seen to complete ${minWorkCount} requests or jobs with the change.`;
}
