// The checks around a write only produce warnings. A failed one does not block the write, but the user must know of it.
import { ApiError } from '../../api/api-error';
import type { Context } from '../shared/command';

/** Older servers reject routes, parameters and operations that they do not know. */
const unsupportedCodes: ReadonlySet<string> = new Set(['route-not-found', 'validation-failed', 'cluster-upgrading']);

export function ignoreUnsupported(error: unknown): undefined {
  if (error instanceof ApiError && unsupportedCodes.has(error.code)) return undefined;
  throw error;
}

/** Returns an error handler that reports a rejected check for `subject`. */
export const warnAboutFailedCheck =
  ({ out }: Pick<Context, 'out'>, subject: string) =>
  (error: unknown): undefined => {
    if (!(error instanceof ApiError)) throw error;
    out.message(`Warning: Could not check for ${subject}: ${error.message}`);
    return undefined;
  };
