import type { LimitScene } from './limit-scene';

/** Goes past one limit. It gets the numbers of the limit's row, so a wrong figure in the manual fails it. */
export type Exceed = (scene: LimitScene, first: number, second: number, third: number) => Promise<unknown>;

export type LimitCase =
  | { readonly tier: 'slow' | 'nightly'; readonly exceed: Exceed }
  | { readonly tier: 'other'; readonly file: string };

/** By the first cell of the row in `docs/reference/limits.md`. */
export type LimitCases = Readonly<Record<string, LimitCase>>;

export const quick = (exceed: Exceed): LimitCase => ({ tier: 'slow', exceed });

/** For a case that takes hundreds of writes, or many megabytes. */
export const long = (exceed: Exceed): LimitCase => ({ tier: 'nightly', exceed });

/** For a limit that another test exceeds, such as the unit test of a rule with a simulated clock. */
export const testedIn = (file: string): LimitCase => ({ tier: 'other', file });
