import { SchemaValidator } from '../../../apps/server/src/content/schemas/validation/schema-validator';
import { unique } from '../../support/node/remote-world';
import { type Case, cases } from './case';

const tooLarge = cases(413, 'payload-too-large');
const unsupportedMedia = cases(415, 'unsupported-media-type');
const unrepresentable = (what: string, json: string, pointer: string): Case =>
  cases(422, 'value-not-representable')(what, (shop) => shop.validateContent(json), [
    { pointer: `/content${pointer}` },
  ]);
const invalidSchema = (what: string, content: unknown): Case =>
  cases(422, 'schema-invalid')(what, (shop) =>
    shop.asAdmin('post', '/v1/schemas', { name: unique('schema'), content }),
  );

export const nested = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);

/** These assume MAX_CONTENT_BYTES=2KiB, MAX_SCHEMA_BYTES=3KiB and MAX_REQUEST_BYTES=8KiB. */
const sizes: readonly Case[] = [
  tooLarge('a request', (shop) => shop.validateContent(`"${'x'.repeat(9000)}"`)),
  tooLarge('content to validate', (shop) => shop.validateContent(`"${'x'.repeat(2100)}"`)),
  tooLarge('content to write', (shop) =>
    shop.asAdmin('put', shop.configPath(), { content: 'x'.repeat(2100), expectedVersion: 1 }),
  ),
  tooLarge('a schema', (shop) =>
    shop.asAdmin('post', '/v1/schemas', { name: 'large', content: { description: 'x'.repeat(3100) } }),
  ),
  tooLarge('a schema in an impact preview', (shop) =>
    shop.asAdmin('post', `/v1/schemas/${shop.schema.id}/impact`, { content: { title: 'x'.repeat(3100) } }),
  ),
];

const types: readonly Case[] = [
  unsupportedMedia('a form', ({ world }) => world.asAdmin('post', '/v1/projects').type('form').send({ name: 'x' })),
  ...['text/plain', 'application/json; charset=latin1', 'application/jsonp'].map((type) =>
    unsupportedMedia(type, ({ world }) => world.asAdmin('post', '/v1/projects').type(type).send('{"name":"x"}')),
  ),
  unsupportedMedia('an unknown encoding', (shop) =>
    shop.sendText('post', '/v1/projects', '{"name":"x"}').set('Content-Encoding', 'compress'),
  ),
];

const values: readonly Case[] = [
  unrepresentable('a duplicate field', '{"a":{"b":1,"b":1}}', '/a/b'),
  unrepresentable('a lone surrogate', '["\\ud800"]', '/0'),
  unrepresentable('a lone surrogate in a name', '{"\\udc00":1}', '/\ufffd'),
  unrepresentable('one level more than MAX_DEPTH', nested(101), '/0'.repeat(100)),
  unrepresentable('many levels more than MAX_DEPTH', `[1,${nested(2000)}]`, `/1${'/0'.repeat(99)}`),
  cases(422, 'content-invalid')(
    'content that does not match its schema',
    (shop) => shop.asAdmin('put', shop.configPath(), { content: { port: 'x', more: 1 }, expectedVersion: 1 }),
    [
      { pointer: '/content/more', keyword: 'additionalProperties' },
      { pointer: '/content/port', keyword: 'type' },
    ],
  ),
  invalidSchema('a schema with an unknown type', { type: 'strin' }),
  invalidSchema('a schema that is a number', 7),
  invalidSchema('an unresolvable $ref', { $ref: 'https://schemas.example.com/nowhere' }),
  invalidSchema('an unknown draft', { $schema: 'https://example.com/draft' }),
  invalidSchema('an invalid pattern', { pattern: '(' }),
  cases(422, 'idempotency-mismatch')('an Idempotency-Key reused for a different request', async (shop) => {
    const name = unique('once');
    await shop.asAdmin('post', '/v1/projects', { name }).set('Idempotency-Key', name).expect(201);
    return shop.asAdmin('post', '/v1/projects', { name: `${name}!` }).set('Idempotency-Key', name);
  }),
  cases(422, 'validation-cut-off')('a pattern that takes exponential time', async (shop) => {
    const { id } = await shop.world.aSchema({ pattern: '^(a+)+$' });
    // On a busy machine, the wall-clock limit expires before the default CPU time limit, and the response is 503.
    const validator = new SchemaValidator({ checkLimitMs: 50 });
    const validate = jest
      .spyOn(shop.world.app.get(SchemaValidator), 'validate')
      .mockImplementation(validator.validate.bind(validator));
    try {
      // Starts the worker outside of the request's deadline.
      await validator.inspect({ pattern: 'a' }, new Map());
      return await shop.asAdmin('post', `/v1/schemas/${id}/validate`, { content: `${'a'.repeat(60)}!` });
    } finally {
      validate.mockRestore();
      await validator.close();
    }
  }),
];

export const unacceptable: readonly Case[] = [
  ...sizes,
  ...types,
  ...values,
  cases(422, 'config-not-text')('reading an object as text', ({ world, project, key }) =>
    world.http('get', `/v1/read/${project.apiKey}/${key}?format=text`),
  ),
  cases(422, 'config-not-renderable')('placeholders that form a cycle', async ({ world, project }) => {
    await world.aConfig(project, await world.aSchema({}), 'cycle', { 'spring.profiles.include': '${a}', a: '${a}' });
    return world.http('get', '/spring/cycle/default').auth('user', project.apiKey);
  }),
];
