import { setTimeout as wait } from 'node:timers/promises';
import { formatTimeSpan } from '@config-guardian/values';
import { ApiError } from '../../api/api-error';
import { ConnectionError } from '../../api/connection-error';
import { withFlagNames } from '../../api/policy-errors';
import { type ChangeRequestDetails, describeUpdateHint, shortId } from '../change-requests/change-request';
import type { Context } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import { dieBySignal, isStopSignal, type Signal, withSignalHandler } from '../../terminal/signals';
import { describeNewWarnings } from './evidence';
import {
  describeBystanders,
  describeCurrentStage,
  describeEnd,
  describeHaltTime,
  describeHolderCounts,
  describeStage,
  hasEnded,
  listNames,
  type Rollout,
  rolloutId,
} from './rollout';

export interface RolloutContext extends Pick<Context, 'api' | 'out' | 'targetFlags'> {
  /** Describes the other work of the command, in case a signal ends it. */
  readonly exitNotice?: readonly string[];
}

const pollIntervalMs = 1_000;
const maxOutageMs = 10 * 60_000;

/** Includes the 502 of a load balancer that has no node left. */
const isOutage = (error: unknown): error is Error =>
  error instanceof ConnectionError || (error instanceof ApiError && (error.isTemporary || error.status === 502));

/** Repeats a call while the cluster is unreachable, has no leader or is not ready. */
export async function retryDuringOutage<T>(
  { out }: RolloutContext,
  call: () => Promise<T>,
  timeoutMs = maxOutageMs,
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (let isReported = false; ; isReported = true) {
    try {
      return await call();
    } catch (error) {
      if (!isOutage(error) || performance.now() > deadline) throw error;
      if (!isReported) out.message(`Retrying for up to ${formatTimeSpan(timeoutMs)}: ${error.message}`);
    }
    await wait(pollIntervalMs);
  }
}

/** Prints `notice` if a signal or a failed API call ends `work`, so that the user knows what is left on the server. */
export function withExitNotice<T>(
  { out, exitNotice = [] }: RolloutContext,
  notice: readonly string[],
  work: () => Promise<T>,
): Promise<T> {
  const onSignal = (signal: Signal): void => {
    if (!isStopSignal(signal) && signal !== 'SIGHUP') return;
    out.message([...(process.stderr.isTTY ? [''] : []), ...notice, ...exitNotice]);
    dieBySignal(signal);
  };
  return withSignalHandler(onSignal, work).catch((error: unknown) => {
    // Callers must not mistake this for a rejection of their write, and retry or reword it.
    if (error instanceof ApiError)
      abortCommand(error.status === 401 ? 'login-needed' : 'failed', [...error.lines, ...notice]);
    if (error instanceof ConnectionError) abortCommand('failed', [error.message, ...notice]);
    throw error;
  });
}

export const hasStarted = ({ rollout, state }: ChangeRequestDetails): boolean =>
  rollout !== undefined || state === 'published';

/** Whether the server starts the rollout itself, at its scheduled time or with its last approval. */
export const startsAutomatically = ({ publishAt, publishOnApproval }: ChangeRequestDetails): boolean =>
  publishAt !== null || publishOnApproval === true;

export const describeFollowHint = (id: string, targetFlags: string): string =>
  `To follow it, run: cg rollout status ${id} --follow${targetFlags}`;

/** Polls a change request until its rollout has started or `isReady` accepts it. Fails if it can no longer start. */
export async function awaitChangeRequest(
  context: RolloutContext,
  initial: ChangeRequestDetails,
  isReady: (request: ChangeRequestDetails) => boolean = () => false,
): Promise<ChangeRequestDetails> {
  let [request, lastLine] = [initial, ''];
  while (!hasStarted(request)) {
    requireStartable(request, initial.hash);
    if (isReady(request)) break;
    const line = `Waiting: ${request.problem ?? 'The change has not been started yet.'}`;
    if (line !== lastLine) context.out.message(line);
    lastLine = line;
    await wait(2 * pollIntervalMs);
    request = await retryDuringOutage(context, () => context.api.get(`/v1/requests/${initial.id}`));
  }
  return request;
}

function requireStartable(request: ChangeRequestDetails, expectedHash: string): void {
  const { state, problem, isBehind, hash, events } = request;
  const prefix = `Stopped waiting: change request ${shortId(request)}`;
  if (state !== 'open' && state !== 'approved') {
    const reason = withFlagNames(events.at(-1)?.note ?? problem ?? '');
    abortCommand('differs', `${prefix} ${state === 'failed' ? 'failed' : `was ${state}`}. ${reason}`.trim());
  }
  if (isBehind) abortCommand('differs', `${prefix} is outdated. ${problem ?? ''} ${describeUpdateHint(request)}`);
  if (hash !== expectedHash)
    abortCommand('differs', `${prefix} was edited. To review it, run: cg requests show ${shortId(request)}`);
}

export const fetchRollout = (context: RolloutContext, requestId: string): Promise<Rollout> =>
  retryDuringOutage(context, () => context.api.get(`/v1/rollouts/${requestId}`));

/** Prints the progress of a rollout until it ends. Fails with exit code 1 if it halts. */
export async function followRollout(context: RolloutContext, initial: Rollout): Promise<void> {
  const { out, targetFlags } = context;
  const id = rolloutId(initial);
  const notice = [
    `Stopped following. The rollout goes on. ${describeFollowHint(id, targetFlags)}`,
    `To halt it, run: cg rollout halt ${id}${targetFlags}`,
  ];
  let rollout = initial;
  await withExitNotice(context, notice, async () => {
    let previous: Rollout | undefined;
    while (!hasEnded(rollout)) {
      out.message(describeProgress(previous, rollout));
      await wait(pollIntervalMs);
      [previous, rollout] = [rollout, await fetchRollout(context, rollout.requestId)];
    }
    if (previous) out.message(describeMissedStages(previous, rollout, rollout.stage));
  });
  out.object(rollout, '');
  if (rollout.state === 'halted') {
    // A failed lookup must not hide the halt.
    const added = rollout.apps.some(({ mayKeepAddedFields }) => mayKeepAddedFields)
      ? await context.api
          .get<ChangeRequestDetails>(`/v1/requests/${rollout.requestId}`)
          .then(describeAddedFields, () => [])
      : [];
    abortCommand('differs', [...describeEnd(rollout, targetFlags), ...added]);
  }
  out.message(describeEnd(rollout, targetFlags));
}

/** A short stage can pass between two polls, or during an outage. */
const describeMissedStages = (previous: Rollout, rollout: Rollout, lastStage: number): readonly string[] =>
  Array.from({ length: lastStage - previous.stage }, (_, offset) =>
    describeStage(rollout, previous.stage + offset + 1),
  );

/** The counts in a reason for waiting change with every health report. */
const withoutCounts = (text: string | null): string | undefined =>
  text?.replace(/(?<=^| )\d[\d,]* (of [\d,]+|ms\b)/g, '');

/** Returns the lines for whatever has changed since the previous poll. */
export function describeProgress(previous: Rollout | undefined, rollout: Rollout): readonly string[] {
  const { stage, waitingFor, bystanderCount } = rollout;
  const isNewStage = stage !== previous?.stage;
  const holderCounts = describeHolderCounts(rollout);
  const hasNewCounts = !previous || isNewStage || holderCounts !== describeHolderCounts(previous);
  const hasNewReason = isNewStage || withoutCounts(waitingFor) !== withoutCounts(previous.waitingFor);
  // Almost every stage waits a moment for its last health reports, which is no reason to announce a halt.
  const hasNewHaltTime = rollout.waitingCause !== 'health' && (hasNewReason || !previous.haltsAt);
  const haltTime = hasNewHaltTime ? describeHaltTime(rollout) : [];
  const notes = [...haltTime, ...describeNewWarnings(previous, rollout)];
  return [
    ...(bystanderCount > (previous?.bystanderCount ?? 0) ? describeBystanders(rollout) : []),
    ...(previous ? describeMissedStages(previous, rollout, stage - 1) : []),
    ...(isNewStage ? [describeCurrentStage(rollout)] : []),
    ...(hasNewCounts ? [`  Instances with the change: ${holderCounts || 'none'}`] : []),
    ...(waitingFor !== null && hasNewReason ? [`  Waiting: ${waitingFor}`] : []),
    ...notes.map((line) => `  ${line}`),
  ];
}

/** A service that merges new values into its old ones keeps an added field after a halt. */
function describeAddedFields({ items }: ChangeRequestDetails): readonly string[] {
  const fields = items.flatMap(({ key, changes }) =>
    changes.filter(({ kind, positions }) => kind === 'added' && !positions).map(({ pointer }) => `${key}#${pointer}`),
  );
  if (fields.length === 0) return [];
  return [
    `The change added ${listNames(fields)}. Restart services that keep removed fields, as Spring beans without @RefreshScope can.`,
  ];
}
