// Reports the change requests that a command has left as they were, or has affected as a side effect.
import type { Context } from '../shared/command';
import { type ChangeRequest, shortId } from './change-request';
import { warnAboutFailedCheck } from './failed-checks';
import { listPending } from './find-request';
import { formatTime } from '../../terminal/time-arguments';

type ReportContext = Pick<Context, 'api' | 'out'>;

export const listPendingIfPossible = async (context: ReportContext, projectId?: string) =>
  (await listPending(context.api, projectId).catch(warnAboutFailedCheck(context, 'open change requests'))) ?? [];

export const nameRequest = (request: ChangeRequest): string => `${shortId(request)} (${request.title})`;

export function describeTiming({ publishAt, timeZone, rollout }: ChangeRequest): string {
  if (rollout?.state === 'running' || rollout?.state === 'paused') return 'rolling out';
  return publishAt === null ? 'open' : `scheduled for ${formatTime(publishAt, timeZone)}`;
}

/** Names the running temporary changes, for commands that skip unchanged values and so cannot extend or keep them. */
export function reportRunningChanges({ out }: Pick<Context, 'out'>, requests: readonly ChangeRequest[]): void {
  const lines = requests.flatMap((request) =>
    request.isLive && request.until !== null
      ? `The temporary change ${nameRequest(request)} still expires on ${formatTime(request.until, request.timeZone)}.`
      : [],
  );
  if (lines.length > 0)
    out.message([
      ...lines,
      "To change that, run cg set 'KEY#/path' VALUE with the current value: with --until for another time, or without it to keep the value.",
    ]);
}

/** Runs a change of a schema, secret, user or protection, and warns about the change requests that it has blocked. */
export async function warnAboutBlockedRequests<Result>(
  context: ReportContext,
  projectId: string | undefined,
  change: () => Promise<Result>,
): Promise<Result> {
  const before = new Map((await listPendingIfPossible(context, projectId)).map((request) => [request.id, request]));
  const result = await change();
  for (const request of before.size === 0 ? [] : await listPendingIfPossible(context, projectId)) {
    const earlier = before.get(request.id);
    const hasLostApproval = earlier?.state === 'approved' && request.state === 'open';
    if (hasLostApproval || (request.isInvalid && !earlier?.isInvalid))
      context.out.message(
        `Warning: change request ${nameRequest(request)} is ${describeTiming(request)}, but cannot be published now. ${request.problem ?? ''}`,
      );
  }
  return result;
}
