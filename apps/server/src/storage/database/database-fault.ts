import { describeConnectionShortage } from './adaptive-pool';
import { isTransient } from './transient-error';

/**
 * Describes a transient database failure in terms that are safe to show any caller. Returns undefined for other errors.
 */
export const describeDatabaseFailure = (error: unknown): string | undefined =>
  describeConnectionShortage(error) ?? (isTransient(error) ? "This node's database is unavailable." : undefined);
