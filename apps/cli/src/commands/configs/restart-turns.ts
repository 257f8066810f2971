import { setTimeout as wait } from 'node:timers/promises';
import { formatApp } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls } from '../../terminal/terminal-text';
import type { Context } from '../shared/command';
import { findWaysBack } from './last-good-advice';
import { fetchInstances, type Instances } from './pending-restarts';
import { type AwaitedVersion, describeUndo, fetchChange } from './wait-for-health';

type AppRestarts = ApiSchemas['AppRestartsDto'];

const reportDelayMs = 2_500;
/** Turns pause while new values are on trial, and while failing requests await a verdict. */
const maxPauseMs = 900_000;

/** Leaves out the apps whose turns only try a rollout's candidates. */
export const selectRestarts = ({ restarts = [] }: Pick<Instances, 'restarts'>): readonly AppRestarts[] =>
  restarts.filter(({ instances, changes }) => instances.length === 0 || changes.length > 0);

export const describeTurns = (restarts: AppRestarts): string =>
  escapeControls(`${formatApp(restarts)}: ${restarts.text}`);

/**
 * Returns a function that says whether restarts in turns are under way. The server stops them if a turn takes too long,
 * so only a pause between turns needs a limit here.
 */
export function trackProgress(startedAt: number): (restarts: readonly AppRestarts[], now: number) => boolean {
  let lastTurnAt = startedAt;
  return (restarts, now) => {
    const running = restarts.filter(({ state }) => state === 'restarting');
    if (running.some(({ instances }) => instances.length > 0)) lastTurnAt = now;
    return running.length > 0 && now - lastTurnAt < maxPauseMs;
  };
}

export const isStopped = ({ state }: AppRestarts): boolean => state === 'stopped';

/** A start can fail before the other instances have reported that they wait, so this counts them a moment later. */
export async function requireNotStopped(context: Context, target: AwaitedVersion): Promise<void> {
  await wait(reportDelayMs);
  const stopped = selectRestarts(await fetchInstances(context.api, target.project.id, target.key)).filter(isStopped);
  const [first] = stopped;
  if (first)
    abortCommand('differs', [...stopped.map(describeTurns), ...(await describeWayOut(context, target, first))]);
}

/** The change that failed can be an earlier one, or that of another config. */
async function describeWayOut(
  context: Context,
  { project, modIndex }: AwaitedVersion,
  { stop, changes: [index = modIndex] }: AppRestarts,
): Promise<readonly string[]> {
  if (stop?.kind === 'gone') return ['If that instance is lost, restart any instance to continue.'];
  const change = await fetchChange(context, project, index);
  // The newest change may be a harmless edit on top of the failing value, which its undo would return to.
  const waysBack = stop?.kind === 'worse' || change?.rotation ? await findWaysBack(context, project) : [];
  if (waysBack.length > 0) return waysBack;
  // The verdict on a failed start, and with it the last good value of the secret, can come later than the stop.
  if (change?.undoableSecret)
    return [`To see whether the rotation can be undone, run: cg restore --last-good${context.targetFlags}`];
  return [change ? describeUndo(change, context.targetFlags) : "See that instance's log."];
}
