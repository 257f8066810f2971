import { setTimeout as wait } from 'node:timers/promises';
import { formatApp, hasFailedRestart } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import { escapeControls } from '../../terminal/terminal-text';
import type { Context } from '../shared/command';
import { fetchInstances, type Instances } from './pending-restarts';
import { adviseOnStop } from './stop-advice';
import type { AwaitedVersion } from './wait-for-health';

type AppRestarts = ApiSchemas['AppRestartsDto'];

const reportDelayMs = 2_500;
/** Turns pause while new values are on trial, and while failing requests await a verdict. */
const maxPauseMs = 900_000;

const triesOnlyCandidates = ({ instances, changes }: AppRestarts): boolean =>
  instances.length > 0 && changes.length === 0;

/** Leaves out the apps whose turns only try a rollout's candidates, unless an instance has failed and is not back. */
export const selectRestarts = ({ restarts = [] }: Pick<Instances, 'restarts'>): readonly AppRestarts[] =>
  restarts.filter((app) => !triesOnlyCandidates(app) || hasFailedRestart(app));

export const describeTurns = (restarts: AppRestarts): string =>
  escapeControls(`${formatApp(restarts)}: ${restarts.text}`);

const hasTurnUnderWay = ({ instances, blockers = [] }: AppRestarts): boolean =>
  instances.some((holder) => !blockers.some(({ instance }) => instance === holder));

/**
 * Returns a function that says whether restarts in turns are under way. The server stops them if a turn takes too long,
 * so only a pause between turns needs a limit here.
 */
export function trackProgress(startedAt: number): (restarts: readonly AppRestarts[], now: number) => boolean {
  let lastTurnAt = startedAt;
  return (restarts, now) => {
    const running = restarts.filter(({ state }) => state === 'restarting');
    if (running.some(hasTurnUnderWay)) lastTurnAt = now;
    return running.length > 0 && now - lastTurnAt < maxPauseMs;
  };
}

/** The stop of a candidate needs no action, because its rollout halts. The instance is then awaited. */
export const isStopped = (app: AppRestarts): boolean => app.state === 'stopped' && !triesOnlyCandidates(app);

/** A start can fail before the other instances have reported that they wait, so this counts them a moment later. */
export async function requireNotStopped(context: Context, target: AwaitedVersion): Promise<void> {
  await wait(reportDelayMs);
  const stopped = selectRestarts(await fetchInstances(context.api, target.project.id, target.key)).filter(isStopped);
  const [first] = stopped;
  if (first)
    abortCommand('differs', [...stopped.map(describeTurns), ...(await adviseOnStop(context, target.project, first))]);
}
