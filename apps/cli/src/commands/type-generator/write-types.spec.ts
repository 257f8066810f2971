import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { toExpression, typeErrors } from '../../../../../test/support/common/type-check';
import { type StoredSchema, writeTypes } from './write-types';

const storedSchema = (name: string, content: unknown, overrides: Partial<StoredSchema> = {}): StoredSchema => ({
  id: `id of ${name}`,
  name,
  schemaUri: null,
  draft: '2020-12',
  content,
  ...overrides,
});

/** Returns the generated type for one config with this schema, without the boilerplate. */
async function typeOf(content: unknown, others: readonly StoredSchema[] = [], draft = '2020-12'): Promise<string> {
  const text = await writeTypes(
    [{ key: 'app', schemaId: 'id of app' }],
    [storedSchema('app', content, { draft }), ...others],
  );
  return text
    .slice(text.indexOf('app: ') + 5)
    .replace(/;\n\}\n/, '\n')
    .trim();
}

const objectSchema = (properties: object, overrides: object = {}) => ({
  type: 'object',
  properties,
  additionalProperties: false,
  ...overrides,
});
const [a, b] = [{ type: 'string' }, { type: 'integer' }];

describe('writeTypes', () => {
  it('emits one sorted property per config, and one type per shared schema', async () => {
    const schemas = [
      storedSchema('web service', objectSchema({ port: { type: 'integer', description: 'Where it listens' } })),
      storedSchema('list', { type: 'array', items: { enum: ['one', 'two'] } }),
    ];
    const configs = [
      { key: 'shop.web', schemaId: 'id of web service' },
      { key: 'other', schemaId: null },
      { key: 'lost', schemaId: 'nothing' },
      { key: 'admin', schemaId: 'id of web service' },
      { key: 'words', schemaId: 'id of list' },
    ];
    const text = await writeTypes(configs, schemas);
    expect(text).toBe(`// Made by \`cg types\` from the schemas of the project. Do not change it: run the command again.
/* eslint-disable */

export interface Configs {
  admin: WebService;
  lost: unknown;
  other: unknown;
  "shop.web": WebService;
  words: List;
}

export interface WebService {
  /**
   * Where it listens
   */
  port?: number;
}

export type List = ("one" | "two")[];
`);
    expect(await writeTypes(configs.toReversed(), schemas.toReversed())).toBe(text);
  });

  it('types the values that the SDK returns', async () => {
    const service = objectSchema({ port: b, tls: objectSchema({ cert: a }) }, { required: ['port'] });
    const types = await writeTypes(
      [{ key: 'checkout', schemaId: 'id of service' }],
      [storedSchema('service', service)],
    );
    const client = JSON.stringify(join(process.cwd(), 'libs', 'client', 'src', 'index'));
    const errors = await typeErrors({
      'configs.ts': types,
      'service.ts': [
        `import { connect } from ${client};`,
        "import type { Configs } from './configs.js';",
        'export async function use(): Promise<void> {',
        "  const config = await connect<Configs>({ urls: 'http://127.0.0.1', apiKey: 'x', app: 'x', keys: ['checkout'] });",
        "  const port: number = config.get('checkout').port;",
        "  const cert: string | undefined = config.get('checkout').tls?.cert;",
        "  config.on('checkout', ({ after }) => console.log(after?.port === port, cert));",
        "  config.get('chekout');",
        "  config.get('checkout').prot;",
        '}',
      ].join('\n'),
    });
    expect([...errors.keys()]).toEqual(['service.ts:8', 'service.ts:9']);
  });
});

describe('schema conversion', () => {
  it('turns prefixItems into a tuple with optional trailing items', async () => {
    expect(await typeOf({ type: 'array', prefixItems: [a, b], minItems: 1 })).toContain(
      '[string, number?, ...unknown[]]',
    );
    expect(await typeOf({ type: 'array', prefixItems: [a], items: false })).toContain('= [string?];');
    expect(await typeOf({ type: 'array', items: [a, b], additionalItems: a }, [], 'draft-07')).toContain(
      '[string?, number?, ...string[]]',
    );
  });

  it('combines $ref with its sibling keywords, and ignores them up to draft-07', async () => {
    const schema = {
      $ref: '#/definitions/base',
      properties: { more: b },
      definitions: { base: objectSchema({ one: a }) },
    };
    expect(await typeOf(schema)).toMatch(/^App\n\nexport type App = \{\n {2}more\?: number;[^]*\} & Base;/);
    expect(await typeOf(schema, [], 'draft-07')).toMatch(/^Base\n\nexport interface Base \{\n {2}one\?: string;\n\}$/);
  });

  it('resolves references by $id, $anchor and pointer, including to other stored schemas', async () => {
    const schemaUri = 'https://schemas.example.com/base';
    const content = { $id: schemaUri, $defs: { port: objectSchema({ n: b }, { $anchor: 'port' }) }, type: 'boolean' };
    const base = storedSchema('base', content, { schemaUri });
    const references = { whole: schemaUri, anchor: `${schemaUri}#port`, pointer: `${schemaUri}#/$defs/port` };
    const properties = Object.fromEntries(Object.entries(references).map(([name, $ref]) => [name, { $ref }]));
    const text = await typeOf(objectSchema(properties), [base]);
    expect(text).toContain('whole?: boolean;\n  anchor?: Port;\n  pointer?: Port;');
    expect(text.match(/interface Port/g)).toHaveLength(1);
  });

  it('accepts non-objects if the schema has no type', async () => {
    expect(await typeOf({})).toBe('unknown');
    const text = await typeOf({ required: ['a'] });
    expect(text).toMatch(/\| unknown\[\] \| string \| number \| boolean \| null;$/);
    expect(text).toContain('because it has no "type": "object".');
  });

  it('names a type after the schema, not its title', async () => {
    const text = await typeOf(objectSchema({ port: { title: 'The Port', type: 'integer' } }, { title: 'Something' }));
    expect(text).toMatch(/^App\n\n\/\*\*\n \* Something\n \*\/\nexport interface App \{/);
    expect(text).toContain('   * The Port\n   */\n  port?: number;');
  });

  it('never reads a file or makes a request', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'types-'));
    const onRequest = jest.fn();
    const server = createServer(
      (_request, response) => (onRequest(), response.setHeader('X-Config-Index', 1).end('{"type":"string"}')),
    );
    try {
      const file = join(directory, 'schema.json');
      writeFileSync(file, '{"type":"string"}');
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/schema.json`;
      const properties = { file: { $ref: pathToFileURL(file).href }, path: { $ref: file }, url: { $ref: url } };
      expect(await typeOf(objectSchema(properties))).toContain('file?: unknown;\n  path?: unknown;\n  url?: unknown;');
      expect(onRequest).not.toHaveBeenCalled();
    } finally {
      server.close();
      rmSync(directory, { recursive: true });
    }
  });

  it('supports recursive schemas, and turns a purely circular one into unknown', async () => {
    const tree = objectSchema({ children: { type: 'array', items: { $ref: '#' } } });
    expect(await typeOf(tree)).toContain('children?: App[];');
    expect(await typeOf({ $ref: '#' })).toBe('unknown');
    expect(
      await typeOf(objectSchema({ a: { $ref: '#/$defs/a' } }, { $defs: { a: { anyOf: [{ $ref: '#/$defs/a' }, a] } } })),
    ).toContain('a?: unknown;');
  });

  it('intersects combined schemas kind by kind', async () => {
    const either = { anyOf: [{ required: ['a'] }, { required: ['b'] }] };
    const text = await typeOf({ type: ['object', 'null'], properties: { a, b }, ...either });
    expect(text).toMatch(/\} & \(\{\n\s+a: unknown;/);
    expect(text).toMatch(/\) \| null;$/);
  });
});

describe('user-supplied strings', () => {
  const names = ['__proto__', 'constructor', '[k: string]', 'it\'s "quoted"', '\\', '$0$', 'a\nb', '\u2028', ''];
  const content = {
    type: 'object',
    description: 'Ends here */ export const injected = 1; /* $1$\r\n@ts-ignore',
    properties: Object.fromEntries([
      ...names.map((name) => [name, { enum: [name, '*/'] }]),
      ['deprecated', { deprecated: true }],
    ]),
    required: names,
    additionalProperties: false,
  };

  it('cannot inject code through names, literals or comments', async () => {
    const types = await writeTypes([{ key: '$2$', schemaId: 'id of "); *//' }], [storedSchema('"); *//', content)]);
    expect(types).toContain(' * Ends here *\\/ export const injected = 1; /* $1$\n * @ts-ignore\n */');
    const uses = names.map((name) => `one = content[${toExpression(name)}];`);
    const errors = await typeErrors({
      'configs.ts': types,
      'use.ts': [
        "import type { Configs } from './configs.js';",
        "declare const content: Configs['$2$'];",
        `let one: ${[...names, '*/'].map(toExpression).join(' | ')};`,
        ...uses,
        'export { one };',
        "import { injected } from './configs.js';",
      ].join('\n'),
    });
    expect([...errors.keys()]).toEqual([`use.ts:${uses.length + 5}`]);
  });
});
