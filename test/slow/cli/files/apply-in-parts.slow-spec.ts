import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, TestSchema, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let schema: TestSchema;
let shell: CommandLine;

beforeEach(async () => {
  world = await sharedWorld();
  project = await world.aProject();
  schema = await world.aSchema({ properties: { port: { type: 'integer' } } });
  shell = CommandLine.in(world, project);
  mkdirSync(join(shell.folder, 'configs'));
});
afterEach(() => shell.remove());

/** Writes the configs k000, k001 and so on. */
function writeConfigs(count: number, content: object = { port: 1 }): void {
  const keys = Array.from({ length: count }, (_, n) => `k${String(n).padStart(3, '0')}`);
  for (const key of keys) shell.write(`configs/${key}.json`, JSON.stringify(content));
  shell.write('configs/.schemas.yaml', keys.map((key) => `${key}: ${schema.id}\n`).join(''));
}

const apply = (...args: readonly string[]) => shell.cg('apply', 'configs', '--in-parts', ...args);

const countConfigs = async (): Promise<number> =>
  ((await world.http('get', '/v1/read').set('X-API-Key', project.apiKey).expect(200)).body as { items: [] }).items
    .length;

/** A proxy for the node that lets another user act just before the second changeset that is not a dry run. */
async function interfereWithSecondPart(interfere: () => Promise<unknown>) {
  let changesetCount = 0;
  const proxy = createServer((request, response) => {
    const { method, url, headers } = request;
    void buffer(request).then(async (body) => {
      if (url?.startsWith('/v1/changesets') && !body.includes('"dryRun":true') && ++changesetCount === 2)
        await interfere();
      forward(`${world.url}${url}`, { method, headers }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
      ).end(body);
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return proxy;
}

describe('cg apply --in-parts', () => {
  it('changes nothing if any part is invalid, and reports the errors of all parts', async () => {
    writeConfigs(201);
    for (const key of ['k000', 'k200']) shell.write(`configs/${key}.json`, '{"port": "none"}');
    expect(await apply()).toMatchObject({
      code: 1,
      err: like(/k000.json:1: .*\n.*k200.json:1: .*\nNothing was changed.\n$/),
    });
    expect(await countConfigs()).toBe(0);
  });

  it('fails if a later part is rejected, and applies the rest in the next run', async () => {
    writeConfigs(202);
    const proxy = await interfereWithSecondPart(() => world.aConfig(project, schema, 'k201', { port: 1 }));
    const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    const failed = await shell.with({ CG_URL: url }, '', 'apply', 'configs', '--in-parts').finally(() => proxy.close());
    expect(failed).toMatchObject({ code: 1, out: '', err: like(/Incomplete: part 2 of 2 failed, after 200 configs/) });
    expect(failed.err).not.toContain('Nothing was changed');
    expect(await apply()).toMatchObject({ code: 0, err: like(/^Changed 1 config /) });
    expect(await countConfigs()).toBe(202);
  });

  it('splits by size as the server counts it, with quotes escaped twice', async () => {
    writeConfigs(6, { text: '"'.repeat(200_000) });
    const { code, out, err } = await apply('-o', 'json');
    expect({ code, err }).toEqual({ code: 0, err: like(/Applied part 2 of 2 \(1 config\).\nChanged 6 configs/) });
    expect(JSON.parse(out)).toMatchObject({ items: { length: 6 }, changesets: { length: 2 } });
  });

  it('needs --emergency in a protected project, and opens no change request', async () => {
    writeConfigs(201);
    await world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
    expect(await apply()).toMatchObject({ code: 2, err: like(/^Nothing was changed. .* require approval/) });
    expect(await apply('--request')).toMatchObject({ code: 2, err: like(/a change request holds only one/) });
    expect(await countConfigs()).toBe(0);
    expect(await apply('--emergency', 'Migration')).toMatchObject({ code: 0, err: like(/Changed 201 configs/) });
  });
});
