import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { TestProject, World } from '../../support/node/world';

/** Schemas and documents from schemastore.org. */
const store = join(__dirname, '..', '..', 'schemastore');
const foldersIn = (path: string): readonly string[] =>
  readdirSync(path, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [entry.name] : []));
const folders = foldersIn(store);

const textsIn = (...path: readonly string[]): readonly { readonly name: string; readonly text: string }[] => {
  const folder = join(store, ...path);
  if (!existsSync(folder)) return [];
  return sampleUnlessNightly(readdirSync(folder), (_file, index) => index < 10).map((file) => ({
    name: parse(file).name,
    text: readFileSync(join(folder, file), 'utf8'),
  }));
};
/** Fields in the order that `JSON.parse` keeps, and strings and numbers as `JSON.stringify` prints them. */
const canonical = (text: string): string => JSON.stringify(JSON.parse(text));

/** The documents that hold a real key or password, with its pointers. All others are imported without a risk. */
const passwordsByKey: Readonly<Record<string, readonly string[]>> = {
  'appsettings.elmahio': ['/ElmahIo/ApiKey'],
  'appsettings.nlog': ['/NLog/targets/database/connectionString'],
};

describe('schemas from schemastore.org', () => {
  let world: World;
  let project: TestProject;
  beforeAll(async () => {
    world = await sharedWorld();
    project = await world.aProject();
  });

  const send = (path: string, body: string) =>
    world.asAdmin('post', path).set('Content-Type', 'application/json').send(body);
  const configs = (): string => `/v1/projects/${project.id}/configs`;
  const bodyOf = (key: string, schemaId: string, content: string): string =>
    `{"key":${JSON.stringify(key)},"schemaId":${JSON.stringify(schemaId)},"content":${content}}`;

  it.each(folders)('validates the examples of %s', async (folder) => {
    const schemaText = readFileSync(join(store, folder, 'schema.json'), 'utf8');
    const created = await send('/v1/schemas', `{"name":${JSON.stringify(folder)},"content":${schemaText}}`);
    expect([created.status, created.text]).toEqual([201, expect.any(String)]);
    const { id } = created.body;
    const stored = await world.asAdmin('get', `/v1/schemas/${id}`).expect(200);
    expect(JSON.stringify(stored.body.content)).toBe(canonical(schemaText));
    const [valid, invalid] = [textsIn(folder, 'valid'), textsIn(folder, 'invalid')];
    expect(valid.length + invalid.length).toBeGreaterThan(0);

    for (const { name, text } of valid) {
      const key = `${folder}.${name}`;
      const body = bodyOf(key, id, text);
      const passwords = passwordsByKey[key];
      if (passwords) {
        const refused = await send(configs(), body);
        expectProblem(refused, 409, 'risky-change');
        expect(refused.body.warnings).toMatchObject(passwords.map((pointer) => ({ code: 'plain-password', pointer })));
      }
      const response = await send(passwords ? `${configs()}?accept=plain-password` : configs(), body);
      if (response.status !== 201)
        throw new Error(`${key} is valid but was rejected: ${response.status} ${response.text.slice(0, 2000)}`);
      const config = await world.asAdmin('get', `${configs()}/${key}`).expect(200);
      expect(JSON.stringify(config.body.content)).toBe(canonical(text));
      const read = await world.http('get', `/v1/read/${project.apiKey}/${key}?raw=true`).expect(200);
      expect(read.text).toBe(canonical(text));
    }

    for (const { name, text } of invalid) {
      const { errors } = expectProblem(
        await send(configs(), bodyOf(`${folder}.invalid.${name}`, id, text)),
        422,
        'content-invalid',
      );
      expect(errors?.length).toBeGreaterThan(0);
      for (const { pointer, keyword } of errors ?? [])
        expect([pointer, keyword]).toEqual([expect.stringMatching(/^\/content/), expect.any(String)]);
    }
  });
});
