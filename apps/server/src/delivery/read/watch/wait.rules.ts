import { reject } from '../../../common/problems/rejected';
import { parseDuration } from '@config-guardian/values';

/** The parameters of a long poll, which waits for a change after an index. */
export interface LongPollOptions {
  readonly afterIndex: number;
  readonly waitMs: number;
}

const defaultWaitMs = 30_000;
/** Proxies rarely keep an idle connection open for longer. */
export const maxWaitMs = 300_000;

/** Parses the long polling parameters. Returns undefined for a read that does not wait. */
export function parseWait(query: { readonly waitIndex?: string; readonly wait?: string }): LongPollOptions | undefined {
  const { waitIndex, wait } = query;
  if (waitIndex === undefined) {
    if (wait !== undefined)
      reject('validation-failed', { errors: [{ parameter: 'wait', message: 'requires waitIndex' }] });
    return undefined;
  }
  const waitMs = wait === undefined ? defaultWaitMs : (parseDuration(wait) ?? Number.NaN);
  if (!(waitMs <= maxWaitMs))
    reject('validation-failed', {
      errors: [{ parameter: 'wait', message: 'must be a duration of at most 5m, such as 30s' }],
    });
  return { afterIndex: Number(waitIndex), waitMs };
}
