import type { ResponseBudget } from '../common/http/response-budget';
import type { OverrideText, OverrideView } from './merge/merge-texts';
import { viewOf } from './merge/merge-texts';

export type OverrideOfConfig = OverrideView & { readonly key: string; readonly isCut?: true };

/** Collects the overrides that a promotion keeps or removes, in as much detail as the response size limit allows. */
export class OverrideReport {
  readonly kept: OverrideOfConfig[] = [];
  readonly ended: OverrideOfConfig[] = [];

  constructor(private readonly budget: ResponseBudget) {}

  add(key: string, kept: readonly OverrideText[], ended: readonly OverrideText[]): void {
    // Avoid `push(...list)`: the list can exceed the argument limit of a function call.
    for (const override of this.#fit(key, kept)) this.kept.push(override);
    for (const override of this.#fit(key, ended)) this.ended.push(override);
  }

  /**
   * Drops the values first, then the pointers, until the list fits. Every config with overrides keeps at least one
   * entry.
   */
  #fit(key: string, overrides: readonly OverrideText[]): readonly OverrideOfConfig[] {
    if (overrides.length === 0) return [];
    const complete = overrides.map((override) => ({ key, ...viewOf(override) }));
    if (this.budget.trySpend(complete)) return complete;
    const pointers = overrides.map(({ pointer, combines }) => ({ key, pointer, combines, isCut: true as const }));
    if (this.budget.trySpend(pointers)) return pointers;
    return [{ key, pointer: '', combines: overrides[0]?.combines ?? overrides.length, isCut: true }];
  }
}
