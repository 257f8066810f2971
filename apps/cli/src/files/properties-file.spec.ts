import { propertiesFile } from './properties-file';

it.each([
  ['a=1\nb : 2\nc 3\nd', { a: '1', b: '2', c: '3', d: '' }],
  ['! note\\\n  a.b[0] = "x" # y ', { 'a.b[0]': '"x" # y ' }],
  ['a = 1,\\\n    #2\nb = c:\\\\\nc = \\u00e9\\t\\q', { a: '1,#2', b: 'c:\\', c: 'é\tq' }],
  ['a\\ b\\:c = = 1', { 'a b:c': '= 1' }],
])('reads %j as Java does', (text, value) => {
  expect(propertiesFile.read(text)).toEqual(value);
});

it.each([
  ['a=1\npath=C:\\users', 2, 'four hexadecimal digits'],
  ['a=\\ud83d', 1, 'surrogate pair'],
  ['# nothing\n', undefined, 'no properties'],
])('rejects %j', (text, line, message) => {
  expect(() => propertiesFile.read(text)).toThrow(
    expect.objectContaining({ line, message: expect.stringContaining(message) }),
  );
});

it('uses the last of two values, warns about it, and edits that one', () => {
  const text = 'a=1\n# again\na=2\n';
  expect(propertiesFile.read(text)).toEqual({ a: '2' });
  expect(propertiesFile.warnings?.(text)).toEqual([
    { line: 3, message: expect.stringContaining('also set on line 1') },
  ]);
  expect(propertiesFile.indexLines(text)(['a'])).toBe(3);
  expect(propertiesFile.edit(text, { a: 3 })).toBe('a=1\n# again\na=3\n');
  expect(propertiesFile.edit(text, { b: true })).toBe('# again\nb=true\n');
});

it.each([
  [{ $secret: 'db' }, '/a is a secret reference'],
  [{ $template: '{{secret db}}' }, '/a is a template'],
  [[1], '/a is nested'],
])('cannot hold %j', (value, message) => {
  expect(() => propertiesFile.write({ a: value })).toThrow(message);
});
