import type { ChangeRequest } from '../../api/requests';
import { withOwnTimes } from '../../ui/moment';

/**
 * Why a change request cannot be published, if anything blocks it. The text comes from the node, unless a user rejected
 * or withdrew the request.
 */
export const problemOf = ({ state, problem }: Pick<ChangeRequest, 'state' | 'problem'>): string | null =>
  problem === null || state === 'rejected' || state === 'withdrawn' ? problem : withOwnTimes(problem);
