import { mostErrors, shortenError } from '../common/problems/input-errors';
import type { Verdict } from './validation/validation.types';

/** A validation result as returned by the `validate` routes. */
export interface LimitedVerdict extends Verdict {
  readonly hasMoreErrors?: true;
}

export const limitVerdict = ({ errors, ...verdict }: LimitedVerdict): LimitedVerdict => ({
  ...verdict,
  errors: errors.slice(0, mostErrors).map(shortenError),
  ...(errors.length > mostErrors && { hasMoreErrors: true }),
});
