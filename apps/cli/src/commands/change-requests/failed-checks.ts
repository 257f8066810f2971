// The user must know if one of the checks around a write fails.
import { ApiError } from '../../api/api-error';
import type { Context } from '../shared/command';
import { createRisk } from '../shared/risky-changes';

/** Returns an error handler for a lookup that only informs the user about `subject`. */
export const warnAboutFailedCheck =
  ({ out }: Pick<Context, 'out'>, subject: string) =>
  (error: unknown): undefined => {
    if (!(error instanceof ApiError)) throw error;
    out.message(`Warning: Could not check for ${subject}: ${error.message}`);
    return undefined;
  };

/** Returns an error handler for a lookup that could have found a risk. `--strict` then refuses the write. */
export const reviewFailedCheck =
  ({ risks }: Pick<Context, 'risks'>, subject: string) =>
  async (error: unknown): Promise<undefined> => {
    if (!(error instanceof ApiError)) throw error;
    await risks.review([createRisk('not-checked', `Could not check for ${subject}: ${error.message}`)]);
    return undefined;
  };
