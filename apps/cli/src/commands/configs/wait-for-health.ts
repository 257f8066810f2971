// The server judges the health of a change. `cg wait --healthy-for` only compares its result with the duration.
import { setTimeout as wait } from 'node:timers/promises';
import { InvalidArgumentError } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls, hangingIndent } from '../../terminal/terminal-text';
import { ignoreUnsupported } from '../change-requests/failed-checks';
import { retryDuringOutage } from '../change-requests/stages/follow-rollout';
import { type Context, parseDurationMs } from '../shared/command';
import { listRevisions, type Revision } from '../shared/revisions';

type Change = ApiSchemas['ActivityDto'];

export interface AwaitedVersion {
  readonly project: Project;
  readonly key: string;
  readonly modIndex: number;
  /** For example, "version 3 of checkout". */
  readonly label: string;
}

const maxDurationMs = 600_000;
const pollIntervalMs = 1_000;
/** The last reports arrive after the watch has ended. */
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
  // A terminal shows the reason in its progress line.
  let isFailureShown = process.stderr.isTTY;
  for (;;) {
    const { health } = await retryDuringOutage(context, () => requireNotWorse(context, target));
    if (!health)
      cannotTell(target, [
        'The change was not watched. That needs a connected SDK or agent of 0.7.0 or later with rollouts enabled,',
        'a fully upgraded cluster, and CHANGE_HEALTH not set to false.',
        'An agent also needs --health, --metrics or a command after --.',
      ]);
    const apps = await retryDuringOutage(context, () => fetchReaders(context, target));
    const until = Math.max(Date.parse(health.until), lastBlockedAt + durationMs);
    await retryDuringOutage(context, () => requireCurrentUntil(context, target, until));
    const messages = apps.map(({ message }) => message);
    const isMeasured = health.healthyMs >= durationMs && apps.some(({ healthyMs }) => healthyMs >= durationMs);
    if (isMeasured && Date.now() >= lastBlockedAt + durationMs) {
      const summary = `No harm seen for ${durationMs / 1_000} s after ${target.label}.`;
      return context.out.message(hangingIndent([summary, ...messages.map(escapeControls)]));
    }
    const reasons =
      apps.length > 0
        ? [health.message, ...messages]
        : [`No app in ${target.project.name} has reported that it uses it.`];
    if (!isMeasured && !canImprove(health)) cannotTell(target, [...new Set(reasons)]);
    if (!isFailureShown && health.state === 'failing-before' && health.healthyMs === 0) {
      context.out.message(`Waiting up to ten minutes for normal work: ${escapeControls(health.message)}`);
      isFailureShown = true;
    }
    await context.progress.during(`Watching: ${reasons[0]}`, () => wait(pollIntervalMs));
  }
}

/** A changeset can span configs and environments, and work with the others says nothing about this one. */
async function fetchReaders(
  { api }: Context,
  { project, key, modIndex }: AwaitedVersion,
): Promise<readonly ApiSchemas['AppHealthDto'][]> {
  const query = { projectId: project.id, index: modIndex, key };
  const { items } = await api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', query);
  return items[0]?.health?.apps.filter(({ projectId }) => projectId === project.id) ?? [];
}

/** A fix stays `failing-before`, but its measured time grows once the app has recovered. */
const canImprove = ({ state, until }: ApiSchemas['ChangeHealthDto']): boolean =>
  state === 'watching' || (state === 'failing-before' && Date.now() < Date.parse(until) + reportDelayMs);

function cannotTell({ label }: AwaitedVersion, reasons: readonly string[]): never {
  abortCommand('differs', hangingIndent([`Cannot tell whether ${label} is healthy:`, ...reasons.map(escapeControls)]));
}

/** Returns the change that published the version. Fails if an app got worse after it, even if that has recovered. */
export async function requireNotWorse({ api, targetFlags }: Context, target: AwaitedVersion): Promise<Change> {
  const query = { projectId: target.project.id, index: target.modIndex };
  const page = await api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', query).catch(ignoreUnsupported);
  if (!page) cannotTell(target, ['This server does not watch changes. Upgrade all nodes to 0.7.0 or later.']);
  const change = page.items[0] ?? cannotTell(target, ['The server has no record of this change.']);
  const { apps = [], suspects = [] } = change.health ?? {};
  const worseApps = apps.filter(({ state }) => state === 'worse' || state === 'recovered');
  if (worseApps.length === 0) return change;
  return abortCommand('differs', [
    ...hangingIndent([`Worse after ${target.label}:`, ...worseApps.map(({ message }) => escapeControls(message))]),
    ...(suspects.length > 1 ? [`Suspects in cg activity, most likely first: ${suspects.join(', ')}.`] : []),
    describeUndo(change, targetFlags),
  ]);
}

function describeUndo({ index, isUndone, rotation, undoableSecret }: Change, targetFlags: string): string {
  if (isUndone) return 'The change has been undone.';
  if (!rotation) return `To undo this change, run: cg undo ${index}${targetFlags}`;
  return undoableSecret
    ? `To undo this rotation, run: cg secret undo ${rotation.name}${targetFlags}`
    : `The rotation is already undone, or its previous value is not kept. To set a value, run: cg secret set ${rotation.name}${targetFlags}`;
}

/** The server keeps measuring after a later version, which may have fixed this one. */
async function requireCurrentUntil({ api }: Context, target: AwaitedVersion, until: number): Promise<void> {
  let successor: Revision | undefined;
  for await (const revision of listRevisions(api, target.project, target.key, { pageSize: 10, content: false })) {
    if (revision.modIndex <= target.modIndex) break;
    successor = revision;
  }
  if (successor && Date.parse(successor.createdAt) < until)
    cannotTell(target, [`Version ${successor.version} replaced it too soon. Wait for the current version instead.`]);
}
