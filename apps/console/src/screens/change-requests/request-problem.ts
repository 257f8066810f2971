import type { ChangeRequest } from '../../api/change-requests';
import { localizeTimestamps } from '../../ui/scheduled-time';

/**
 * Why a change request cannot be published, if anything blocks it. The text comes from the node, unless a user rejected
 * or withdrew the request.
 */
export const blockingReasonOf = ({ state, problem }: Pick<ChangeRequest, 'state' | 'problem'>): string | null =>
  problem === null || state === 'rejected' || state === 'withdrawn' ? problem : localizeTimestamps(problem);
