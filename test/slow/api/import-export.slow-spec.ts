import { gzipSync } from 'node:zlib';
import type { Response, Test } from 'supertest';
import { aConfigWithEveryNotation } from '../../support/content/every-notation';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type Session, type TestProject, unique, type World } from '../../support/node/world';

let world: World;
beforeAll(async () => void (world = await sharedWorld()));

type Format = 'json' | 'yaml';
interface Configs {
  readonly [key: string]: { readonly schema: string; readonly content: unknown; readonly expectedVersion?: unknown };
}

/** Returns the raw response body, regardless of its content type. */
const textOf = (response: Response): string => response.text ?? String(response.body);

async function exportFile({ id }: TestProject, query = ''): Promise<string> {
  const response = await world.asAdmin('get', `/v1/projects/${id}/export${query}`).buffer(true).expect(200);
  return textOf(response);
}

const importFile = (
  { id }: TestProject,
  file: string | Buffer,
  query = '',
  session: Pick<Session, 'accessToken'> = world.admin,
): Test => world.as(session, 'post', `/v1/projects/${id}/import${query}`).type('application/octet-stream').send(file);

const fileOf = (configs: Configs, schemas: object = {}): string => JSON.stringify({ format: 1, schemas, configs });
const contentOf = async (project: TestProject, key: string): Promise<unknown> =>
  (await world.asAdmin('get', `/v1/projects/${project.id}/configs/${key}`)).body.content;
/** Masks the project name, which is the only part of an export that may differ between projects. */
const maskProjectName = (text: string, { name }: TestProject): string => text.replace(name, 'PROJECT');

describe('export and import', () => {
  it.each<Format>(['json', 'yaml'])('round-trips through an empty project as %s', async (format) => {
    const [full, empty] = [await world.aProject(), await world.aProject()];
    for (const key of ['b', 'a', 'Z']) await aConfigWithEveryNotation(world, full, key);
    const text = await exportFile(full, `?format=${format}`);
    expect(await exportFile(full, `?format=${format}`)).toBe(text);
    const { body } = await importFile(empty, text).expect(200);
    expect(body).toMatchObject({ schemas: [], changesets: [{ items: [{ key: 'Z' }, { key: 'a' }, { key: 'b' }] }] });
    expect(maskProjectName(await exportFile(empty, `?format=${format}`), empty)).toBe(maskProjectName(text, full));
    expect((await importFile(empty, text).expect(200)).body).toEqual({ schemas: [], changesets: [] });
  });

  it('exports sorted configs and all referenced schemas, without IDs, versions or timestamps', async () => {
    const project = await world.aProject();
    const uri = `https://schemas.example.com/${unique('port')}`;
    const [port, web] = [unique('port'), unique('web')];
    await world.aSchema({ $id: uri, type: 'integer' }, port);
    const schema = await world.aSchema({ properties: { port: { $ref: uri } } }, web);
    for (const key of ['web.b', 'web.a', 'other']) await world.aConfig(project, schema, key, { port: 1 });
    const response = await world.asAdmin('get', `/v1/projects/${project.id}/export?prefix=web.`).expect(200);
    expect(response.headers).toMatchObject({
      'content-disposition': `attachment; filename="${project.name}.json"`,
      'x-config-index': expect.any(String),
    });
    const indented = JSON.stringify(
      {
        format: 1,
        project: project.name,
        schemas: { [port]: { $id: uri, type: 'integer' }, [web]: { properties: { port: { $ref: uri } } } },
        configs: { 'web.a': { schema: web, content: { port: 1 } }, 'web.b': { schema: web, content: { port: 1 } } },
      },
      null,
      2,
    );
    expect(textOf(response)).toBe(`${indented}\n`);
  });

  it('creates missing schemas in dependency order before the configs', async () => {
    const project = await world.aProject();
    const [port, web] = [unique('b port'), unique('a web')];
    const uri = `https://schemas.example.com/${unique('port')}`;
    const schemas = { [web]: { properties: { port: { $ref: uri } } }, [port]: { $id: uri, type: 'integer' } };
    const wrong = fileOf({ app: { schema: web, content: { port: 'x' } } }, schemas);
    const { errors } = expectProblem(await importFile(project, wrong), 422, 'content-invalid');
    expect(errors).toMatchObject([{ pointer: '/configs/app/content/port', keyword: 'type' }]);
    const right = fileOf({ app: { schema: web, content: { port: 1 } } }, schemas);
    const dryRun = await importFile(project, right, '?dryRun=true').expect(200);
    expect(dryRun.body).toMatchObject({ valid: true, schemas: [port, web] });
    const listed = await world.asAdmin('get', `/v1/schemas?q=${encodeURIComponent(web)}`).expect(200);
    expect(listed.body.items).toEqual([]);
    expect((await importFile(project, right).expect(200)).body).toMatchObject({
      schemas: [port, web],
      changesets: [{}],
    });
    expect(await contentOf(project, 'app')).toEqual({ port: 1 });
  });

  it('imports schemas that reference each other in a cycle', async () => {
    const [project, tree, leaf, top] = [await world.aProject(), unique('b tree'), unique('c leaf'), unique('a top')];
    const uriOf = (name: string): string => `https://schemas.example.com/${encodeURIComponent(name)}`;
    const schemas = {
      [top]: { properties: { tree: { $ref: uriOf(tree) } } },
      [tree]: { $id: uriOf(tree), type: 'object', additionalProperties: { $ref: uriOf(leaf) } },
      [leaf]: { $id: uriOf(leaf), anyOf: [{ type: 'integer' }, { $ref: uriOf(tree) }] },
    };
    const fileWith = (value: unknown): string => fileOf({ app: { schema: top, content: { tree: value } } }, schemas);
    const wrong = expectProblem(await importFile(project, fileWith({ a: { b: 'x' } })), 422, 'content-invalid');
    expect(wrong.errors?.[0]?.pointer).toMatch(/^\/configs\/app\/content\/tree/);
    const listed = () => world.asAdmin('get', `/v1/schemas?q=${encodeURIComponent(tree)}`).expect(200);
    expect((await listed()).body.items).toEqual([]);
    const { body } = await importFile(project, fileWith({ a: { b: 1 } }), '?note=From%20git').expect(200);
    expect(body).toMatchObject({ schemas: [tree, leaf, top], changesets: [{}] });
    const { modIndex, references } = (await listed()).body.items[0];
    expect(references).toMatchObject([{ version: 1 }]);
    const audit = await world.asAdmin('get', '/v1/audit?command=schema.create-circle&limit=1').expect(200);
    const summary = `create schemas ${tree}, ${leaf} together: From git`;
    expect(audit.body.items).toMatchObject([{ index: modIndex, outcome: 'applied', summary }]);
    const text = await exportFile(project);
    expect(Object.keys(JSON.parse(text).schemas)).toEqual([top, tree, leaf]);
    const twin = { [unique('twin')]: { $id: uriOf('twin') }, [unique('other twin')]: { $id: uriOf('twin') } };
    expectProblem(await importFile(project, fileOf({}, twin)), 409, 'schema-id-taken');
    expect((await importFile(await world.aProject(), text).expect(200)).body.schemas).toEqual([]);
  });

  it('leaves other configs unchanged, and rejects, skips or replaces conflicting ones', async () => {
    const project = await world.aProject();
    const name = unique('any');
    const schema = await world.aSchema({}, name);
    for (const key of ['same', 'other', 'kept']) await world.aConfig(project, schema, key, { a: 1, b: [1] });
    const file = fileOf({
      same: { schema: name, content: { b: [1], a: 1 } },
      other: { schema: name, content: { a: 2, b: [1] } },
      fresh: { schema: name, content: 1 },
    });
    const rejected = expectProblem(await importFile(project, file), 409, 'import-differs');
    expect(rejected.errors).toEqual([
      { pointer: '/configs/other', message: 'already exists with different content (version 1)', currentVersion: 1 },
    ]);
    expect(await contentOf(project, 'fresh')).toBeUndefined();
    const { body } = await importFile(project, file, '?dryRun=true').expect(200);
    expect(body).toMatchObject({
      valid: false,
      changesets: [
        {
          items: [
            {
              key: 'other',
              changes: [{ pointer: '/a', before: 1, after: 2 }],
              errors: [{ pointer: '/configs/other' }],
            },
            { key: 'fresh', changes: [{ kind: 'added', after: 1 }], errors: [] },
          ],
        },
      ],
    });
    const skipped = await importFile(project, file, '?onConflict=skip').expect(200);
    expect(skipped.body.changesets).toMatchObject([{ items: [{ key: 'fresh', operation: 'create' }] }]);
    const replaced = await importFile(project, file, '?onConflict=replace&note=From%20git').expect(200);
    expect(replaced.body.changesets).toMatchObject([{ note: 'From git', items: [{ key: 'other', version: 2 }] }]);
    expect(await contentOf(project, 'other')).toEqual({ a: 2, b: [1] });
    expect(await contentOf(project, 'kept')).toEqual({ a: 1, b: [1] });
  });

  it('replaces only the expected version of a config', async () => {
    const [project, schema] = [await world.aProject(), unique('any')];
    await world.aSchema({}, schema);
    const send = (content: unknown, expectedVersion: unknown) =>
      importFile(
        project,
        fileOf({ other: { schema, content }, a: { schema, content, expectedVersion } }),
        '?onConflict=replace',
      );
    await send(1, null).expect(200);
    await send(2, 1).expect(200);
    // A retry skips the configs that are already imported.
    expect((await send(2, 1).expect(200)).body.changesets).toEqual([]);
    for (const content of [3, 'x'.repeat(300_000)]) expectProblem(await send(content, 1), 409, 'version-conflict');
    expectProblem(await send(3, null), 409, 'key-taken');
    for (const invalid of [0, -1, 1.5, '2']) expectProblem(await send(3, invalid), 400, 'validation-failed');
    await world.asAdmin('delete', `/v1/projects/${project.id}/configs/a`).expect(204);
    expectProblem(await send(3, 2), 409, 'version-conflict');
    expect(await contentOf(project, 'other')).toBe(2);
  });

  it('never changes an existing schema, in any mode', async () => {
    const name = unique('strict');
    await world.aSchema({ type: 'object' }, name);
    for (const query of ['', '?onConflict=replace', '?onConflict=skip', '?dryRun=true']) {
      const response = await importFile(await world.aProject(), fileOf({}, { [name]: { type: 'array' } }), query);
      expect(expectProblem(response, 409, 'import-differs').errors).toMatchObject([{ pointer: `/schemas/${name}` }]);
    }
  });

  it('requires the role for each config change, and a project admin for new schemas', async () => {
    const project = await world.aProject();
    const name = unique('any');
    const { key } = await world.aConfig(project, await world.aSchema({}, name), undefined, 1);
    const [admin, editor] = [await world.aMember(project, 'admin'), await world.aMember(project, 'editor')];
    const update = fileOf({ [key]: { schema: name, content: 2 } });
    await importFile(project, update, '?onConflict=replace', editor).expect(200);
    const creation = fileOf({ fresh: { schema: name, content: 2 } });
    const rejected = expectProblem(await importFile(project, creation, '', editor), 403, 'forbidden');
    expect(rejected.errors).toMatchObject([{ pointer: '/configs/fresh' }]);
    await importFile(project, creation, '', admin).expect(200);
    const newSchemaName = unique('lacking');
    const withSchema = fileOf({}, { [newSchemaName]: true });
    const missing = expectProblem(await importFile(project, withSchema, '', editor), 403, 'forbidden');
    expect(missing.errors).toMatchObject([{ pointer: `/schemas/${newSchemaName}` }]);
    await importFile(project, withSchema, '', admin).expect(200);
    const { body } = await world.asAdmin('get', `/v1/schemas?projectId=${project.id}`).expect(200);
    expect(body.items).toMatchObject([{ name: newSchemaName, projectId: project.id }]);
  });

  it('splits a large import into changesets and applies it once per Idempotency-Key', async () => {
    const project = await world.aProject();
    const name = unique('any');
    await world.aSchema({}, name);
    const configs = Object.fromEntries(
      Array.from({ length: 201 }, (_, n) => [`k${n + 100}`, { schema: name, content: 'x'.repeat(9_000) }]),
    );
    const send = () => importFile(project, fileOf(configs)).set('Idempotency-Key', project.id);
    const { body } = await send().expect(200);
    expect(body.changesets.map(({ items }: { items: object[] }) => items.length)).toEqual([200, 1]);
    await world.asAdmin('delete', `/v1/projects/${project.id}/configs/k100`).expect(204);
    expect((await send().expect(200)).body.changesets).toEqual(body.changesets);
    expect(await contentOf(project, 'k100')).toBeUndefined();
    const other = importFile(project, fileOf({})).set('Idempotency-Key', project.id);
    expectProblem(await other, 422, 'idempotency-mismatch');
  });
});

describe('a file saved by common editors', () => {
  const yaml = (name: string): string => `# Ours
format: 1
configs:
  ueber: # the only one
    schema: "${name}"
    content: { text: "grüße 😀", port: 1.0 }
`;
  const withBom = (text: string): Buffer => Buffer.from(`\ufeff${text}`);
  const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
  const json = (name: string): string =>
    `{"format": 1, "configs": {"ueber": {"schema": ${JSON.stringify(name)}, "content": {"text": "grüße 😀", "port": 1.0}}}}`;

  it.each<[string, (name: string) => Buffer]>([
    ['YAML with a byte order mark and CRLF', (name) => withBom(yaml(name).replaceAll('\n', '\r\n'))],
    ['YAML in big-endian UTF-16', (name) => utf16(yaml(name)).swap16()],
    ['JSON in UTF-16', (name) => utf16(json(name))],
  ])('is imported: %s', async (_name, fileFor) => {
    const name = unique('any');
    await world.aSchema({}, name);
    const project = await world.aProject();
    await importFile(project, fileFor(name)).expect(200);
    const { text } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/ueber`).expect(200);
    expect(text).toContain('"content":{"text":"grüße 😀","port":1.0}');
    const gzipped = importFile(await world.aProject(), gzipSync(fileFor(name))).set('Content-Encoding', 'gzip');
    await gzipped.expect(200);
  });

  it('is rejected with the location and cause of the error', async () => {
    const project = await world.aProject();
    const importProblem = async (file: string | Buffer, status: number, code: string) =>
      expectProblem(await importFile(project, file), status, code);
    const latin = Buffer.from('format: 1\nconfigs:\n  a: {schema: grün, content: 1}\n', 'latin1');
    expect((await importProblem(latin, 400, 'malformed-file')).detail).toMatch(
      /not valid UTF-8 at line 3.*Save the file as UTF-8/,
    );
    expect((await importProblem('format: 1\nconfigs:\n  a:\n    content: no\n', 400, 'malformed-file')).detail).toMatch(
      /^no is false in some YAML parsers .* at line 4/,
    );
    expect((await importProblem('{"format": 1,\n // x\n}', 400, 'malformed-json')).detail).toMatch(/Comments.* line 2/);
    const { errors } = await importProblem(
      `{"format": 2, "vresion": 1,
        "configs": {"a b": 1, "a": {"schema": "x", "contents": 1}, "a": {"schema": "x", "content": 1}}}`,
      400,
      'validation-failed',
    );
    expect(errors).toEqual([
      { pointer: '/format', message: 'must be 1, the only supported format (line 1)' },
      { pointer: '/vresion', message: expect.stringContaining('format, project, schemas and configs (line 1)') },
      { pointer: '/configs/a b', message: expect.stringContaining('ASCII letters') },
      { pointer: '/configs/a/contents', keyword: 'unknown', message: expect.stringContaining('(line 2)') },
      { pointer: '/configs/a/content', keyword: 'required', message: 'is required (line 2)' },
      { pointer: '/configs/a', message: 'appears twice (line 2)' },
    ]);
    const unknownSchema = await importProblem(
      fileOf({ a: { schema: 'nowhere', content: 1 } }),
      404,
      'schema-not-found',
    );
    expect(unknownSchema.errors).toMatchObject([{ pointer: '/configs/a/schema' }]);
    expect((await importProblem('{"configs": {}}', 400, 'validation-failed')).errors).toMatchObject([
      { pointer: '/format' },
    ]);
    const form = world.asAdmin('post', `/v1/projects/${project.id}/import`).attach('file', Buffer.from('{}'), 'a.json');
    expect(expectProblem(await form, 415, 'unsupported-media-type').detail).toContain('--data-binary @FILE');
  });
});
