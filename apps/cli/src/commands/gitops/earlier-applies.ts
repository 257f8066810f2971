import { shortId } from '../change-requests/change-request';
import type { ChangeRequest, ChangeRequestDetails } from '../change-requests/change-request';
import { describeTiming, nameRequest } from '../change-requests/remaining-requests';
import type { Context } from '../shared/command';
import { applyTitlePrefix } from './merged-commits';

/** Selects the unpublished change requests that earlier runs of `cg apply` have opened. */
export const earlierAppliesIn = (requests: readonly ChangeRequest[]): readonly ChangeRequest[] =>
  requests.filter(
    ({ title, state }) => title.startsWith(applyTitlePrefix) && (state === 'open' || state === 'approved'),
  );

/** Says for each of them whether this run has withdrawn it, or it will still be published. */
export async function reportEarlierApplies(
  { api, out, targetFlags }: Context,
  earlier: readonly ChangeRequest[],
): Promise<void> {
  for (const request of earlier) {
    const { state } = await api.get<ChangeRequestDetails>(`/v1/requests/${request.id}`);
    const [name, timing] = [nameRequest(request), describeTiming(request)];
    if (state === 'withdrawn')
      out.message(`Withdrew change request ${name}, which was ${timing}. The new one takes its place.`);
    else if (state === 'open' || state === 'approved')
      out.message(
        `Change request ${name} is still ${timing}. To withdraw it, run: cg withdraw ${shortId(request)}${targetFlags}`,
      );
  }
}
