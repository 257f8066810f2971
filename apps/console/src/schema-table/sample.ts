import type { Rules } from '../form/field-rules';
import { innerRules, schemaIn, rulesForValue } from '../form/field-rules';
import { firstValue, isOpenNumber } from '../form/first-value';

/** Depth limit, because a schema may be recursive. */
const deepest = 3;

/** A sample value with every field that the schema defines, so that the preview shows them all. */
export function sampleOf(rules: Rules, depth = 0): string {
  const first = firstValue(rules, { isForm: true });
  if (depth > deepest) return first;
  const own = rulesForValue(rules, JSON.parse(first));
  if (first === '[]') {
    const entry = innerRules(own, 0, []);
    return entry ? `[${sampleOf(entry, depth + 1)}]` : first;
  }
  if (!first.startsWith('{')) return first;
  const { properties, required } = schemaIn(own);
  const names = Object.keys((properties as object | undefined) ?? {});
  if (names.length === 0) return first;
  const members = names.flatMap((name) => {
    const inner = innerRules(own, name, {});
    // Leave it out, so that the form shows it as required.
    const isMissing = isOpenNumber(inner) && Array.isArray(required) && required.includes(name);
    return isMissing ? [] : `${JSON.stringify(name)}:${sampleOf(inner, depth + 1)}`;
  });
  return `{${members.join(',')}}`;
}
