import { jsonText } from '../json/json-text';
import { parseStored } from '../json/parse-json';
import { applyMergedEdits, mergeConcurrentEdits } from './concurrent-edits';

it.each([
  ['added entries', '[{"a":1}]', '[{"a":1},{"b":1.0}]', '[{"a":1},{"c":1}]', '[{"a":1},{"c":1},{"b":1.0}]'],
  ['fields of one entry', '{"l":[{"a":1,"b":1}]}', '{"l":[{"b":1}]}', '{"l":[{"a":1,"b":2}]}', '{"l":[{"b":2}]}'],
  ['fields of an object', '{"a":1,"b":1}', '{"a":2,"b":1,"c":1}', '{"a":1,"b":2}', '{"a":2,"b":2,"c":1}'],
])('merges %s without modifying their content', (_name, base, ours, theirs, expected) => {
  const sides = { base: parseStored(base), ours: parseStored(ours), theirs: parseStored(theirs) };
  const merged = mergeConcurrentEdits(sides);
  expect(merged.conflicts).toEqual([]);
  expect(jsonText(applyMergedEdits(sides.theirs, merged))).toBe(expected);
  expect(jsonText(sides.theirs)).toBe(theirs);
});
