import { truncate } from '@config-guardian/values';
import { persistently } from '../api/persistent-write';
import { hasCode } from '../api/problem';
import type { RequestDraft, WholeRequest } from '../api/requests';
import { leaveRequest, spreadRequest } from '../api/requests';
import { TextLink } from '../ui/links';
import { Moment } from '../ui/moment';
import { tellDone, tellTrouble } from '../ui/notices';

const longestTitle = 200;

/** Truncates a change request title to the maximum length. */
export const shortTitle = (title: string): string => truncate(title, longestTitle);

export const approvalsOf = (count: number): string => (count === 1 ? '1 approval' : `${count} approvals`);

function Outcome({ request }: { request: WholeRequest }) {
  const { state, publishAt, until, timeZone, approvalsNeeded, approvals } = request;
  const end = until !== null && (
    <>
      , until <Moment time={until} timeZone={timeZone} />
    </>
  );
  if (state === 'published') return <>Published{end}.</>;
  const missing = approvalsNeeded - approvals.length;
  return (
    <>
      {missing > 0 ? `Your change request is waiting for ${approvalsOf(missing)}` : 'Your change request is pending'}
      {publishAt !== null && (
        <>
          {missing > 0 ? ' and is scheduled for ' : ' until '}
          <Moment time={publishAt} timeZone={timeZone} />
        </>
      )}
      .
    </>
  );
}

const staysMs = 15_000;

/** Reports the state of a newly opened change request, with a link to it. */
export function tellAsked(request: WholeRequest): void {
  spreadRequest(request);
  const message = (
    <>
      <Outcome request={request} />{' '}
      <TextLink
        to="/projects/$projectId/requests/$requestId"
        params={{ projectId: request.projectIds[0] ?? '', requestId: request.id }}
        underline="always"
        inherit
      >
        View change request
      </TextLink>
    </>
  );
  tellDone(message, undefined, staysMs);
}

/**
 * Error handler for changes that have no dialog. If the project requires approval, the notification offers to open a
 * change request.
 */
export function tellRefusal(error: unknown, wanted: () => RequestDraft | Promise<RequestDraft>): void {
  if (!hasCode(error, 'approval-required')) return tellTrouble(error);
  const ask = async (): Promise<WholeRequest> => {
    const body = await wanted();
    return persistently((header) => leaveRequest(body, header));
  };
  tellTrouble(new Error('This change requires approval.'), {
    label: 'Request approval',
    run: () => void ask().then(tellAsked, tellTrouble),
  });
}
