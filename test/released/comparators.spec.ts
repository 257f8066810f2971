import { Command } from 'commander';
import { commandsOf, findCommandBreaks } from './compare-commands';
import { type ApiDocument, findApiBreaks, type Schema } from './compare-documents';
import { responseDifferences } from './compare-responses';

it('the OpenAPI comparison reports breaking changes, and allows additions', () => {
  const content = { 'application/json': { schema: { $ref: '#/components/schemas/Config' } } };
  const documentOf = (Config: Schema): ApiDocument => ({
    paths: { '/a': { put: { requestBody: { content }, responses: { 200: { content } } } } },
    components: { schemas: { Config } },
  });
  const [key, role] = [{ type: 'string' }, { enum: ['admin', 'viewer'] }];
  const released = documentOf({ properties: { key, role } });
  const breaksOf = (schema: Schema) => findApiBreaks(released, documentOf(schema)).join('\n');

  expect(breaksOf({ properties: { key, role, note: key } })).toBe('');
  expect(breaksOf({ properties: { role } })).toContain('response 200.key was removed');
  expect(breaksOf({ properties: { key, role }, required: ['key'] })).toContain('body.key is newly required');
  expect(breaksOf({ properties: { key: { ...key, nullable: true }, role } })).toContain('was string and is null');
  expect(breaksOf({ properties: { key: { 'x-any-json': true }, role } })).toContain('was string and is object');
  expect(breaksOf({ properties: { key: { ...key, maxLength: 9 }, role } })).toContain('more restrictive');
  expect(breaksOf({ properties: { key, role: { enum: ['admin'] } } })).toContain('"viewer" was removed');
  expect(findApiBreaks(released, { ...released, paths: {} })).toEqual(['PUT /a was removed']);
});

it('the command comparison reports breaking changes, and allows additions', () => {
  const cg = (argument = '[key]') => new Command('cg').argument(argument);
  const breaksOf = (command: Command) => findCommandBreaks(commandsOf(cg().option('--raw')), commandsOf(command));

  expect(breaksOf(cg().option('--raw').option('--new'))).toEqual([]);
  expect(breaksOf(new Command('other'))).toEqual(['cg was removed']);
  expect(breaksOf(cg('<key>'))).toEqual(['cg: <key> is now required', 'cg: --raw was removed']);
  expect(breaksOf(cg().option('--raw <how>'))).toEqual(['cg: --raw changed its value from none to required']);
});

it('the response comparison reports lost and changed values, and allows new fields', () => {
  const released = { path: '/v1/a', status: 200, type: 'application/json', etag: null, text: '{"a":[{"n":1}]}' };
  const differencesOf = (text: string, status = 200) => responseDifferences(released, { ...released, text, status });

  expect(differencesOf('{"b":2,"a":[{"n":1,"m":2}]}')).toEqual([]);
  expect(differencesOf('{}')).toEqual(['a was removed']);
  expect(differencesOf('{"a":[]}')).toEqual(['a had 1 items and has 0']);
  expect(differencesOf('{"a":[{"n":1.0}]}')).toEqual(['a.0.n was "number 1" and is "number 1.0"']);
  expect(differencesOf(released.text, 404)).toHaveLength(1);
  const metrics = (type: string) => ({ ...released, path: '/metrics', text: `# TYPE up ${type}\n` });
  expect(responseDifferences(metrics('gauge'), metrics('counter'))).toEqual(['up gauge was removed']);
});
