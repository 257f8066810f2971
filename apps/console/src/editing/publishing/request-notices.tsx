import { formatCount, truncate } from '@config-guardian/values';
import { retryWrite } from '../../api/retry-write';
import { hasCode, messageOf } from '../../api/problem';
import {
  cacheRequest,
  type ChangeRequestDetail,
  type ChangeRequestInput,
  configsOf,
  openRequest,
} from '../../api/change-requests';
import { RequestLink } from '../../ui/links';
import { ScheduledTime } from '../../ui/scheduled-time';
import { reportPublished } from './pending-restarts';
import { notifySuccess, notifyError, notifyWarning } from '../../ui/notices';

const maxTitleLength = 200;

/** Truncates a change request title to the maximum length. */
export const truncateTitle = (title: string): string => truncate(title, maxTitleLength);

function RequestStatusText({ request }: { request: ChangeRequestDetail }) {
  const { state, publishAt, until, timeZone, approvalsNeeded, approvals, approvalProgress } = request;
  const expiryText = until !== null && (
    <>
      , until <ScheduledTime time={until} timeZone={timeZone} />
    </>
  );
  if (state === 'published') return <>Published{expiryText}.</>;
  if (request.rollout) return <>The rollout {request.rollout.state === 'halted' ? 'was halted' : 'has started'}.</>;
  const missingApprovals = approvalsNeeded - approvals.length;
  const awaited = approvalProgress
    ? `approval in ${formatCount(approvalProgress.projects - approvalProgress.approvedProjects, 'project')}`
    : formatCount(missingApprovals, 'approval');
  return (
    <>
      {missingApprovals > 0 ? `Your change request is waiting for ${awaited}` : 'Your change request is waiting'}
      {publishAt !== null && (
        <>
          {missingApprovals > 0 ? ' and is scheduled for ' : ' until '}
          <ScheduledTime time={publishAt} timeZone={timeZone} />
        </>
      )}
      .
    </>
  );
}

const noticeDurationMs = 15_000;

/** Reports the state of a newly opened change request, with a link to it. */
function notifyRequestOpened(request: ChangeRequestDetail): void {
  const message = (
    <>
      <RequestStatusText request={request} />{' '}
      <RequestLink projectId={request.projectIds[0] ?? ''} requestId={request.id} label="View change request" />
    </>
  );
  if (request.rollout?.state === 'halted') notifyWarning(message);
  else if (request.state === 'published') reportPublished(message, configsOf(request));
  else notifySuccess(message, undefined, noticeDurationMs);
}

/** One change request, or several if the changes do not fit in one. */
export type RequestInputs = ChangeRequestInput | readonly ChangeRequestInput[];

export type SendRequest = typeof openRequest;

/** Opens the change requests in order, and reports each unless `isSilent`. Rejects only if none was opened. */
export async function openRequests(
  inputs: RequestInputs,
  options: Partial<ChangeRequestInput>,
  isSilent?: (request: ChangeRequestDetail) => boolean,
  send: SendRequest = openRequest,
): Promise<readonly ChangeRequestDetail[]> {
  const bodies = [inputs].flat();
  const opened: ChangeRequestDetail[] = [];
  try {
    for (const body of bodies) {
      const request = await retryWrite((header, query) => send({ ...body, ...options }, header, query));
      opened.push(request);
      cacheRequest(request);
      if (!isSilent?.(request)) notifyRequestOpened(request);
    }
  } catch (error) {
    if (opened.length === 0) throw error;
    notifyWarning(`Only ${opened.length} of ${bodies.length} change requests were opened. ${messageOf(error)}`);
  }
  return opened;
}

type BuildRequest = () => RequestInputs | Promise<RequestInputs>;

export function offerChangeRequest(buildRequest: BuildRequest): void {
  const submit = async () => openRequests(await buildRequest(), { publishOnApproval: true });
  notifyError(new Error('This change requires approval.'), {
    label: 'Request approval',
    run: () => void submit().catch(notifyError),
  });
}

/**
 * Error handler for changes that have no dialog. If the project requires approval, the notification offers to open a
 * change request.
 */
export const notifyRejection = (error: unknown, buildRequest: BuildRequest): void =>
  hasCode(error, 'approval-required') ? offerChangeRequest(buildRequest) : notifyError(error);
