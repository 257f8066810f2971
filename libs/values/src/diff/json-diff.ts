import { alignItems } from './item-alignment';
import { type Difference, type DiffLimits, type DiffPath, DiffPlan } from './diff-plan';
import type { Change, JsonDiff, PatchOperation } from './json-patch';
import { getOwnField, isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '../json/json-value';
import { StructuralIds } from './structural-ids';

/**
 * `maxChanges` is the largest diff that is still readable. `maxBytes` applies regardless of MAX_RESPONSE_BYTES,
 * because JavaScript strings have a maximum length.
 */
const limits: DiffLimits = { maxChanges: 10_000, maxBytes: 64 * 1024 ** 2 };
/** The total number of table cells for all arrays: a few milliseconds of work. */
const alignmentBudget = 250_000;

/**
 * Returns the patch that turns one document into another, plus a human-readable change list. Field order is ignored
 * (RFC 6902 section 4.6).
 *
 * Time and memory are linear in the documents, except for array alignment, whose total work is bounded. The output is
 * bounded too: an object or array whose changes would exceed `maxChanges` or `maxBytes` is replaced as a whole. Only a
 * single operation that replaces the whole document may be larger.
 */
export function diffJson(from: JsonValue, to: JsonValue, { maxBytes }: { readonly maxBytes: number }): JsonDiff {
  const bounds = { ...limits, maxBytes: Math.min(limits.maxBytes, maxBytes) };
  return new DocumentComparison(bounds).compare(from, to);
}

class DocumentComparison {
  readonly #ids = new StructuralIds();
  readonly #plan: DiffPlan;
  #work = 0;

  constructor(limits: DiffLimits) {
    this.#plan = new DiffPlan(limits, (value) => this.#ids.bytesOf(value));
  }

  compare(from: JsonValue, to: JsonValue): JsonDiff {
    const difference = this.#difference(from, to, null);
    const diff = { patch: [] as PatchOperation[], changes: [] as Change[] };
    if (difference) this.#plan.write(difference, diff);
    return diff;
  }

  #difference(before: JsonValue, after: JsonValue, path: DiffPath | null): Difference | undefined {
    if (this.#ids.idOf(before) === this.#ids.idOf(after)) return undefined;
    if (isJsonObject(before) && isJsonObject(after))
      return this.#plan.nested(path, before, after, this.#diffFields(before, after, path));
    if (isJsonArray(before) && isJsonArray(after))
      return this.#plan.nested(path, before, after, this.#diffItems(before, after, path));
    return this.#plan.change('changed', path, before, after);
  }

  #diffFields(before: JsonObject, after: JsonObject, parent: DiffPath | null): readonly Difference[] {
    const differences: Difference[] = [];
    for (const name of Object.keys(before)) {
      const path = this.#plan.path(parent, name, name);
      const oldValue = getOwnField(before, name) ?? null;
      const newValue = getOwnField(after, name);
      const difference =
        newValue === undefined
          ? this.#plan.change('removed', path, oldValue, null)
          : this.#difference(oldValue, newValue, path);
      if (difference) differences.push(difference);
    }
    for (const name of Object.keys(after)) {
      if (Object.hasOwn(before, name)) continue;
      const path = this.#plan.path(parent, name, name);
      differences.push(this.#plan.change('added', path, null, getOwnField(after, name) ?? null));
    }
    return differences;
  }

  #diffItems(
    before: readonly JsonValue[],
    after: readonly JsonValue[],
    parent: DiffPath | null,
  ): readonly Difference[] {
    const { steps, work } = alignItems(
      before.map((item) => this.#ids.idOf(item)),
      after.map((item) => this.#ids.idOf(item)),
      alignmentBudget - this.#work,
    );
    this.#work += work;
    const differences: Difference[] = [];
    let oldIndex = 0;
    let newIndex = 0;
    for (const kind of steps) {
      if (kind === 'keep') {
        oldIndex++;
        newIndex++;
        continue;
      }
      // Everything before `newIndex` already matches the new document, so it is also the index in the partly patched
      // document.
      const path = this.#plan.path(parent, oldIndex, newIndex);
      const difference =
        kind === 'remove'
          ? this.#plan.change('removed', path, before[oldIndex++] ?? null, null)
          : kind === 'add'
            ? this.#plan.change('added', path, null, after[newIndex++] ?? null)
            : this.#difference(before[oldIndex++] ?? null, after[newIndex++] ?? null, path);
      if (difference) differences.push(difference);
    }
    return differences;
  }
}
