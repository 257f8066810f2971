import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { World } from '../../../support/node/world';

let world: World;
let shell: CommandLine;
let projectId: string;

beforeAll(async () => {
  world = await sharedWorld();
  const project = await world.aProject();
  shell = CommandLine.in(world, project);
  const live = await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'live' });
  projectId = live.body.id;
  for (const id of [project.id, projectId])
    await world.asAdmin('put', `/v1/projects/${id}/secrets/db`).send({ value: 'pw' }).expect(200);
  await world.aConfig(project, await world.aSchema({}), 'app', { password: { $secret: 'db' } });
  await world.asAdmin('post', `/v1/projects/${projectId}/promotions`).send({}).expect(200);
});
afterAll(() => shell.remove());

/** Promotes through a proxy that replaces the response to the dry run. */
async function promoteWithPreview(status: number, preview: object, ...flags: readonly string[]) {
  const proxy = createServer((request, response) => {
    void buffer(request).then((body) => {
      if (body.includes('"dryRun":true'))
        return response.writeHead(status, { 'X-Config-Index': 1 }).end(JSON.stringify(preview));
      const { url, method, headers } = request;
      return forward(`${world.url}${url}`, { method, headers }, (reply) =>
        reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
      ).end(body);
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  return shell.with({ CG_URL: url }, '', 'promote', 'live', ...flags).finally(() => proxy.close());
}

describe('cg promote', () => {
  it('warns if the preview is rejected', async () => {
    await shell.cg('set', 'app#/port', '1');
    expect(
      await promoteWithPreview(413, {
        type: '/problems/payload-too-large',
        code: 'payload-too-large',
        detail: 'Too large.',
      }),
    ).toEqual({
      code: 0,
      out: 'update app 2\n',
      err: like(/^Warning: Could not check for affected change requests: Too large/),
    });
  });

  it('goes ahead after a preview fails with a server error', async () => {
    await shell.cg('set', 'app#/port', '2');
    expect(await promoteWithPreview(500, { code: 'internal' }, '--request')).toMatchObject({
      code: 0,
      err: like(/Could not check for affected/),
    });
  });

  it("is still refused by the server's own checks after a failed preview", async () => {
    await shell.cg('set', 'app#/password', 'typed', '--plain');
    expect(await promoteWithPreview(500, { code: 'internal' })).toMatchObject({
      code: 2,
      err: like(/--accept secret-replaced/),
    });
  });
});
