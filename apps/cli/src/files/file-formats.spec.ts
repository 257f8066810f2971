import type { JsonValue } from '@config-guardian/values';
import { FormatError } from './file-format';
import { createLineFinder, fileFormats, readConfigFile, renderConfigFile } from './file-formats';
import { findLostSyntax } from './lost-syntax';

it.each([
  ['CHECKOUT.YAML', '[80]', 'yaml'],
  ['.env', 'PORT=80', 'env'],
  ['config/.env.local', 'PORT=80', 'env'],
  ['-', '{"port": 80}', 'json'],
  ['-', 'port: 80', 'yaml'],
  ['-', '# ours\nexport PORT=80\n\nHOST=db', 'env'],
  ['-', 'a=b', 'yaml'],
  ['checkout.toml', 'a = 1', 'toml'],
  ['checkout.txt', '[80]', 'text'],
])('detects the file %j with content %j as %s', (name, text, extension) => {
  expect(readConfigFile(name, Buffer.from(text)).format).toBe(extension);
});

const read = (name: string, content: string | Buffer) => readConfigFile(name, Buffer.from(content));
const pem = '-----BEGIN CERTIFICATE-----\r\nMIIB\r\n-----END CERTIFICATE-----';

it('takes the format from the caller, or else from a known name', () => {
  expect(read('ca.pem', pem)).toEqual({ value: pem, format: 'text', isUntyped: false, warnings: [] });
  expect(readConfigFile('a.json', Buffer.from('{}\n'), 'text')).toEqual({ ...read('ca.pem', pem), value: '{}\n' });
  expect(read('app.properties', 'a 1')).toMatchObject({ value: { a: '1' }, isUntyped: true });
});

it.each<readonly [string, string | Buffer, RegExp]>([
  ['-', pem, /fold the lines.*--format text/],
  ['motd', 'one\n\ntwo\n', /fold the lines.*--format text/],
  ['-', 'host = "db"\nport = 8080\n', /could be TOML or .env.*--format toml/],
  ['-', '[section]\na=1\n', /guessed as json.*--format text/],
  ['a.yaml', 'a: 1\n---\nb: 1\n', /Another document.*cg import spring.*--format text/],
  ['a.yaml', 'a: 1\n---\n---\nb: 1\n', /Another document/],
  ['a.json5', '// Ports\n{port: 1}\n', /need double quotes.*JSON5.*--format text/s],
  ['-', '/* Ports */ {port: 1}\n', /need double quotes/],
  ['a.yaml', 'a: !!binary aGk=\n', /!!binary.*Base64.*--format text/],
  ['a.toml', 'a = """x\ry"""\n', /carriage return/],
  ['a.toml', "a = 'x\rb = y'\n", /carriage return/],
  ['a.properties', 'db.url=a\n#---\nspring.config.activate.on-profile=dev\nddl=drop\n', /cg import spring/],
  ['a.properties', 'spring.profiles: dev\r\na=1\r\n\r\n!--- \r\nb=2\r\n', /several Spring documents/],
  ['-', 'db.url=a\n#---\nspring.config.activate.on-profile=dev\n', /several Spring documents/],
  ['a.yaml', 'info:\n  version: @project.version@\n', /@project.version@ is a Maven placeholder/],
  ['a.yaml', 'names: [a, @name@]\n', /@name@ is a Maven placeholder/],
  ['a.yaml', 'owner: @ada\n', /cannot start with @/],
  ['a.toml', 'a = 1\nb = inf\n', /inf cannot be stored/],
  ['a.conf', Buffer.from('caf\xe9', 'latin1'), /not valid UTF-8.*Base64/],
  ['a.conf', Buffer.from('\ufeffa b;', 'utf16le'), /not valid UTF-8.*Base64.*--format/s],
  ['a.toml', 'HOST=db\n', /Invalid TOML.*--format/s],
  ...['-', 'a.key', 'a.json', 'a.properties'].map((name) => [name, Buffer.from([0x1f, 0x8b, 8, 0]), /Base64/] as const),
])('rejects %s with the content %j', (name, content, message) => {
  expect(() => read(name, content)).toThrow(message);
});

it.each([
  ['-', '|\n  one\n  two\n', 'one\ntwo\n'],
  ['-', '>\n  one\n  two\n', 'one two\n'],
  ['-', "'one\n  two'\n", 'one two'],
  ['-', 'one\n', 'one'],
  ['-', 'a: one\n  two\n', { a: 'one two' }],
  ['a.yaml', 'one\ntwo\n', 'one two'],
  ['a.yaml', '---\na: 1\n---\n# end\n', { a: 1 }],
])('reads %s with the content %j as YAML', (name, content, value) => {
  expect(read(name, content)).toEqual({ value, format: 'yaml', isUntyped: false, warnings: [] });
});

it.each([
  ['.env', 'A=1\nB=${Z}/x\nC=\'${A}\'\nD="${Z:-1}"\n', [2, 4], 'stored literally'],
  ['a.properties', Buffer.from('a=1\nb=\xe9', 'latin1'), [2], 'ISO-8859-1'],
  ['a.properties', 'a=1\nb\u00a0= 2', [2], 'part of the name'],
  ['.env', 'URL=postgres://shop:${DB_PASSWORD}@db/shop\n', [1], 'set the field to a template'],
  ['a.properties', 'mail=a@b.example,c@d.example\nversion=@project.version@\n', [2], 'Maven placeholder'],
  ['a.properties', '#---\nspring.config.activate.on-profile=dev\n#---\n', [], ''],
  ['a.properties', 'a=1\n#---\nspring.profiles.active=dev\n', [], ''],
  ['a.conf', '', [1], 'empty'],
])('warns about %s with the content %j', (name, content, lines, message) => {
  expect(read(name, content).warnings).toEqual(
    lines.map((line) => ({ line, message: expect.stringContaining(message) })),
  );
});

it.each([
  ['properties', 'latin1', '# caf\xe9\r\na = 1\r\n', '# caf\xe9\r\na = \\u00E9\r\n'],
  ['toml', 'utf16le', '\ufeff# x\r\na = 1\r\n', '\ufeff# x\r\na = "é"\r\n'],
  ['toml', 'utf8', '# x\n# y\r\na = 1\r\n# z\n', '# x\n# y\r\na = "é"\r\n# z\n'],
] as const)('edits %s in %s without changing the rest of %j', (format, encoding, before, after) => {
  const edited = renderConfigFile(format, { a: 'é' }, Buffer.from(before, encoding)).toString(encoding);
  expect(edited).toBe(after);
});

it('keeps the references of an expanded .env file as long as they give the new values', () => {
  const before = Buffer.from('HOST=a\nURL=${HOST}/x\nOLD=${HOST}/y\n');
  const edited = renderConfigFile('env', { HOST: 'b', URL: 'b/x', OLD: 'a/y' }, before, true);
  expect(edited.toString()).toBe('HOST=b\nURL=${HOST}/x\nOLD=a/y\n');
});

it('edits YAML that ends in an empty document', () => {
  const edited = renderConfigFile('yaml', { a: 2, b: 3 }, Buffer.from('a: 1 # x\n---\n'));
  expect(edited.toString()).toBe('a: 2 # x\nb: 3\n---\n');
});

it.each([
  ['text', { a: 1 }, 'Only a string'],
  ['text', { $template: 'a' }, 'is a template'],
  ['env', { A: { $template: 'a' } }, '/A is a template'],
] as const)('does not write a %s file for %j', (format, value, message) => {
  expect(() => renderConfigFile(format, value)).toThrow(message);
});

describe.each(['json', 'yaml', 'toml'] as const)('nested %s', (format) => {
  const nest = (depth: number, leaf: JsonValue): JsonValue => (depth === 0 ? leaf : { a: nest(depth - 1, leaf) });

  it.each([100, 1_000])('is written, read and located at a depth of %i', (depth) => {
    const bytes = renderConfigFile(format, nest(depth, 1));
    expect(JSON.stringify(readConfigFile('', bytes, format).value)).toBe(JSON.stringify(nest(depth, 1)));
    expect(findLostSyntax(format, bytes.toString())).toEqual([]);
    const line = createLineFinder(format, bytes)(Array.from({ length: depth }, () => 'a'));
    expect(bytes.toString().split('\n')[line - 1]).toMatch(/ 1$/);
  });

  it('is edited at the default depth limit', () => {
    const edited = renderConfigFile(format, nest(100, 2), renderConfigFile(format, nest(100, 1)));
    expect(readConfigFile('', edited, format).value).toEqual(nest(100, 2));
  });

  it.each([1_001, 50_000])('is rejected at a depth of %i', (depth) => {
    const list = `${'['.repeat(depth - 1)}1${']'.repeat(depth - 1)}`;
    const readDeepFile = () => read(`a.${format}`, format === 'toml' ? `a = ${list}` : `{"a": ${list}}`);
    expect(readDeepFile).toThrow(FormatError);
    expect(readDeepFile).toThrow('at most 1000 levels');
  });
});

it.each([
  ['json', '{\n"a": 1,\n"b":\n  2\n}', 3],
  ['yaml', '# top\na: &one 1\n"b":\n  *one\n', 3],
  ['toml', 'a = 1\n\nb = 2\n', 3],
  ['env', 'a=1\n\nb=2\n', 3],
  ['properties', 'b=1\n\nb=2\n', 3],
] as const)('parses a %s file once for any number of lines', (format, text, line) => {
  const indexLines = jest.spyOn(fileFormats[format], 'indexLines');
  const findLine = createLineFinder(format, Buffer.from(text));
  expect([findLine(['b']), findLine(['b', 'missing'])]).toEqual([line, line]);
  expect(indexLines).toHaveBeenCalledTimes(1);
  indexLines.mockRestore();
});

it.each([
  [[], 2],
  [['list', '1'], 4],
  [['list', '1', 'b', '0'], 7],
  [['list', '2'], 2],
  [['copy', 'a'], 9],
])('finds %j on line %i of a YAML file', (tokens, line) => {
  const text = '# top\nlist:\n  - x\n  - a: &item 1\n    c: 2\n    b: [\n      1]\n  -\ncopy: *item\n---\n';
  expect(createLineFinder('yaml', Buffer.from(text))(tokens)).toBe(line);
});
