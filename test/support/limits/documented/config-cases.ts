import { randomUUID } from 'node:crypto';
import { eventually } from '../../common/eventually';
import type { RawRequest } from '../raw-client';
import { type LimitCases, long, quick, testedIn } from './limit-case';
import { fieldsOf, type LimitScene, post, type Project, put, risky, text, times } from './limit-scene';

const nested = (depth: number): unknown => JSON.parse('['.repeat(depth) + ']'.repeat(depth));

/** Each has the given number of keywords, which must be even. */
const schemaShapes: readonly ((keywords: number) => object)[] = [
  (keywords) => ({ properties: fieldsOf(keywords - 1, () => ({ type: 'string' })) }),
  (keywords) => ({ properties: fieldsOf(keywords - 1, (n) => ({ pattern: `^x${n}` })) }),
  (keywords) => ({ oneOf: times(keywords - 1, (n) => ({ const: n })) }),
  (keywords) => ({ type: 'object', properties: fieldsOf(keywords / 2 - 1, (n) => ({ minimum: n, multipleOf: 2 })) }),
  (keywords) => ({
    properties: fieldsOf(keywords - 101, () => ({ $ref: '#/$defs/group' })),
    $defs: { group: { properties: fieldsOf(99, () => ({ type: 'string' })) } },
  }),
  (keywords) => ({ properties: fieldsOf(keywords - 3, () => ({ type: 'string' })), unevaluatedProperties: false }),
];

/** Retries while the machine is too busy to use up the CPU time within the limit on elapsed time. */
async function expectAborted(scene: LimitScene, request: RawRequest, maxCpuSeconds: number): Promise<string> {
  const response = await eventually('the node is not overloaded', async () => {
    const attempt = await scene.sendCapped(request, maxCpuSeconds);
    return attempt.status !== 503 && attempt;
  });
  expect(response.status).toBe(422);
  return response.text;
}

async function shareWith(scene: LimitScene, key: string, consumers: readonly Project[]): Promise<RawRequest[]> {
  await scene.acceptsAll(consumers.map(({ id }) => put(`${scene.project.path}/shares/${key}/${id}`)));
  return consumers.map(({ path }) => put(`${path}/links/${key}`, { sourceProjectId: scene.project.id }));
}

const putSecret = ({ project }: LimitScene, name: string, value = 'a secret value'): RawRequest =>
  put(`${project.path}/secrets/${name}`, { value });

export const configCases: LimitCases = {
  'Config key': quick((scene, limit) =>
    scene.allowsSize(limit, (length) => scene.createConfig(text(length), 1), 400, '/key'),
  ),
  'Config size (`MAX_CONTENT_BYTES`)': quick((scene, limit) =>
    scene.allowsSize(limit, (bytes) => scene.createConfig('large', text(bytes - 2)), 413, `allows ${limit}`),
  ),
  'Nesting depth of a config or schema (`MAX_DEPTH`)': quick(async (scene, limit) => {
    await scene.allowsSize(limit, (depth) => scene.createConfig('deep', nested(depth)), 422, `${limit} levels`);
    await scene.refuses(scene.createSchema({ const: nested(limit) }), 422, `${limit} levels`);
  }),
  Changeset: quick(async (scene, items, bytes, bodyBytes) => {
    const changeset = (count: number, content?: string): RawRequest =>
      post('/v1/changesets', { title: 'Many', items: times(count, (n) => scene.createItem(`c${n}`, content)) });
    await scene.refuses(changeset(10, text(bytes / 10)), 413, `${bytes} bytes`);
    await scene.refuses(changeset(10, text(bodyBytes / 10)), 413, `${bodyBytes}`);
    await scene.allowsSize(items, changeset, 413, `${items} items`);
  }),
  'State of a node (`MAX_STATE_BYTES`)': testedIn('test/nightly/state-budget.nightly-spec.ts'),
  'Environments per project': quick((scene, limit) => {
    const create = (n: number): RawRequest => post(`${scene.project.path}/environments`, { name: `e${n}` });
    return scene.allowsCount(limit, create, 409, 'too-many-environments');
  }),
  'Copies of shared configs per write': long(async (scene, copies, bytes) => {
    const consumers = await scene.createProjects(copies + 1);
    await scene.accepts(scene.createConfig('shared', 1));
    const links = await shareWith(scene, 'shared', consumers);
    await scene.allowsCount(copies, (n) => links[n]!, 409, 'too-many-copies');
    const update = { content: text(Math.ceil(bytes / copies)), expectedVersion: 1 };
    await scene.refuses(put(risky(`${scene.project.path}/configs/shared`), update), 409, `${bytes} bytes`);
  }),
  'Webhooks per project': quick((scene, limit) => {
    const create = (): RawRequest => post(`${scene.project.path}/webhooks`, { url: scene.receiverUrl });
    return scene.allowsCount(limit, create, 409, 'too-many-webhooks');
  }),
  'Schema size (`MAX_SCHEMA_BYTES`)': quick((scene, limit) => {
    const create = (bytes: number): RawRequest => scene.createSchema({ title: text(bytes - '{"title":""}'.length) });
    return scene.allowsSize(limit, create, 413, `allows ${limit}`);
  }),
  'Keywords of a schema': long(async (scene, limit) => {
    for (const shape of schemaShapes) {
      await scene.refuses(scene.createSchema(shape(limit + 10)), 422, `has ${limit + 10} keywords`);
      await scene.accepts(scene.createSchema(shape(limit)));
    }
    const schemas = { large: schemaShapes[0]?.(3 * limit) };
    await scene.refuses(post(`${scene.project.path}/import`, { format: 1, schemas, configs: {} }), 422, `is ${limit}`);
    scene.commandLine.write('wide.json', JSON.stringify(fieldsOf(limit, () => 1)));
    await scene.cgRefuses('cg set wide -f wide.json --infer-schema', `the limit is ${limit}`, 2);
  }),
  "Length of a schema's `$id`": quick((scene, limit) => {
    const create = (bytes: number): RawRequest =>
      scene.createSchema({ $id: 'https://example.com/'.padEnd(bytes, 'x') });
    return scene.allowsSize(limit, create, 422, `longer than ${limit} bytes`);
  }),
  'Chain of references between stored schemas': long(async (scene, limit) => {
    const base = `https://example.com/${randomUUID()}`;
    const link = (n: number): RawRequest =>
      scene.createSchema({ $id: `${base}/${n}`, ...(n > 0 && { $ref: `${base}/${n - 1}` }) });
    for (let n = 0; n < limit; n++) await scene.accepts(link(n));
    await scene.refuses(link(limit), 422, `more than ${limit} stored schemas`);
  }),
  'Nested schemas that apply to one value': quick((scene, limit) => {
    const $defs = fieldsOf(limit + 1, (n) => ({ minimum: 1, ...(n > 0 && { $ref: `#/$defs/f${n - 1}` }) }));
    return scene.refuses(scene.createSchema({ $defs }), 422, `more than ${limit} nested schemas`);
  }),
  'CPU time and memory to compile a schema': long(async (scene, seconds, bytes) => {
    // The code for each of these names repeats all the others.
    const schema = { dependentRequired: { a: times(20_000, (n) => `f${n}`) } };
    // Garbage collection runs on other threads, whose time the limit does not count.
    const body = await expectAborted(scene, scene.createSchema(schema), 3 * seconds);
    expect(body).toMatch(new RegExp(`exceeded (?:${seconds * 1_000} ms of CPU time|${bytes / 1e6} MB of memory)`));
  }),
  'CPU time to validate a config': quick(async (scene, seconds) => {
    const { id } = await scene.accepts(scene.createSchema({ pattern: '^(x+)+$' }));
    const request = post(`/v1/schemas/${id}/validate`, { content: `${text(50)}!` });
    expect(await expectAborted(scene, request, seconds + 4)).toContain(`exceeded ${seconds * 1_000} ms of CPU time`);
  }),
  'Elapsed time to compile or validate': testedIn('apps/server/src/common/threads/worker-pool.spec.ts'),

  'Value size': quick((scene, limit) =>
    scene.allowsSize(limit, (bytes) => putSecret(scene, 'large', text(bytes)), 400, `the maximum is ${limit}`),
  ),
  'Names per project or environment, including deleted secrets': long((scene, limit) =>
    scene.allowsCount(limit, (n) => putSecret(scene, `s${n}`), 409, 'too-many-secrets'),
  ),
  'Configs that refer to one secret': long(async (scene, limit) => {
    await scene.accepts(putSecret(scene, 'db'));
    await scene.allowsCount(limit, (n) => scene.createConfig(`c${n}`, [{ $secret: 'db' }]), 409, 'too-many-secrets');
  }),
  'Total size of the configs over 16 KiB that refer to one secret': long(async (scene, limit) => {
    await scene.accepts(putSecret(scene, 'db'));
    const create = (n: number): RawRequest =>
      scene.createConfig(`c${n}`, [{ $secret: 'db' }, text(limit / 32 - 1_000)]);
    await scene.allowsCount(32, create, 409, 'too-many-secrets');
  }),
};
