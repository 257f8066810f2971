import { changesBetween } from './json-changes';
import { applyEdits, insertItem, removeValue, setValue, swapItems } from './json-edits';
import { applyMerge, type Merge, merge, type Resolutions } from './json-merge';
import { JsonText, readJson, writeJson } from './json-text';
import { type ChildrenChange, matchesChange } from './json-children';
import { compact, type JsonNode, parseJson, pretty } from './json-tree';

const keeping = ({ conflicts }: Merge, pointers: readonly string[] = []): Resolutions =>
  new Map(conflicts.map((conflict) => [conflict, pointers.includes(conflict.pointer) ? 'mine' : 'theirs']));

const exactText =
  '{\n  "id": 9223372036854775807,\n  "rate": 1.0,\n  "port": 8080,\n  "hosts": [\n    "a",\n    "b"\n  ]\n}';
const parse = (text: string): JsonNode => {
  const { root } = parseJson(text);
  if (!root) throw new Error(`not JSON: ${text}`);
  return root;
};

describe('readJson and writeJson', () => {
  it('preserve the exact text of stored values', () => {
    const response = '{"key":"a","content":{"id":9223372036854775807,"rate":1.0,"content":"\\"}"},"version":3}';
    const read = readJson(response) as { key: string; content: JsonText; version: number };
    expect(read).toMatchObject({ key: 'a', version: 3 });
    expect(read.content.text).toBe('{"id":9223372036854775807,"rate":1.0,"content":"\\"}"}');
    expect(writeJson(read)).toBe(response);
  });

  it('distinguish scalars, arrays, null and absent values', () => {
    const read = readJson('{"items":[{"content":1.50},{"content":null},{"before":"x, y","after":[1,{"a":[]}]},{}]}');
    expect(writeJson(read)).toBe(
      '{"items":[{"content":1.50},{"content":null},{"before":"x, y","after":[1,{"a":[]}]},{}]}',
    );
    expect(writeJson({ note: undefined, content: new JsonText('1e400') })).toBe('{"content":1e400}');
  });
});

describe('editing one field', () => {
  it('leaves the other fields untouched', () => {
    const edits = setValue(exactText, ['port'], '8081');
    expect(edits).toEqual([{ from: exactText.indexOf('8080') + 3, to: exactText.indexOf('8080') + 4, insert: '1' }]);
    expect(applyEdits(exactText, edits)).toBe(exactText.replace('8080', '8081'));
  });

  it('adds, removes and moves fields and items', () => {
    const added = applyEdits(exactText, setValue(exactText, ['pool'], '{"max":1.0}'));
    expect(added).toContain('"pool": {\n    "max": 1.0\n  }\n}');
    expect(compact(applyEdits(exactText, insertItem(exactText, ['hosts', 2], '"c"')))).toContain('["a","b","c"]');
    expect(compact(applyEdits(exactText, removeValue(exactText, ['hosts', 0])))).toContain('["b"]');
    expect(compact(applyEdits(exactText, swapItems(exactText, ['hosts'], [0, 1])))).toContain('["b","a"]');
    expect(compact(applyEdits(exactText, removeValue(exactText, ['port'])))).toBe(
      '{"id":9223372036854775807,"rate":1.0,"hosts":["a","b"]}',
    );
    expect(applyEdits('{}', setValue('{}', ['a'], '1'))).toMatch(/^\{\s*"a": 1\s*\}$/);
  });

  it('keeps a single-line array on one line and removes the correct comma', () => {
    const text = '{"ports": [80, 443], "rest": []}';
    expect(applyEdits(text, removeValue(text, ['ports', 1]))).toBe('{"ports": [80], "rest": []}');
    expect(applyEdits(text, removeValue(text, ['ports', 0]))).toBe('{"ports": [443], "rest": []}');
    expect(applyEdits(text, insertItem(text, ['ports', 2], '8080'))).toBe('{"ports": [80, 443, 8080], "rest": []}');
    expect(applyEdits(text, insertItem(text, ['rest', 0], '1'))).toBe('{"ports": [80, 443], "rest": [1]}');
  });

  it('removes every duplicate of a field', () => {
    const text = '{"a": 1, "b": 2, "a": 3}';
    expect(applyEdits(text, removeValue(text, ['a']))).toBe('{"b": 2}');
  });

  it('verifies the result against the intended change', () => {
    const withoutLast: ChildrenChange = (parts) => parts.slice(0, -1);
    const matches = (after: string) =>
      matchesChange(parse('{"ports": [80, 443]}'), parse(after), ['ports', 1], withoutLast);
    expect(['{"ports": [80]}', '{"ports": [803]}', '{"port": [80]}', '{"ports": {}}'].map(matches)).toEqual([
      true,
      false,
      false,
      false,
    ]);
  });

  it('pretty-prints without changing any value', () => {
    expect(pretty(compact(exactText))).toBe(exactText);
  });
});

describe('changesBetween', () => {
  it('reports changes by pointer, regardless of field order', () => {
    const after = '{"port": 1, "rate": 1.00, "id": 9223372036854775807, "hosts": ["a", "c"], "a/b": true}';
    expect(
      changesBetween(parse(exactText), parse(after)).map(({ pointer, before, after }) => [pointer, before, after]),
    ).toEqual([
      ['/rate', '1.0', '1.00'],
      ['/port', '8080', '1'],
      ['/hosts/1', '"b"', '"c"'],
      ['/a~1b', undefined, 'true'],
    ]);
    expect(changesBetween(parse('{"a":1,"b":[1]}'), parse('{"b":[1],"a":1}'))).toEqual([]);
  });

  it('reports an inserted array item as a single change', () => {
    const [before, after] = ['{"hosts":["a","b",9223372036854775807]}', '{"hosts":["a","c","b",9223372036854775807]}'];
    expect(changesBetween(parse(before), parse(after))).toEqual([
      { pointer: '/hosts/1', positions: [1], after: '"c"' },
    ]);
  });
});

describe('merge', () => {
  const base = '{"port":1,"host":"a","pool":{"min":1.0,"max":2},"old":true}';
  const run = (mine: string, theirs: string, keepMine: readonly string[] = []) => {
    const outcome = merge({ base: parse(base), mine: parse(mine), theirs: parse(theirs) });
    const text = compact(applyMerge(theirs, outcome, keeping(outcome, keepMine)));
    return { text, conflicts: outcome.conflicts.map(({ pointer }) => pointer) };
  };

  it('combines changes to different fields without conflicts', () => {
    const mine = '{"port":2,"host":"a","pool":{"min":1.0,"max":3}}';
    const theirs = '{"port":1,"host":"b","pool":{"min":5.0,"max":2},"old":true,"new":9223372036854775807}';
    const text = '{"port":2,"host":"b","pool":{"min":5.0,"max":3},"new":9223372036854775807}';
    expect(run(mine, theirs)).toEqual({ text, conflicts: [] });
  });

  it('reports a conflict for a field that one side removed and the other changed, and treats an array of scalars as one value', () => {
    const [mine, theirs] = [base.replace(',"old":true', ''), base.replace('true', 'false')];
    expect(run(mine, theirs)).toEqual({ text: theirs, conflicts: ['/old'] });
    expect(run(mine, theirs, ['/old']).text).toBe(mine);
    expect(run(base.replace('1.0', '[1]'), base.replace('1.0', '[2]')).conflicts).toEqual(['/pool/min']);
  });

  it('reports a conflict for a field that both sides changed, and applies the chosen side', () => {
    const [mine, theirs] = [base.replace('"port":1', '"port":2'), base.replace('"port":1', '"port":3')];
    expect(run(mine, theirs)).toEqual({ text: theirs, conflicts: ['/port'] });
    expect(run(mine, theirs, ['/port']).text).toBe(mine);
  });
});

describe('merging arrays of objects', () => {
  const [one, two, three] = ['{"name":"a","share":1}', '{"name":"b","share":2.0}', '{"name":"c","share":3}'];
  const base = [one, two, three];
  const run = (mine: readonly string[], theirs: readonly string[], keepMine: readonly string[] = []) => {
    const [before, myText, other] = [base, mine, theirs].map((entries) => `{"rules":[${entries.join()}]}`);
    const versions = { base: parse(before ?? ''), mine: parse(myText ?? ''), theirs: parse(other ?? '') };
    const outcome = merge(versions);
    const text = compact(applyMerge(other ?? '', outcome, keeping(outcome, keepMine)));
    return { rules: text.slice('{"rules":['.length, -2), conflicts: outcome.conflicts.map(({ pointer }) => pointer) };
  };
  const withNewShare = (entry: string) => entry.replace(/"share":[\d.]+/, '"share":9');
  const renamed = (entry: string) => entry.replace(/"name":"(.)"/, '"name":"$1!"');

  it.each([
    [
      'two entries',
      [withNewShare(one), two, three],
      [one, two, renamed(three)],
      [withNewShare(one), two, renamed(three)],
    ],
    [
      'two fields of one entry',
      [one, withNewShare(two), three],
      [one, renamed(two), three],
      [one, renamed(withNewShare(two)), three],
    ],
    [
      'an edit and an insertion',
      [one, two, three, '{"name":"d"}'],
      [one, withNewShare(two), three],
      [one, withNewShare(two), three, '{"name":"d"}'],
    ],
    [
      'two new entries',
      [...base, '{"name":"d"}'],
      [...base, '{"name":"e"}'],
      [...base, '{"name":"e"}', '{"name":"d"}'],
    ],
    ['an edit and a removal', [two, three], [one, two, withNewShare(three)], [two, withNewShare(three)]],
    ['an edit and a reordering', [three, one, two], [one, withNewShare(two), three], [three, one, withNewShare(two)]],
  ])('merges %s', (_what, mine, theirs, merged) => {
    expect(run(mine, theirs)).toEqual({ rules: merged.join(), conflicts: [] });
  });

  it('reports a conflict only for the field that both sides changed', () => {
    const [mine, theirs] = [
      [one, withNewShare(two), three],
      [one, renamed(two.replace('2.0', '5')), withNewShare(three)],
    ];
    expect(run(mine, theirs)).toEqual({ rules: theirs.join(), conflicts: ['/rules/1/share'] });
    expect(run(mine, theirs, ['/rules/1/share']).rules).toBe(
      [one, renamed(withNewShare(two)), withNewShare(three)].join(),
    );
  });

  it.each([
    ['one side removed an entry and the other changed it', [one, three], [one, withNewShare(two), three]],
    ['both sides moved the same entry', [two, three, one], [two, one, three]],
  ])('reports a conflict for the whole array if %s', (_what, mine, theirs) => {
    expect(run(mine, theirs)).toEqual({ rules: theirs.join(), conflicts: ['/rules'] });
    expect(run(mine, theirs, ['/rules']).rules).toBe(mine.join());
  });

  it('reports a conflict for a whole entry if others were inserted, because its identity is uncertain', () => {
    const [mine, theirs] = [
      [one, withNewShare(two), three],
      ['{"name":"0"}', one, renamed(two), three],
    ];
    expect(run(mine, theirs)).toEqual({ rules: theirs.join(), conflicts: ['/rules/2'] });
    expect(run(mine, theirs, ['/rules/2']).rules).toBe(['{"name":"0"}', one, withNewShare(two), three].join());
  });
});

describe('syntax errors', () => {
  it.each([
    ['{"a": 1,}', /name|value/i],
    ["{'a': 1}", /double quotes/],
    ['{"a" 1}', /colon/],
    ['', /Expected a value/],
    ['{"a": 1} // why', /Comments/],
  ])('are described for %s', (text, message) => {
    const { root, syntaxErrors } = parseJson(text);
    expect(root).toBeUndefined();
    expect(syntaxErrors[0]?.message).toMatch(message);
  });
});
