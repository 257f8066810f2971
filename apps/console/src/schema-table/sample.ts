import type { Subschema } from '../form/subschema';
import { childSubschema, keywordsOf, subschemaForValue } from '../form/subschema';
import { initialValue, isBlankNumber } from '../form/initial-value';

/** Depth limit, because a schema may be recursive. */
const maxDepth = 3;

/** A sample value with every field that the schema defines, so that the preview shows them all. */
export function sampleOf(subschema: Subschema, depth = 0): string {
  const initial = initialValue(subschema, { isForm: true });
  if (depth > maxDepth) return initial;
  const resolved = subschemaForValue(subschema, JSON.parse(initial));
  if (initial === '[]') {
    const entry = childSubschema(resolved, 0, []);
    return entry ? `[${sampleOf(entry, depth + 1)}]` : initial;
  }
  if (!initial.startsWith('{')) return initial;
  const { properties, required } = keywordsOf(resolved);
  const names = Object.keys((properties as object | undefined) ?? {});
  if (names.length === 0) return initial;
  const fields = names.flatMap((name) => {
    const inner = childSubschema(resolved, name, {});
    // Leave it out, so that the form shows it as required.
    const isMissing = isBlankNumber(inner) && Array.isArray(required) && required.includes(name);
    return isMissing ? [] : `${JSON.stringify(name)}:${sampleOf(inner, depth + 1)}`;
  });
  return `{${fields.join(',')}}`;
}
