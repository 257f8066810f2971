import type { ProblemCode } from '../../common/problems/problems';
import { reject, type RejectionDetail } from '../../common/problems/rejected';
import { anyone, defineCommand } from './command';

export interface RecordRejection {
  readonly code: ProblemCode;
  /** Must not quote config content, because it cannot be erased from the stored outcome. */
  readonly detail: RejectionDetail;
}

/**
 * Stores a rejection that the proposer found as the outcome of its request, unless another attempt of that request
 * reaches the log first. It needs no permission, because it changes nothing else and command IDs are scoped to the caller.
 */
export const recordRejection = defineCommand<RecordRejection, never>({
  type: 'outcome.reject',
  version: 1,
  since: 4,
  requires: anyone,
  allowsApiTokens: true,
  isAudited: false,
  apply: (_state, { code, detail }) => reject(code, detail),
  audit: ({ code }) => ({ subject: { type: 'outcome', id: code }, summary: `Rejected a request with ${code}.` }),
});
