import { type ChangeRequest, type ChangeRequestDetails, shortId } from '../../change-requests/change-request';
import { describeTiming, nameRequest } from '../../change-requests/remaining-requests';
import type { Context } from '../../shared/command';
import { applyTitlePrefix } from '../git/commit-notes';
import { awaitsPublication } from '../merge-base/published-requests';

/** Selects the unpublished change requests that earlier runs of `cg apply` have opened. */
export const earlierAppliesIn = (requests: readonly ChangeRequest[]): readonly ChangeRequest[] =>
  requests.filter((request) => request.title.startsWith(applyTitlePrefix) && awaitsPublication(request));

/** Reports which change requests of earlier applies this run has withdrawn, and which are still pending. */
export async function reportEarlierApplies(
  { api, out, targetFlags }: Context,
  pendingBeforeRun: readonly ChangeRequest[],
): Promise<void> {
  for (const request of earlierAppliesIn(pendingBeforeRun)) {
    const { state } = await api.get<ChangeRequestDetails>(`/v1/requests/${request.id}`);
    const name = nameRequest(request);
    const timing = describeTiming(request);
    if (state === 'withdrawn')
      out.message(`Withdrew change request ${name}, which was ${timing}. The new one takes its place.`);
    else if (awaitsPublication({ state }))
      out.message(
        `Change request ${name} is still ${timing}. To withdraw it, run: cg withdraw ${shortId(request)}${targetFlags}`,
      );
  }
}
