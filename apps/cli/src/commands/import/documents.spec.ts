import { isSameDocument, recognizeDocument } from './documents';

const formOf = (name: string, text: string): string | undefined => recognizeDocument(name, text, false)?.form;

describe('recognizeDocument', () => {
  it.each([
    ['data', '# Billing\nserver:\n    port: 80\nhosts: [a, b]\n', 'yaml'],
    ['app.yml', 'base: &base {a: 1}\nprod:\n  <<: *base\n', 'yaml'],
    ['data', 'server.port=80\r\nhosts[0]=a\r\n', 'properties'],
    ['app.properties', 'server.port : 80\n', 'properties'],
    ['config', '{"id": 12345678901234567890, "rate": 1.10}', 'json'],
    ['routes', '[\n  1,\n  2\n]', 'json'],
    ['limits', 'burst: 5\nrate: 2\n', 'yaml'],
  ])('reads %s with %j as %s', (name, text, form) => expect(formOf(name, text)).toBe(form));

  it.each([
    ['a YAML 1.1 boolean', 'data', 'cache: off\nport: 80\n'],
    ['an octal number', 'data', 'mode: 0644\nport: 80\n'],
    ['a date', 'data', 'since: 2026-01-31\nport: 80\n'],
    ['numeric keys', 'data', 'pages:\n  404: a\n  200: b\n'],
    ['keys that JavaScript would reorder', 'data', 'pages:\n  "404": a\n  "200": b\n'],
    ['several YAML documents', 'data', 'a: 1\n---\na: 2\n'],
    ['a Go template', 'app.yaml', 'a: {{ key "a" }}\nb: 1\n'],
    ['duplicate JSON fields', 'app.json', '{"a": 1,\n"a": 2}'],
    ['JSON with comments', 'app.json', '{\n// why\n"a": 1}'],
    ['a field that would become a secret reference', 'app.json', '{"a": {"$secret": "b"}}'],
    ['several properties documents', 'app.properties', 'a=1\n#---\nb=2\n'],
    ['properties that are not ASCII', 'app.properties', 'a=ä\nb=2\n'],
    ['a shell script', 'config', 'export A=1\nexport B=2\n'],
    ['text that happens to be YAML', 'headers', 'Accept:  text/plain\r\nHost: a\r\n'],
  ])('keeps %s as text', (_, name, text) => {
    expect(recognizeDocument(name, text, false)).toMatchObject({ form: 'text', file: { content: text } });
  });

  it.each([
    ['header', '{"a":1}'],
    ['data', 'warning: low'],
    ['log.json', 'true'],
    ['host', 'db\n'],
  ])('treats %s with %j as a plain value', (name, text) => expect(formOf(name, text)).toBeUndefined());

  it('keeps every document as text on request', () => {
    expect(recognizeDocument('app.json', '{"a": 1}', true)?.form).toBe('text');
  });
});

describe('isSameDocument', () => {
  it.each([
    ['json', '{"a":1}', '{\n"a": 1}', true],
    ['json', '{"a":9007199254740993}', '{"a":9007199254740992}', false],
    ['json', '{"a":', '{"a":1}', false],
    ['yaml', 'a: [1] # why', 'a:\n  - 1\n', true],
    ['yaml', 'a: 1', 'a: "1"', false],
    ['properties', 'a = 1', 'a=1\n', true],
    ['properties', 'a=1', 'a=1.0', false],
    ['text', 'a\n', 'a\r\n', false],
  ] as const)('compares the %s %j and %j', (form, left, right, isSame) => {
    expect(isSameDocument(form, left, right)).toBe(isSame);
  });
});
