import { truncate } from '@config-guardian/values';
import { persistently } from '../api/persistent-write';
import { hasCode } from '../api/problem';
import type { RequestDraft, WholeRequest } from '../api/requests';
import { leaveRequest, spreadRequest } from '../api/requests';
import { TextLink } from '../ui/links';
import { Moment } from '../ui/moment';
import { tellDone, tellTrouble } from '../ui/notices';

const longestTitle = 200;

/** The title of a request, which says what it is about to those who have many of them. */
export const shortTitle = (title: string): string => truncate(title, longestTitle);

export const approvalsOf = (count: number): string => (count === 1 ? 'one approval' : `${count} approvals`);

function Outcome({ request }: { request: WholeRequest }) {
  const { state, publishAt, until, timeZone, approvalsNeeded, approvals } = request;
  const end = until !== null && (
    <>
      , until <Moment time={until} timeZone={timeZone} />
    </>
  );
  if (state === 'published') return <>It is published{end}.</>;
  const missing = approvalsNeeded - approvals.length;
  return (
    <>
      {missing > 0 ? `Your request waits for ${approvalsOf(missing)}` : 'Your request waits'}
      {publishAt !== null && (
        <>
          {missing > 0 ? ', then until ' : ' until '}
          <Moment time={publishAt} timeZone={timeZone} />
        </>
      )}
      .
    </>
  );
}

const staysMs = 15_000;

/** Says what became of a request that was just left, with the way to it. */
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
        See the request
      </TextLink>
    </>
  );
  tellDone(message, undefined, staysMs);
}

/**
 * For changes that have no dialog of their own: if the project takes them only with approvals, the message says so, and
 * asks for them when the user wants that.
 */
export function tellRefusal(error: unknown, wanted: () => RequestDraft | Promise<RequestDraft>): void {
  if (!hasCode(error, 'approval-required')) return tellTrouble(error);
  const ask = async (): Promise<WholeRequest> => {
    const body = await wanted();
    return persistently((header) => leaveRequest(body, header));
  };
  tellTrouble(new Error('Other people have to approve this first.'), {
    label: 'Ask for approval',
    run: () => void ask().then(tellAsked, tellTrouble),
  });
}
