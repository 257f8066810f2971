import type { ResponseBudget } from '../common/http/response-budget';
import type { OverrideText, OverrideView } from './merge/merge-texts';
import { viewOf } from './merge/merge-texts';

export type OverrideOfConfig = OverrideView & { readonly key: string; readonly isCut?: true };

/** The overrides that a promotion keeps or ends, in as much detail as the response has room for. */
export class OverrideReport {
  readonly kept: OverrideOfConfig[] = [];
  readonly ended: OverrideOfConfig[] = [];

  constructor(private readonly budget: ResponseBudget) {}

  add(key: string, kept: readonly OverrideText[], ended: readonly OverrideText[]): void {
    // A list can have more entries than a call can have arguments.
    for (const override of this.#fit(key, kept)) this.kept.push(override);
    for (const override of this.#fit(key, ended)) this.ended.push(override);
  }

  /** Leaves out the values first, then the pointers. Every config with overrides gets at least one entry. */
  #fit(key: string, overrides: readonly OverrideText[]): readonly OverrideOfConfig[] {
    if (overrides.length === 0) return [];
    const complete = overrides.map((override) => ({ key, ...viewOf(override) }));
    if (this.budget.trySpend(complete)) return complete;
    const pointers = overrides.map(({ pointer, combines }) => ({ key, pointer, combines, isCut: true as const }));
    if (this.budget.trySpend(pointers)) return pointers;
    return [{ key, pointer: '', combines: overrides[0]?.combines ?? overrides.length, isCut: true }];
  }
}
