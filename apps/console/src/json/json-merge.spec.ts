import { applyMerge, merge } from './json-merge';
import { parseJson } from './json-tree';

it.each([
  ['a value', '{"c":2,"n":1}', '/c', '{"c":1,"n":2}', '{"c":2,"n":2}'],
  ['a list entry', '{"l":[1,2]}', '/l/1', '{"l":[1]}', '{"l":[1,2]}'],
  ['a removal', '{"n":1}', '/c', '{"n":2,"c":1}', '{"n":2}'],
  ['a field of a removed object', '{"o":{"a":1,"b":2}}', '/o/a', '{}', '{"o":{"a":1,"b":2}}'],
  ['a text', '"a\\nb\\n"', '', '"a\\n"', '"a\\nb\\n"'],
])('reports a conflict if a patch repeats %s that the other side changed', (_name, text, path, theirs, kept) => {
  const base = parseJson(text).root!;
  const outcome = merge({ base, mine: base, theirs: parseJson(theirs).root! }, [path, path]);
  expect(outcome.conflicts).toHaveLength(1);
  expect(JSON.parse(applyMerge(theirs, outcome, new Map([[outcome.conflicts[0]!, 'mine']])))).toEqual(JSON.parse(kept));
  expect(merge({ base, mine: base, theirs: base }, [path]).conflicts).toEqual([]);
});
