// The checks around a write only produce warnings. The user must know if one of them fails.
import { ApiError } from '../../api/api-error';
import type { Context } from '../shared/command';
import { type RiskOptions, refuseIfStrict } from '../shared/risky-changes';

/** Returns an error handler that reports a rejected check for `subject`. Pass `risk` if strict mode depends on it. */
export const warnAboutFailedCheck =
  ({ out }: Pick<Context, 'out'>, subject: string, risk?: RiskOptions) =>
  (error: unknown): undefined => {
    if (!(error instanceof ApiError)) throw error;
    out.message(`Warning: Could not check for ${subject}: ${error.message}`);
    if (risk) refuseIfStrict(risk);
    return undefined;
  };
