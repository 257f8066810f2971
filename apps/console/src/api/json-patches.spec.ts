import { applyPatch, jsonText, parseStored, type PatchStep } from '@config-guardian/values';
import { editPatch, patchBetween, type PatchOperation, repeatPatch, schedulablePaths } from './json-patches';
import { JsonText, writeJson } from '../json/json-text';

const replace = (path: string, text: string): PatchOperation => ({ op: 'replace', path, value: new JsonText(text) });

describe('patchBetween', () => {
  it.each([
    ['"a\\n"', '"b\\n"'],
    ['{"$template":"a\\n"}', '{"$template":"b\\n"}'],
  ])('replaces the text config %s in one step, also when its change request is edited', (before, after) => {
    expect(patchBetween(before, after)).toEqual([replace('', after)]);
    expect(editPatch([replace('', before)], before, after)).toEqual([replace('', after)]);
    expect(patchBetween(before, before)).toEqual([]);
  });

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

it('repeats values and removed fields without changing anything', () => {
  const [current, paths] = ['{"a":1.0,"l":[0,1],"other":1}', ['/a', '/removed', '/l/1']];
  const patch = parseStored(writeJson(repeatPatch(paths, current))) as unknown as PatchStep[];
  const result = applyPatch(parseStored(current), patch);
  expect([jsonText(result.document), result.writtenPaths]).toEqual([current, paths]);
});

it('offers the scalars outside lists for scheduling', () => {
  const content = { on: false, 'a/b': { n: null }, list: [1], password: { $secret: 'db' } };
  expect([...schedulablePaths(content)]).toEqual(['/on', '/a~1b/n']);
  expect([...schedulablePaths(true)]).toEqual(['']);
});
