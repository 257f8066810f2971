import { bytesOf, type ResponseBudget } from '../../common/http/pagination/response-budget';
import { mapInSlices } from '../../common/time-slicer';
import { batchOverrides } from './merge/merge-reply';
import { type OverrideText, type OverrideView, toOverrideView } from './merge/merge-texts';
import type { PromotedConfig } from './promoted-changes';

/** `isCut` means that the values are omitted. `combines` counts the overrides that a collapsed entry stands for. */
export type ConfigOverride = OverrideView & { readonly key: string; readonly isCut?: true };

/** Collects the overrides that a promotion keeps or removes, in as much detail as the response size limit allows. */
export class OverrideReport {
  /** The overrides that the environment keeps. */
  readonly keptOverrides: ConfigOverride[] = [];
  /** Former overrides whose value now equals that of the base project. */
  readonly removedOverrides: ConfigOverride[] = [];
  /** The configs whose values return to an older base version. */
  readonly olderKeys = new Set<string>();
  readonly #reportedKeys = new Set<string>();

  constructor(private readonly budget: ResponseBudget) {}

  /** Reports each config once, although a promotion computes its changes twice: to validate and to write them. */
  async add(
    key: string,
    { keptOverrides, removedOverrides, isOlder }: Omit<PromotedConfig, 'key' | 'change'>,
  ): Promise<void> {
    if (isOlder) this.olderKeys.add(key);
    if (keptOverrides.length + removedOverrides.length === 0 || this.#reportedKeys.has(key)) return;
    this.#reportedKeys.add(key);
    // Avoid `push(...list)`: the list can exceed the argument limit of a function call.
    for (const override of await this.#fit(key, keptOverrides)) this.keptOverrides.push(override);
    for (const override of await this.#fit(key, removedOverrides)) this.removedOverrides.push(override);
  }

  /**
   * Shortens a config's overrides to fit the budget: first drops the values, then collapses the list into one entry.
   * Every config with overrides keeps at least one entry.
   */
  async #fit(key: string, overrides: readonly OverrideText[]): Promise<readonly ConfigOverride[]> {
    if (overrides.length === 0) return [];
    const formats: readonly ((override: OverrideText) => ConfigOverride)[] = [
      (override) => ({ key, ...toOverrideView(override) }),
      ({ pointer, combines }) => ({ key, pointer, combines, isCut: true }),
    ];
    for (const format of formats) {
      let bytes = 0;
      const batches = await mapInSlices(batchOverrides(overrides), (batch) => {
        const entries = batch.map(format);
        bytes += bytesOf(entries);
        return entries;
      });
      if (this.budget.trySpendBytes(bytes)) return batches.flat();
    }
    return [{ key, pointer: '', combines: overrides[0]?.combines ?? overrides.length, isCut: true }];
  }
}
