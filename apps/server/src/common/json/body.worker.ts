import { Rejected } from '../problems/rejected';
import type { RejectionCode, RejectionDetail } from '../problems/rejected';
import { handleJobs } from '../threads/thread-messages';
import type { BodyParts, ReadBodyRequest } from './body-parts';
import { splitBody } from './body-parts';
import { readBody } from './read-body';

export type ReadBodyReply =
  | { readonly kind: 'read'; readonly parts: BodyParts }
  | { readonly kind: 'rejected'; readonly code: RejectionCode; readonly detail: RejectionDetail };

// The worker thread of `LargeBodyParser`: parses one request body per job.
handleJobs((request: ReadBodyRequest): ReadBodyReply => {
  try {
    return { kind: 'read', parts: splitBody(readBody(request)) };
  } catch (error) {
    if (error instanceof Rejected) return { kind: 'rejected', code: error.code, detail: error.detail };
    throw error;
  }
});
