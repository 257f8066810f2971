import { maxErrors, shortenError } from '../../common/problems/input-errors';
import type { ValidationResult } from './validation/validation.types';

/** A validation result as returned by the `validate` routes. */
export interface TruncatedResult extends ValidationResult {
  readonly hasMoreErrors?: true;
}

export const truncateResult = ({ errors, ...result }: TruncatedResult): TruncatedResult => ({
  ...result,
  errors: errors.slice(0, maxErrors).map(shortenError),
  ...(errors.length > maxErrors && { hasMoreErrors: true }),
});
