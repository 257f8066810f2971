import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OpenAPIObject } from '@nestjs/swagger';
import { parse } from 'yaml';
import { problems } from '../../common/problems/problems';
import { parseSettings } from '../../common/settings/settings';
import { createApp } from './create-app';
import { openApiDocument, openApiYaml } from './openapi';
import { inlineComponents } from './openapi-components';
import { type Message, namedSchemas, referencedName, type Schema } from './openapi-schemas';

const root = join(__dirname, '../../../../..');
const committed = readFileSync(join(root, 'openapi', 'openapi.yaml'), 'utf8');

async function generateDocument(): Promise<OpenAPIObject> {
  // Provide a secret, so that none is generated in the data directory.
  const settings = parseSettings({ LOG_LEVEL: 'silent', JWT_SECRETS: `none:${'x'.repeat(32)}` });
  const app = await createApp({ settings, onFatal: () => undefined });
  return openApiDocument(app);
}

const operationsOf = (document: OpenAPIObject) =>
  Object.entries(document.paths).flatMap(([path, item]) =>
    (['get', 'post', 'put', 'patch', 'delete'] as const).flatMap((method) => {
      const operation = item[method];
      return operation ? [{ name: `${method.toUpperCase()} ${path}`, path, operation }] : [];
    }),
  );

const published = parse(committed) as OpenAPIObject;
const inlined = inlineComponents(published);
const committedOperations = () => operationsOf(inlined);

describe('the OpenAPI document', () => {
  it('matches the committed file (regenerate it with npm run generate -- openapi)', async () => {
    expect(openApiYaml(await generateDocument())).toBe(committed);
  });

  it('has one class for each schema name, because a second class would silently get the schema of the first', () => {
    const names = readdirSync(join(root, 'apps/server/src'), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.endsWith('spec.ts'))
      .flatMap(
        (file) => readFileSync(join(root, 'apps/server/src', file), 'utf8').match(/(?<=\bclass )\w+Dto\b/g) ?? [],
      );
    expect(names).toContain('PersonDto');
    expect(names.filter((name, position) => names.indexOf(name) !== position)).toEqual([]);
  });

  it('documents success, errors and authentication for every operation under /v1', () => {
    for (const { name, path, operation } of committedOperations()) {
      if (!path.startsWith('/v1/')) continue;
      const statuses = Object.keys(operation.responses);
      expect([name, statuses.some((status) => status.startsWith('2'))]).toEqual([name, true]);
      expect([name, statuses.includes('400') && statuses.includes('500') && statuses.includes('503')]).toEqual([
        name,
        true,
      ]);
      const isPublic =
        /^\/v1\/auth\/(login|refresh|logout|exchange)$/.test(path) ||
        path === '/v1/watch/{apiKey}' ||
        path.startsWith('/v1/read');
      expect([name, isPublic || (operation.security ?? []).length > 0]).toEqual([name, true]);
    }
  });

  it('documents consistency parameters on reads only', () => {
    for (const { name, operation } of committedOperations()) {
      const parameters = (operation.parameters ?? []).flatMap((parameter) =>
        'name' in parameter ? parameter.name : [],
      );
      const isWrite = parameters.includes('Idempotency-Key');
      if (isWrite)
        expect([name, parameters.filter((parameter) => /consistency|maxStaleness|minIndex/.test(parameter))]).toEqual([
          name,
          [],
        ]);
      else if (name.startsWith('GET /v1/'))
        expect([name, parameters]).toEqual([name, expect.arrayContaining(['consistency', 'maxStaleness', 'minIndex'])]);
    }
  });

  it('mentions every problem code that a route can return', () => {
    const beforeAnyRoute = [
      'malformed-request',
      'headers-too-large',
      'route-not-found',
      'method-not-allowed',
      'https-required',
      'client-certificate-required',
    ];
    // The console's own routes and static files are not part of the document.
    const inConsole = ['sign-in-refused', 'account-not-linked', 'account-linked', 'provider-away'];
    const forStaticFiles = ['range-not-satisfiable'];
    const undocumentedCodes = new Set<string>([...beforeAnyRoute, ...inConsole, ...forStaticFiles]);
    const missing = Object.keys(problems).filter(
      (code) => !undocumentedCodes.has(code) && !committed.includes(`\`${code}\``),
    );
    expect(missing).toEqual([]);
  });
});

describe('the OpenAPI document, for client generators', () => {
  const schemas = namedSchemas(published);
  const resolve = (schema: Schema): Schema => schemas[referencedName(schema)] ?? schema;

  /** Lists every nested object that generators read. It does not share the traversal of the code that it checks. */
  function objectsIn(value: unknown, path = ''): readonly { path: string; schema: Schema }[] {
    if (typeof value !== 'object' || value === null) return [];
    const children = Object.entries(value).filter(([key]) => !/^(examples?$|x-)/.test(key));
    return [
      { path, schema: value as Schema },
      ...children.flatMap(([key, child]) => objectsIn(child, `${path}/${key}`)),
    ];
  }

  const isIdOrIndex = (variants: readonly Schema[]): boolean =>
    variants.map(({ type }) => type).join() === 'integer,string';
  const faults: Readonly<Record<string, (schema: Schema, path: string) => unknown>> = {
    'integer of 32 bits': ({ type, format }) => type === 'integer' && format !== 'int64',
    'number of 32 bits': ({ type, format }) => type === 'number' && format !== 'double',
    'floating-point parameter': ({ type }, path) => type === 'number' && path.includes('/parameters/'),
    'default that a client would send': (schema) => 'default' in schema,
    'JSON described as bytes': ({ format }, path) => format === 'binary' && path.endsWith('application/json/schema'),
    'type next to allOf': ({ type, allOf }) => type && allOf,
    'type on arbitrary JSON': (schema) => schema['x-any-json'] && schema.type,
    'union that Java cannot tell apart': ({ anyOf, oneOf }) => anyOf ?? (oneOf && !isIdOrIndex(oneOf)),
  };

  it.each(Object.entries(faults))('has no %s', (_name, isFaulty) => {
    const faulty = objectsIn(published).filter(({ schema, path }) => isFaulty(schema, path));
    expect(faulty.map(({ path }) => path)).toEqual([]);
  });

  it('lets clients omit unset fields instead of sending null or an empty list', () => {
    const reachable = new Set<unknown>(committedOperations().map(({ operation }) => operation.requestBody));
    for (const value of reachable) for (const { schema } of objectsIn(value)) reachable.add(resolve(schema));
    const optionalFields = ([...reachable] as (Schema | undefined)[]).flatMap(({ properties = {}, required } = {}) =>
      Object.entries(properties).filter(([name]) => !required?.includes(name)),
    );
    expect(optionalFields.filter(([, field]) => field.nullable && !field['x-omitempty'])).toEqual([]);
    const optionalLists = optionalFields.filter(([, { type }]) => type === 'array');
    expect(optionalLists.map(([name]) => name)).toEqual(expect.arrayContaining(['approvers', 'patch']));
    expect(optionalLists.filter(([, list]) => !list.nullable && !list['x-nullable'])).toEqual([]);
  });

  function expectToCover(wider: Schema, narrower: Schema): void {
    const [outer, inner] = [resolve(wider), resolve(narrower)];
    if (outer === inner) return;
    expect(outer.type).toBe(inner.type);
    if (inner.nullable) expect(outer.nullable).toBe(true);
    expect(inner.required ?? []).toEqual(expect.arrayContaining(outer.required ?? []));
    if (inner.items) expectToCover(outer.items ?? {}, inner.items);
    for (const [name, field] of Object.entries(inner.properties ?? {})) {
      expect(outer.properties).toHaveProperty(name);
      expectToCover(outer.properties?.[name] ?? {}, field);
    }
  }

  it("covers all of an operation's successful responses with the schema of the first", () => {
    for (const { operation } of committedOperations()) {
      const [first = {}, ...others] = Object.entries(operation.responses)
        .filter(([status]) => status.startsWith('2'))
        .flatMap(([, response]) => (response as Message).content?.['application/json']?.schema ?? []);
      for (const other of others) expectToCover(first, other);
    }
  });

  it('covers each variant with its merged schema', () => {
    const merged = Object.values(schemas).filter((schema) => schema['x-exact-schema']);
    expect(merged).toContain(schemas['ChangesetResultDto']);
    for (const schema of merged)
      for (const variant of (schema['x-exact-schema'] as Schema).oneOf ?? []) expectToCover(schema, variant);
  });

  it('is smaller than 700 kB as JSON', () => {
    expect(Buffer.byteLength(JSON.stringify(published))).toBeLessThan(700_000);
  });
});
