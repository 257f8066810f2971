import { isDeepStrictEqual } from 'node:util';
import { formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { type ChangeRequestDetails, describeContent, shortId } from '../change-requests/change-request';
import { abortCommand } from '../../terminal/command-error';
import {
  awaitChangeRequest,
  describeFollowHint,
  fetchRollout,
  followRollout,
  hasStarted,
  retryDuringOutage,
  type RolloutContext,
  startsAutomatically,
  withExitNotice,
} from './follow-rollout';
import {
  describeBystanders,
  describeEarlierHalt,
  describeEnd,
  describeRuleOptions,
  hasEnded,
  type Rollout,
  rolloutId,
} from './rollout';
import type { RolloutOptions } from './rollout-options';
import { warnAboutRollout } from './rollout-warnings';
import { formatStages } from './stages';

export type Safeguards = ApiSchemas['SafeguardsDto'];

export const fetchSafeguards = (api: Api, projectId: string): Promise<Safeguards> =>
  api.get<Safeguards>(`/v1/projects/${projectId}/safeguards`);

/** Returns the `stages`, `checks`, `ignore` and `requireWork` of a new change request. */
export async function toRolloutFields(
  api: Api,
  projectId: string | undefined,
  { stages, check: checks, ignore, requireWork }: RolloutOptions,
): Promise<Pick<ChangeRequestDetails, 'stages' | 'checks'> & Pick<RolloutOptions, 'ignore' | 'requireWork'>> {
  if (stages === undefined || projectId === undefined) return {};
  const { defaultStages, requireWork: isWorkEnforced } = await fetchSafeguards(api, projectId);
  if (requireWork === false && isWorkEnforced)
    abortCommand('failed', "The project's safeguards require work in every rollout. Remove --no-require-work.");
  return {
    stages: stages === true ? defaultStages : stages,
    ...(checks && { checks }),
    ...(ignore && { ignore }),
    ...(requireWork !== undefined && { requireWork }),
  };
}

/** Whether an existing change request has the rollout that the options ask for. */
export const hasRequestedStages = (
  request: ChangeRequestDetails,
  { stages, check = [], ignore, requireWork }: RolloutOptions,
): boolean =>
  request.stages !== undefined &&
  (stages === true || isDeepStrictEqual(request.stages, stages)) &&
  isDeepStrictEqual(request.checks, check) &&
  isDeepStrictEqual(new Set(request.ignore), new Set(ignore)) &&
  request.requireWork === requireWork;

export const startRollout = (
  { api }: RolloutContext,
  { id: requestId, hash }: ChangeRequestDetails,
  { unstaged }: RolloutOptions,
): Promise<Rollout> => api.change('POST', '/v1/rollouts', { requestId, hash, unstaged });

/** Prints the diff, unless the output is the one JSON document at the end. */
export function showDiff({ out }: RolloutContext, request: ChangeRequestDetails): void {
  if (out.format === undefined || out.format === 'table') out.differences(request, describeContent(request));
}

/** Follows a rollout that has just started. With `--detach`, prints `detachedResult` and returns. */
export async function reportStarted(
  context: RolloutContext,
  rollout: Rollout,
  detachedResult: object | undefined,
): Promise<void> {
  const { out, targetFlags } = context;
  const id = rolloutId(rollout);
  if (!hasEnded(rollout))
    out.message([
      `Started rollout ${id} in stages ${formatStages(rollout.stages)}.`,
      ...describeRuleOptions(rollout),
      ...describeEarlierHalt(rollout),
    ]);
  if (!detachedResult) return followRollout(context, rollout);
  out.object(detachedResult, '');
  if (rollout.state === 'halted') abortCommand('differs', describeEnd(rollout, targetFlags));
  out.message(
    hasEnded(rollout)
      ? describeEnd(rollout, targetFlags)
      : [...describeBystanders(rollout), describeFollowHint(id, targetFlags)],
  );
}

/** Implements `--stages` for a change request that is open: waits for its approvals, starts it and follows it. */
export async function rollOut(
  context: RolloutContext,
  opened: ChangeRequestDetails,
  options: RolloutOptions,
): Promise<void> {
  const { api, out, targetFlags } = context;
  const id = shortId(opened);
  const isReady = (request: ChangeRequestDetails): boolean =>
    request.state === 'approved' && !startsAutomatically(request);
  const nextStep = startsAutomatically(opened)
    ? `The server starts its rollout. ${describeFollowHint(id, targetFlags)}`
    : `To start its rollout, run: cg rollout start ${id}${options.unstaged ? ' --unstaged' : ''}${targetFlags}`;
  showDiff(context, opened);
  await warnAboutRollout(context, opened);
  if (!hasStarted(opened) && !isReady(opened)) {
    const approvals = `needs ${formatCount(opened.approvalsNeeded, 'approval')}: cg approve ${id}`;
    out.message(`Change request ${id} ${opened.state === 'open' ? approvals : 'is open.'}`);
    if (options.detach) {
      out.object(opened, '');
      return out.message(nextStep);
    }
  }
  const notice = [
    `Change request ${id} stays open. ${nextStep}`,
    `To withdraw it, which also halts its rollout, run: cg withdraw ${id}${targetFlags}`,
  ];
  const rollout = await withExitNotice(context, notice, async () => {
    const request = await awaitChangeRequest(context, opened, isReady);
    return hasStarted(request) ? fetchRollout(context, request.id) : startOrWithdraw(context, request, options);
  });
  await reportStarted(context, rollout, options.detach && (await api.get<object>(`/v1/requests/${opened.id}`)));
}

/** If the start is refused, withdraws the change request, unless that would discard approvals. */
async function startOrWithdraw(
  context: RolloutContext,
  request: ChangeRequestDetails,
  options: RolloutOptions,
): Promise<Rollout> {
  const { api } = context;
  try {
    return await retryDuringOutage(context, () => startRollout(context, request, options));
  } catch (error) {
    if (!(error instanceof ApiError) || error.status >= 500) throw error;
    // Another user may have started it, or an attempt whose response was lost.
    const current = await api.get<ChangeRequestDetails>(`/v1/requests/${request.id}`);
    if (hasStarted(current)) return fetchRollout(context, request.id);
    if (current.approvals.length > 0 || current.hash !== request.hash) throw error;
    await api.change('POST', `/v1/requests/${request.id}/withdraw`, { note: 'Its rollout could not start.' });
    return abortCommand(error.isContentError ? 'differs' : 'failed', [
      // The item's index means nothing to the user, and the diff above shows the errors of each config.
      ...error.lines.map((line) => line.replace(/^\/items\/\d+:? /, '')),
      `The rollout did not start, and change request ${shortId(request)} was withdrawn.`,
    ]);
  }
}

/** Separate rollouts would try the parts of one change on different instances. */
export function requireOneRollout({ stages }: RolloutOptions, isSplit: boolean): void {
  if (stages && isSplit)
    abortCommand(
      'failed',
      'Nothing was changed: these changes do not fit in one rollout. Change fewer configs at a time.',
    );
}
