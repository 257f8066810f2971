import { setTimeout as wait } from 'node:timers/promises';
import { formatApp } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls } from '../../terminal/terminal-text';
import type { Context } from '../shared/command';
import { fetchInstances, type Instances } from './pending-restarts';
import { type AwaitedVersion, describeUndo } from './wait-for-health';

type AppRestarts = ApiSchemas['AppRestartsDto'];

const reportDelayMs = 2_500;

/** Leaves out the apps whose turns only try a rollout's candidates. */
export const selectRestarts = ({ restarts = [] }: Pick<Instances, 'restarts'>): readonly AppRestarts[] =>
  restarts.filter(({ instances, changes }) => instances.length === 0 || changes.length > 0);

export const describeTurns = (restarts: AppRestarts): string =>
  escapeControls(`${formatApp(restarts)}: ${restarts.text}`);

/** The server stops the restarts if a turn takes too long, so a turn that is held counts as progress. */
export const isProgressing = ({ state, instances }: AppRestarts): boolean =>
  state === 'restarting' && instances.length > 0;

export const isStopped = ({ state }: AppRestarts): boolean => state === 'stopped';

/** A start can fail before the other instances have reported that they wait, so this counts them a moment later. */
export async function requireNotStopped(context: Context, target: AwaitedVersion): Promise<void> {
  await wait(reportDelayMs);
  const stopped = selectRestarts(await fetchInstances(context.api, target.project.id, target.key)).filter(isStopped);
  const [first] = stopped;
  if (first) abortCommand('differs', [...stopped.map(describeTurns), await describeWayOut(context, target, first)]);
}

/** The change that failed can be an earlier one, or that of another config. */
async function describeWayOut(
  { api, targetFlags }: Context,
  { project, modIndex }: AwaitedVersion,
  { stop, changes: [index = modIndex] }: AppRestarts,
): Promise<string> {
  if (stop?.kind === 'gone') return 'If that instance is lost, restart any instance to continue.';
  // The newest change may be a harmless edit on top of the failing value, which its undo would return to.
  if (stop?.kind === 'worse') return `To restore the last good values, run: cg restore --last-good${targetFlags}`;
  const { items } = await api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', { projectId: project.id, index });
  const [change] = items;
  return change ? describeUndo(change, targetFlags) : "See that instance's log.";
}
