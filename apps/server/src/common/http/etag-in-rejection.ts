import { Rejected } from '../problems/rejected';
import { matchEtag } from './etag';
import { type Conditions, failsIfNoneMatch } from './precondition';

/**
 * Adds the current ETag and a reason to the rejection for a failed If-Match or If-None-Match, because some resources
 * have no version to report. `apply` cannot add them, because the outcome of a released command must never change. For
 * a retried request, the current ETag is also more useful than the ETag at the time of the first attempt.
 */
export async function withEtagInRejection<T>(
  conditions: Conditions,
  currentEtag: () => string | undefined,
  write: Promise<T>,
): Promise<T> {
  try {
    return await write;
  } catch (error) {
    if (!(error instanceof Rejected) || error.detail.failedPrecondition !== 'if-match') throw error;
    const etag = currentEtag();
    if (etag === undefined) throw error;
    const hasVersion = error.detail.currentVersion !== undefined;
    const detail = explainFailure(conditions, etag, hasVersion) ?? error.detail.detail;
    throw new Rejected(error.code, { ...error.detail, ...(detail !== undefined && { detail }), etag });
  }
}

/** Returns undefined if the precondition failed only because of a concurrent change. */
function explainFailure(conditions: Conditions, etag: string, hasVersion: boolean): string | undefined {
  if (failsIfNoneMatch(conditions, etag))
    return 'The resource already exists and matches If-None-Match, so the change was not applied.';
  if (!isWeakened(conditions, etag)) return undefined;
  const advice = hasVersion ? 'Send expectedVersion instead, or the ETag without W/.' : 'Send it without W/.';
  return `The ETag in If-Match is current but weak (W/), and a weak ETag never matches. A compressing proxy may have added the prefix. ${advice}`;
}

/** Whether If-Match holds the current ETag in the weak form (W/) that some proxies produce. */
const isWeakened = ({ ifMatch }: Conditions, etag: string): boolean =>
  ifMatch?.includes('W/') === true && matchEtag(ifMatch, etag) !== undefined;
