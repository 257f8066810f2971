// `cg wait` polls the instances of a config in up to three steps:
//
// 1. `waitForDelivery` waits until no instance blocks the goal, for example by having an older version.
// 2. `waitForRestartReports` waits a few more seconds, in which an instance may report that it needs a restart.
// 3. With --healthy-for, `waitForHealth` watches the change, after which step 1 may be repeated.
//
// An instance that takes turns restarts only with the cluster's permission, so that few are down at the same time.
import { setTimeout as wait } from 'node:timers/promises';
import { type Command, Option } from 'commander';
import { adviseOnBlockers, countInstances, formatApp, formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas, Page } from '../../api/api-schemas';
import { warnAboutFailedCheck } from '../change-requests/failed-checks';
import { type Context, defineCommand, parseDurationMs, parsePositiveInteger, withContext } from '../shared/command';
import { describeRestarts, fetchInstances, type Instances } from './pending-restarts';
import { describeTurns, isStopped, requireNotStopped, selectRestarts, trackProgress } from './restart-turns';
import {
  type AwaitedVersion,
  parseHealthyFor,
  requireNotWorse,
  requireNotWorseNow,
  waitForHealth,
} from './wait-for-health';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls, hangingIndent } from '../../terminal/terminal-text';
import type { Project } from '../../api/find-project';
import { requireKey } from '../../api/config-path';
import { listRevisions, type Revision } from '../shared/revisions';
import { configUrlPath, requireConfig } from '../shared/stored-config';
import { retryDuringOutage } from '../rollouts/follow-rollout';
import { rolloutId, type Rollout, type RolloutSummary, listNames } from '../rollouts/rollout';

interface Options {
  readonly version?: number;
  readonly timeout: number;
  readonly healthyFor?: number;
  readonly delivered?: true;
  readonly hasDefaultTimeout: boolean;
}

interface WaitOptions extends Options {
  /**
   * `delivered` means that every instance has received the version. `used` also requires that none has failed on the
   * version or needs a restart for it.
   */
  readonly goal: 'delivered' | 'used';
}

interface Delivery {
  readonly instances: Instances;
  /** The last time that an instance was seen without the version. */
  readonly lastBlockedAt: number;
  /** When the wait times out. The default timeout is extended while restarts in turns make progress. */
  readonly deadline: number;
}

const pollIntervalMs = 500;
/** An SDK reports a value that its process has not read for three seconds. */
const restartReportDelayMs = 5_000;
const restartAdvice = 'Restart them. To wait only for the delivery, add --delivered.';

export const waitCommand = (): Command =>
  defineCommand('wait', 'Wait until every running instance uses a version of a config', [
    'cg wait checkout -p shop/production',
    'cg wait checkout --version 12 --timeout 5m',
    'cg wait checkout --healthy-for 2m',
    'cg wait checkout --delivered',
  ])
    .argument('<key>', 'Config key')
    .option('--version <n>', 'Version to wait for; defaults to the current one', parsePositiveInteger)
    .addOption(
      new Option(
        '--timeout <duration>',
        'Exit with 1 if it takes longer. The default does not run out while instances restart in turns',
      )
        .argParser(parseDurationMs)
        .default(60_000, '60s'),
    )
    .option(
      '--healthy-for <duration>',
      'Also require this much measured work without harm after the change, at most 10m',
      parseHealthyFor,
    )
    .option('--delivered', 'Wait only for the delivery, and just name the instances that failed or need a restart')
    .addHelpText(
      'after',
      '\nExits with 1 if an instance has failed on the value, or if an app is already worse after the change.\n' +
        'Waits while an instance needs a restart to use the value.\n' +
        'Waits for instances that restart in turns, and exits with 1 if their restarts have stopped.\n' +
        'Waits until an instance whose start failed is back, also after an undo and with --delivered.\n' +
        'With --healthy-for, also exits with 1 if an app gets worse in that time, or if it cannot tell.',
    )
    .action((key: string, flags: Omit<Options, 'hasDefaultTimeout'>, command: Command) => {
      const hasDefaultTimeout = command.getOptionValueSource('timeout') === 'default';
      return withContext(waitForVersion)(key, { ...flags, hasDefaultTimeout }, command);
    });

async function waitForVersion(context: Context, key: string, options: Options): Promise<void> {
  const { api, out, progress } = context;
  const { healthyFor: durationMs, delivered } = options;
  const firstDeadline = Date.now() + options.timeout;
  const target = await retryDuringOutage(context, () => findTarget(context, key, options), options.timeout);
  const { project, label } = target;
  // With --healthy-for, the first wait is only for the delivery. The health watch waits longer for restarts and explains
  // a failure better, so the goal `used` is checked after it.
  const goal = delivered || durationMs !== undefined ? 'delivered' : 'used';
  const { instances, lastBlockedAt, deadline } = await waitForInstances(
    context,
    target,
    { ...options, goal },
    firstDeadline,
  );
  const retry = <Result>(call: () => Promise<Result>): Promise<Result> =>
    retryDuringOutage(context, call, deadline - Date.now());
  if (goal === 'used') await retry(() => requireNotWorseNow(context, target));
  const rollouts = await retry(() => fetchUnfinishedRollouts(api, project.id, key)).catch(
    warnAboutFailedCheck({ out }, 'rollouts'),
  );
  out.message(
    hangingIndent([
      ...describeArrival(label, instances.items, rollouts ?? []),
      ...describeRestarts(instances, key),
      ...describeFailures(instances, key),
      ...describeUnready(instances),
      ...describeFailingApps(instances),
      ...describeUncounted(instances),
    ]),
  );
  if (durationMs === undefined) return;
  await progress.during('Watching', () => waitForHealth(context, target, { durationMs, lastBlockedAt }));
  const latest = await retryDuringOutage(context, () => fetchInstances(api, project.id, key), options.timeout);
  if (selectRestarts(latest).length === 0 && (delivered || isUsedByAll(latest, key))) return;
  const finalGoal = delivered ? 'delivered' : 'used';
  await waitForInstances(context, target, { ...options, goal: finalGoal }, Date.now() + options.timeout);
}

async function findTarget(context: Context, key: string, options: Options): Promise<AwaitedVersion> {
  const project = await context.currentProject();
  const version = options.version ?? (await findCurrentVersion(context.api, project, requireKey(key), options));
  const { modIndex, createdAt } = await findRevision(context.api, project, key, version);
  return { project, key, modIndex, publishedAt: Date.parse(createdAt), label: `version ${version} of ${key}` };
}

/** A deletion is watched like any other change. Without `--healthy-for`, a deleted config is an error. */
async function findCurrentVersion(api: Api, project: Project, key: string, { healthyFor }: Options): Promise<number> {
  if (healthyFor !== undefined) {
    const newest = await listRevisions(api, project, key, { pageSize: 1, content: false }).next();
    if (!newest.done) return newest.value.version;
  }
  return (await requireConfig(api, project, key)).version;
}

/** An application can have received a version some seconds before it reports that it needs a restart for it. */
async function waitForInstances(
  context: Context,
  target: AwaitedVersion,
  options: WaitOptions,
  deadline: number,
): Promise<Delivery> {
  const { progress } = context;
  const deliver = (until: number): Promise<Delivery> =>
    progress.during(`Waiting for all instances to apply ${target.label}`, () =>
      waitForDelivery(context, target, options, until),
    );
  const delivery = await deliver(deadline);
  if (options.goal === 'delivered' && !delivery.instances.items.some(({ takesTurns }) => takesTurns)) return delivery;
  const latest = await progress.during(`Checking that the instances read ${target.key}`, () =>
    waitForRestartReports(context, target, delivery),
  );
  const isUnused = options.goal === 'used' && !isUsedByAll(latest, target.key);
  if (isUnused || selectRestarts(latest).length > 0) return deliver(delivery.deadline);
  const { pendingRestarts } = latest;
  return { ...delivery, instances: { ...delivery.instances, ...(pendingRestarts && { pendingRestarts }) } };
}

async function waitForDelivery(
  context: Context,
  target: AwaitedVersion,
  { goal, healthyFor, timeout, hasDefaultTimeout }: WaitOptions,
  firstDeadline: number,
): Promise<Delivery> {
  const { project, key, modIndex, label } = target;
  const poll = async (): Promise<Instances> => {
    const instances = await fetchInstances(context.api, project.id, key);
    if (selectRestarts(instances).some(isStopped)) await requireNotStopped(context, target);
    // An instance that crashes on the version never reports it as applied.
    if (healthyFor !== undefined) await requireNotWorse(context, target);
    return instances;
  };
  let deadline = firstDeadline;
  let lastBlockedAt = -Infinity;
  const isProgressing = trackProgress(Date.now());
  let shownProgress: readonly string[] = [];
  for (;;) {
    const instances = await retryDuringOutage(context, poll, deadline - Date.now());
    const restarts = selectRestarts(instances);
    const turns = restarts.map(describeTurns);
    if (goal === 'used') requireNoFailure(instances, target);
    const blockerAdvice = [...new Set(restarts.flatMap(adviseOnBlockers))];
    // Restarts in turns are described already.
    const pending = goal === 'used' && turns.length === 0 ? describeRestarts(instances, key) : [];
    const blockers = [...turns, ...listBlockers(instances, modIndex), ...pending];
    if (blockers.length === 0) return { instances, lastBlockedAt, deadline };
    lastBlockedAt = Date.now();
    if (hasDefaultTimeout && isProgressing(restarts, lastBlockedAt)) deadline = lastBlockedAt + timeout;
    if (goal === 'used')
      await retryDuringOutage(context, () => requireNotWorseNow(context, target), deadline - Date.now());
    if (lastBlockedAt > deadline)
      abortCommand(
        'differs',
        hangingIndent([
          `Timed out waiting for ${label}:`,
          ...blockers,
          ...describeFailures(instances, key),
          ...blockerAdvice,
          ...(pending.length > 0 ? [restartAdvice] : []),
        ]),
      );
    const progress = [...turns, ...blockerAdvice, ...pending];
    for (const line of progress) if (!shownProgress.includes(line)) context.out.message(line);
    shownProgress = progress;
    await wait(pollIntervalMs);
  }
}

const isUsedByAll = (instances: Instances, key: string): boolean =>
  describeFailures(instances, key).length === 0 && describeRestarts(instances, key).length === 0;

/** The failure of an instance that lacks the version concerns an earlier value, which this one may fix. */
export function requireNoFailure(
  { items }: Pick<Instances, 'items'>,
  { key, modIndex, label }: Pick<AwaitedVersion, 'key' | 'modIndex' | 'label'>,
): void {
  const failures = describeFailures({ items: items.filter(({ appliedIndex }) => appliedIndex >= modIndex) }, key);
  if (failures.length === 0) return;
  abortCommand(
    'differs',
    hangingIndent([
      `Not every instance uses ${label}:`,
      ...failures,
      'Fix the value, or undo the change. To wait only for the delivery, add --delivered.',
    ]),
  );
}

async function waitForRestartReports(
  context: Context,
  { project, key, publishedAt }: AwaitedVersion,
  { instances, lastBlockedAt, deadline }: Delivery,
): Promise<Instances> {
  // `publishedAt` is from the server's clock, which may be ahead of this one.
  const deliveredAt = Math.max(lastBlockedAt, Math.min(publishedAt, Date.now()));
  // A short timeout must not cut this off, or it would turn a needed restart into a success.
  const dueAt = deliveredAt + restartReportDelayMs;
  const refetch = (): Promise<Instances> => fetchInstances(context.api, project.id, key);
  let latest = instances;
  while (mayReportMoreRestarts(latest) && Date.now() < dueAt) {
    await wait(pollIntervalMs);
    latest = await retryDuringOutage(context, refetch, deadline - Date.now());
  }
  return latest;
}

const mayReportMoreRestarts = ({ pendingRestarts, items }: Instances): boolean =>
  pendingRestarts !== undefined && items.some(({ unreadKeys = [] }) => unreadKeys.length === 0);

export function describeFailures({ items }: Pick<Instances, 'items'>, key: string): readonly string[] {
  const warnings = items.flatMap(({ instance, failures = [], ...item }) =>
    failures
      .filter((failure) => failure.key === key)
      .map(({ kind }) => {
        const consequence = kind === 'parse' ? ', and may still use an older value' : '';
        return `Warning: ${formatApp(item)} ${instance} failed on ${key} (${kind})${consequence}. See its log.`;
      }),
  );
  // The workers of an instance share its name.
  return [...new Set(warnings)];
}

/** This is only a warning, because a large app always has an instance that is starting or stopping. */
function describeUnready({ items }: Instances): readonly string[] {
  const names = items.filter(({ unready, lost }) => unready && !lost).map((it) => `${formatApp(it)} ${it.instance}`);
  return names.length === 0 ? [] : [`Warning: Not ready: ${escapeControls(listNames([...new Set(names)]))}.`];
}

function describeFallbackProblems(items: Instances['items']): readonly string[] {
  const byProblem = Map.groupBy(items, ({ fallbackProblem }) => fallbackProblem);
  byProblem.delete(undefined);
  return [...byProblem].map(([problem, affected]) => {
    const names = [...new Set(affected.map((item) => `${formatApp(item)} ${item.instance}`))];
    return (
      `Warning: The fallback file of ${escapeControls(listNames(names))} is ${problem}, ` +
      "so a start during an outage may fail. See the instance's log."
    );
  });
}

/** This is only a warning, because an app needs a while to recover after a fix. */
export function describeFailingApps({
  items,
  failingApps,
}: Pick<Instances, 'items' | 'failingApps'>): readonly string[] {
  const apps = failingApps.filter((app) => items.some((item) => item.app === app));
  return apps.length === 0 ? [] : [`Warning: Failing now: ${escapeControls(listNames(apps))}. See cg activity.`];
}

function describeUncounted({ items, uncountedApps = [] }: Instances): readonly string[] {
  const apps = uncountedApps.filter((app) => items.some((item) => item.app === app));
  if (apps.length === 0) return [];
  return [`No requests are counted in ${escapeControls(listNames(apps))}, so failed ones would go unnoticed.`];
}

/** A missing instance does not fail the command, because one with another name may have replaced it. */
export function describeArrival(
  version: string,
  items: Instances['items'],
  rollouts: readonly Rollout[],
): readonly string[] {
  const active = rollouts.find(({ state }) => state === 'running' || state === 'paused');
  const formerHolders = rollouts
    .filter((rollout) => rollout !== active)
    .flatMap((rollout) => describeFormerHolders(rollout, items));
  const subject = formerHolders.length === 0 ? 'All instances' : 'The connected instances';
  const problems = items.flatMap(({ instance, refused, problem, ...item }) => {
    const app = formatApp(item);
    if (refused) return `${app} ${instance} will not receive further updates: its API key is rejected`;
    return problem === undefined ? [] : `${app} ${instance} reports a problem: ${escapeControls(problem)}`;
  });
  return [
    `${subject} have ${version} (${formatCount(countInstances(items), 'instance')}).`,
    ...(active
      ? [
          `Warning: That is the published version. The rollout ${rolloutId(active)} has not finished, and only some instances may have its values.`,
        ]
      : []),
    ...formerHolders.map(escapeControls),
    ...new Set(problems),
    ...describeFallbackProblems(items),
  ];
}

/** A version whose content was pruned or erased can no longer be read, but it is still listed. */
async function findRevision(
  api: Api,
  project: Project,
  key: string,
  version: number,
): Promise<Pick<Revision, 'modIndex' | 'createdAt'>> {
  try {
    return await api.get<ApiSchemas['RevisionDto']>(`${configUrlPath(project, key)}/revisions/${version}`);
  } catch (error) {
    if (error instanceof ApiError && error.code === 'version-gone')
      for await (const revision of listRevisions(api, project, key, { content: false }))
        if (revision.version === version) return revision;
    throw error;
  }
}

/**
 * Lists the reasons why some instances may not have the version yet. An instance only counts as updated once it has
 * reported the version.
 */
export function listBlockers(
  { items, unreachableNodes, startingNodes }: Instances,
  modIndex: number,
): readonly string[] {
  const outdated = items
    .filter(({ appliedIndex, lost }) => lost || appliedIndex < modIndex)
    .map((item) => `${formatApp(item)} ${item.instance} ${describeBlocker(item)}`);
  return [
    ...(items.length === 0 ? ['no running instance has reported yet that it uses this config'] : []),
    ...unreachableNodes.map((node) => `${node} is unreachable, so its instances are unknown`),
    ...startingNodes.map((node) => `${node} has just started, and instances may still reconnect to it`),
    ...new Set(outdated),
  ];
}

function describeBlocker({ lost, handlesSigterm, refused, problem }: Instances['items'][number]): string {
  if (refused) return 'is stuck on an older version: its API key is rejected, and it needs a new one';
  if (lost) {
    const advice = handlesSigterm ? '' : ' (a plain process must turn SIGTERM into an ordinary exit)';
    return `is lost: it disconnected without shutting down, and counts for a minute even if restarted${advice}`;
  }
  return problem === undefined ? 'has an older version' : `has not applied it: ${escapeControls(problem)}`;
}

// An instance that a halted rollout has brought down drops out of the instance list, so only the rollout still names it.

type Instance = ApiSchemas['InstancesDto']['items'][number];

/** Deployments rename instances, so older halts would mostly name instances that were replaced. */
const maxHaltAgeMs = 24 * 3_600_000;

/** Returns the config's rollouts that are in progress or were halted recently. */
async function fetchUnfinishedRollouts(api: Api, projectId: string, key: string): Promise<readonly Rollout[]> {
  const newest = await api.get<Page<RolloutSummary>>('/v1/rollouts', { projectId });
  const unfinished = newest.items
    .filter(({ state, keys }) => state !== 'finished' && keys.includes(key))
    .filter(({ endedAt }) => endedAt === null || Date.now() - Date.parse(endedAt) < maxHaltAgeMs);
  return Promise.all(unfinished.map(({ requestId }) => api.get<Rollout>(`/v1/rollouts/${requestId}`)));
}

/** Names the holders (the instances that had the change of a halted rollout) that are disconnected or still failing. */
function describeFormerHolders(rollout: Rollout, connected: readonly Instance[]): readonly string[] {
  const connectedNames = new Set(connected.map((item) => `${formatApp(item)}/${item.instance}`));
  const holders = rollout.apps.flatMap((app) => app.instances.map(({ instance }) => `${formatApp(app)}/${instance}`));
  const gone = holders.filter((name) => !connectedNames.has(name));
  // The instances stop reporting when the watch ends, so a final result says nothing about the present.
  const current = rollout.recovery?.final === false ? rollout.recovery : undefined;
  const failing = current?.failing.filter((name) => connectedNames.has(name)) ?? [];
  const describe = (status: string, names: readonly string[]): readonly string[] =>
    names.length === 0
      ? []
      : [
          `${status} after the halt of rollout ${rolloutId(rollout)}: ${listNames(names)}. Check that they were restarted or replaced.`,
        ];
  return [...describe('Not connected', gone), ...describe('Still failing', failing)];
}
