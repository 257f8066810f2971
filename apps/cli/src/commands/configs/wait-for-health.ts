// The server judges the health of a change. `cg wait --healthy-for` only compares its result with the duration.
import { setTimeout as wait } from 'node:timers/promises';
import { InvalidArgumentError } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls, hangingIndent } from '../../terminal/terminal-text';
import { formatProject } from '../activity/show-activity.command';
import { retryDuringOutage } from '../rollouts/follow-rollout';
import { type Context, parseDurationMs } from '../shared/command';
import { listRevisions, type Revision } from '../shared/revisions';
import { findWaysBack } from './last-good-advice';
import { describeRestarts, fetchInstances } from './pending-restarts';

type Change = ApiSchemas['ActivityDto'];
type Health = ApiSchemas['ChangeHealthDto'];
type AppHealth = ApiSchemas['AppHealthDto'];

export interface AwaitedVersion {
  readonly project: Project;
  readonly key: string;
  readonly modIndex: number;
  readonly publishedAt: number;
  /** For example, "version 3 of checkout". */
  readonly label: string;
}

const maxDurationMs = 600_000;
const pollIntervalMs = 1_000;
/** The last reports arrive after the watch has ended, and the first ones a while after a restart. */
const reportDelayMs = 30_000;

export function parseHealthyFor(text: string): number {
  const durationMs = parseDurationMs(text);
  if (durationMs < 1_000 || durationMs > maxDurationMs)
    throw new InvalidArgumentError('Expected 1s to 10m, because a change is watched for ten minutes.');
  return durationMs;
}

/** `lastBlockedAt` is the last time that an instance was seen without the version. Earlier work proves nothing. */
export async function waitForHealth(
  context: Context,
  target: AwaitedVersion,
  { durationMs, lastBlockedAt }: Readonly<Record<'durationMs' | 'lastBlockedAt', number>>,
): Promise<void> {
  const { project, key, label } = target;
  const startedAt = Date.now();
  const listRestarts = async (): Promise<readonly string[]> =>
    describeRestarts(await retryDuringOutage(context, () => fetchInstances(context.api, project.id, key)), key);
  const announced = new Set<string>();
  for (;;) {
    const { health } = await retryDuringOutage(context, () => requireNotWorse(context, target));
    if (!health)
      cannotTell(target, [
        'The change was not watched. That needs a connected SDK or agent with rollouts enabled,',
        'and CHANGE_HEALTH not set to false.',
        'An agent also needs --health, --metrics or a command after --.',
      ]);
    const apps = await retryDuringOutage(context, () => fetchReaders(context, target));
    const until = Math.max(Date.parse(health.until), lastBlockedAt + durationMs);
    await retryDuringOutage(context, () => requireCurrentUntil(context, target, until));
    const messages = apps.map(({ message }) => message);
    const hasEnoughWork = hasWorkedFor(durationMs, health, apps);
    if (hasEnoughWork && Date.now() >= lastBlockedAt + durationMs) {
      const summary = `No harm seen for ${durationMs / 1_000} s after ${label}.`;
      return context.out.message(hangingIndent([summary, ...messages.map(escapeControls), ...(await listRestarts())]));
    }
    const reasons =
      apps.length > 0
        ? [...new Set([health.message, ...messages])]
        : [`No app in ${project.name} has reported that it uses it.`];
    if (!hasEnoughWork && !canImprove(health)) {
      if (!apps.some(isUnread)) cannotTell(target, reasons);
      const restarts = await listRestarts();
      // A pipeline may have restarted the instances just now, which starts another watch.
      const mayResume = restarts.length === 0 && Date.now() < startedAt + reportDelayMs;
      if (!mayResume) cannotTell(target, [...reasons, ...restarts, restartAdvice]);
    }
    // A terminal shows the reason in its progress line.
    const delay = process.stderr.isTTY ? undefined : findLongDelay(health, apps);
    if (delay && !announced.has(delay.awaited)) {
      context.out.message(`Waiting up to ten minutes for ${delay.awaited}: ${escapeControls(delay.message)}`);
      announced.add(delay.awaited);
    }
    await context.progress.during(`Watching: ${reasons[0]}`, () => wait(pollIntervalMs));
  }
}

const restartAdvice = 'Only a restart tries the value. Restart one instance, and run this command again.';

const isUnread = ({ reason }: AppHealth): boolean => reason === 'not-read';

/**
 * Whether the apps have worked with the change for this long without harm. Every app must have read the change, because
 * the work of one app says nothing about another that waits for a restart.
 */
export const hasWorkedFor = (durationMs: number, health: Health, apps: readonly AppHealth[]): boolean =>
  health.healthyMs >= durationMs && apps.some(({ healthyMs }) => healthyMs >= durationMs) && !apps.some(isUnread);

function findLongDelay(
  { state, reason, healthyMs, message }: Health,
  apps: readonly AppHealth[],
): Readonly<Record<'awaited' | 'message', string>> | undefined {
  const unread = apps.find(isUnread);
  if (unread) return { awaited: 'a restart', message: unread.message };
  // Another config of the same changeset may be the one that waits.
  if (reason === 'not-read') return { awaited: 'a restart', message };
  return state === 'failing-before' && healthyMs === 0 ? { awaited: 'normal work', message } : undefined;
}

/**
 * Returns the health of the apps that read this config, in its project or through a link. The changeset may also cover
 * other configs and environments, whose apps say nothing about this one.
 */
async function fetchReaders(
  { api }: Context,
  { project, key, modIndex }: AwaitedVersion,
): Promise<readonly AppHealth[]> {
  const query = { projectId: project.id, index: modIndex, key };
  const { items } = await api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', query);
  return (
    items[0]?.health?.apps.filter(({ projectId, consumer }) => projectId === project.id || consumer !== undefined) ?? []
  );
}

/**
 * Whether more waiting can add healthy time. A change to an app that was already failing keeps the state
 * `failing-before`, but its healthy time grows once the app has recovered.
 */
const canImprove = ({ state, until }: Health): boolean =>
  state === 'watching' || (state === 'failing-before' && Date.now() < Date.parse(until) + reportDelayMs);

function cannotTell({ label }: AwaitedVersion, reasons: readonly string[]): never {
  abortCommand('differs', hangingIndent([`Cannot tell whether ${label} is healthy:`, ...reasons.map(escapeControls)]));
}

export async function fetchChange({ api }: Context, project: Project, index: number): Promise<Change | undefined> {
  const { items } = await api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', { projectId: project.id, index });
  return items[0];
}

/** Returns the change that published the version. Fails if an app got worse after it, even if that has recovered. */
export async function requireNotWorse(context: Context, target: AwaitedVersion): Promise<Change> {
  const change = await fetchChange(context, target.project, target.modIndex);
  if (!change) return cannotTell(target, ['The server has no record of this change.']);
  await requireNoAppIn(['worse', 'recovered'], context, target, change);
  return change;
}

/** Fails only if an app is known to be worse after the change, and has not recovered. */
export async function requireNotWorseNow(context: Context, target: AwaitedVersion): Promise<void> {
  const change = await fetchChange(context, target.project, target.modIndex);
  if (change) await requireNoAppIn(['worse'], context, target, change);
}

async function requireNoAppIn(
  states: readonly AppHealth['state'][],
  context: Context,
  { project, label }: AwaitedVersion,
  change: Change,
): Promise<void> {
  const { apps = [], suspects = [], lessLikely = [] } = change.health ?? {};
  const worseApps = apps.filter(({ state }) => states.includes(state));
  if (worseApps.length === 0) return;
  const waysBack = await findWaysBack(context, project);
  const hasRotationAdvice = change.rotation !== undefined && waysBack.length > 0;
  abortCommand('differs', [
    ...hangingIndent([`Worse after ${label}:`, ...worseApps.map(({ message }) => escapeControls(message))]),
    ...(suspects.length > 1 ? [`Suspects in cg activity, most likely first: ${suspects.join(', ')}.`] : []),
    ...(lessLikely.length > 0 ? [`Less likely suspects: ${lessLikely.join(', ')}.`] : []),
    ...waysBack,
    ...(hasRotationAdvice ? [] : [describeUndo(change, context.targetFlags)]),
  ]);
}

/** Never advises the undo of a rotation, because the change alone does not show whether the previous value worked. */
export function describeUndo(
  { index, isUndone, rotation, undoableSecret, items }: Change,
  targetFlags: string,
): string {
  if (isUndone) return 'The change has been undone.';
  const source = items.find((item) => item.source)?.source;
  if (source) return `This change came from ${formatProject(source)}. Ask one of its editors to run: cg undo ${index}`;
  if (!rotation) return `To undo this change, run: cg undo ${index}${targetFlags}`;
  const reason = undoableSecret
    ? `The previous value of ${rotation.name} is not known to be good.`
    : 'The rotation is already undone, or its previous value is not kept.';
  return `${reason} To set a value, run: cg secret set ${rotation.name}${targetFlags}`;
}

/** Fails if a later version was published before `until`. The server keeps measuring, and would credit a fix to this one. */
async function requireCurrentUntil({ api }: Context, target: AwaitedVersion, until: number): Promise<void> {
  let successor: Revision | undefined;
  for await (const revision of listRevisions(api, target.project, target.key, { pageSize: 10, content: false })) {
    if (revision.modIndex <= target.modIndex) break;
    successor = revision;
  }
  if (successor && Date.parse(successor.createdAt) < until)
    cannotTell(target, [`Version ${successor.version} replaced it too soon. Wait for the current version instead.`]);
}
