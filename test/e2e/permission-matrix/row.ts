import type { Actor, MatrixFixture } from './actors';
import type { Rule } from './rules';

/** A request that succeeds for any authorized caller. It is prepared again for each caller who may write. */
export interface Call {
  readonly parameters?: Readonly<Record<string, string | number>>;
  readonly query?: string;
  readonly body?: object;
}

export interface Row {
  readonly rule: Rule;
  readonly call: (fixture: MatrixFixture, actor: Actor) => Call | Promise<Call>;
  /**
   * The expected status, if it differs from the OpenAPI document's, for example because the row sends a request that
   * needs no setup.
   */
  readonly success?: number;
}

export const row = (rule: Rule, call: Row['call'] = () => ({}), success?: number): Row => ({
  rule,
  call,
  ...(success && { success }),
});
