import { applyPatch, jsonText, parseStored } from '@config-guardian/values';
import type { PatchStep } from '@config-guardian/values';
import type { PatchOperation } from './json-patches';
import { editPatch, patchBetween, repeatPatch } from './json-patches';
import { JsonText, writeJson } from './json-text';

const replace = (path: string, text: string): PatchOperation => ({ op: 'replace', path, value: new JsonText(text) });

describe('patchBetween', () => {
  it('names only the changed values, and keeps every digit', () =>
    expect(writeJson(patchBetween('{"id":1,"rate":1,"a":2}', '{"id":9223372036854775807,"rate":1.0,"a":2}'))).toBe(
      '[{"op":"replace","path":"/id","value":9223372036854775807},{"op":"replace","path":"/rate","value":1.0}]',
    ));
});

describe('editPatch', () => {
  const base = '{"on":false,"pct":1}';

  it('keeps a path that the change request sets to its current value', () =>
    expect(editPatch([replace('/on', 'false')], base, '{"on":false,"pct":2}')).toEqual([
      replace('/on', 'false'),
      replace('/pct', '2'),
    ]));

  it('drops a path whose edit was taken out', () =>
    expect(editPatch([replace('/on', 'true'), replace('/pct', '2')], base, '{"on":false,"pct":2}')).toEqual([
      replace('/pct', '2'),
    ]));

  it('still names its paths if it would otherwise be empty', () =>
    expect(editPatch([replace('/on', 'true')], base, base)).toEqual([replace('/on', 'false')]));
});

describe('repeatPatch', () => {
  it.each([
    ['a changed value', '{"a":1,"b":1}', '{"a":2,"b":1}', '{"a":2,"b":5}', ['/a']],
    ['nothing that was changed later', '{"a":1}', '{"a":2}', '{"a":3}', []],
    ['an added field', '{}', '{"a":2}', '{"a":2}', ['/a']],
    ['a removed field without its siblings', '{"a":1,"b":1}', '{"b":1}', '{"b":1}', ['/a']],
    ['an added entry that has moved', '{"l":[1]}', '{"l":[1,2]}', '{"l":[0,1,2]}', ['/l/2']],
    ['the list of removed entries', '{"l":[1,2,3]}', '{"l":[2]}', '{"l":[2]}', ['/l']],
  ])('names %s, and changes nothing', (_name, original, written, current, paths) => {
    const patch = repeatPatch(patchBetween(original, written), written, current);
    const result = applyPatch(parseStored(current), parseStored(writeJson(patch)) as unknown as PatchStep[]);
    expect([jsonText(result.document), result.writtenPaths]).toEqual([current, paths]);
  });
});
