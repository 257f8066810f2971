import * as fc from 'fast-check';
import { jsonText } from '../json/json-text';
import { parseStored } from '../json/parse-json';
import { applyPatch, type PatchStep } from './apply-patch';
import { diffJson } from './json-diff';

const apply = (document: string, patch: string) => applyPatch(parseStored(document), parseStored(patch) as PatchStep[]);

it('applies the diff of any two documents', async () => {
  await fc.assert(
    fc.property(fc.json({ maxDepth: 3 }), fc.json({ maxDepth: 3 }), (from, to) => {
      const { patch } = diffJson(parseStored(from), parseStored(to), { maxBytes: Infinity });
      expect(apply(from, jsonText(patch)).document).toEqual(parseStored(to));
    }),
  );
});

it('keeps the notation of numbers, but tests them by value', () => {
  const patch = '[{"op":"test","path":"/a","value":[1]},{"op":"add","path":"/__proto__","value":9223372036854775807}]';
  expect(jsonText(apply('{"a":[1.0]}', patch).document)).toBe('{"a":[1.0],"__proto__":9223372036854775807}');
});

it.each([
  ['{"op":"replace","path":"/b","value":1}', 'does not exist'],
  ['{"op":"remove","path":"/toString"}', 'does not exist'],
  ['{"op":"remove","path":"/a/-"}', 'does not exist'],
  ['{"op":"add","path":"/a/2","value":1}', 'is not a position in the list'],
  ['{"op":"add","path":"/a/01","value":1}', 'is not a position in the list'],
  ['{"op":"add","path":"/b/c","value":1}', 'is not inside an existing object or list'],
  ['{"op":"test","path":"/a/0","value":"1"}', 'does not have the expected value'],
])('rejects %s', (step, reason) => {
  expect(() => apply('{"a":[1]}', `[${step}]`)).toThrow(reason);
});

it('reports written paths as they are in the result', () => {
  const steps = [
    { op: 'replace', path: '/1', value: 'b' },
    { op: 'replace', path: '/2', value: 'c' },
    { op: 'add', path: '/0', value: 'new' },
    { op: 'remove', path: '/3' },
  ];
  expect(apply('["a","b","c"]', JSON.stringify(steps))).toEqual({ document: ['new', 'a', 'b'], writtenPaths: ['/2'] });
});
