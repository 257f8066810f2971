import type { Company } from './company';

export interface Result {
  /** How much the operation has returned or changed, in any unit. */
  readonly amount: number;
  readonly requestCount: number;
}

export interface GrowthCase {
  /** An operation ID, or a command such as `cg share add`. */
  readonly subject: string;
  /** Distinguishes the cases of one subject. */
  readonly variant?: string | undefined;
  /** Set if the result has a fixed size, so that the time should hardly grow. */
  readonly isConstant?: true;
  /** Runs before each measurement, and returns the work to time. That must throw unless it succeeds. */
  readonly prepare: (company: Company) => Promise<() => Promise<Result>>;
}

export const nameOf = ({ subject, variant }: GrowthCase): string => (variant ? `${subject} ${variant}` : subject);
