import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { type CommandLine, like } from '../../../support/cli/command-line';
import { hosts, WebProject } from '../../../support/cli/web-project';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, World } from '../../../support/node/world';

let world: World;
let web: WebProject;
let project: TestProject;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  web = await WebProject.create(world);
  ({ project, shell } = web);
});
afterEach(() => web.close());

/** A proxy in front of the node that can be taken down. */
async function aProxy() {
  const [port, target, sockets] = [await freePort(), new URL(world.url), new Set<Socket>()];
  const server = createServer((client) => {
    const node = connect(Number(target.port), target.hostname);
    for (const socket of [client, node]) sockets.add(socket.on('error', () => undefined));
    client.pipe(node).pipe(client);
  });
  const open = () => once(server.listen(port, '127.0.0.1'), 'listening');
  const close = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  await open();
  web.cleanups.push(close);
  return { url: `http://127.0.0.1:${port}`, open, close };
}

describe('--stages', () => {
  it('rolls out one promoted field', async () => {
    const production = await web.anEnvironment('production');
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    await shell.cg('set', 'web', '{"port": 2}', '--confirm');
    await web.anInstance({ instance: 'web-1' }, production.apiKey);
    const started = await shell.cg('promote', 'production', 'web#/port', '--stages', '--detach', '--yes');
    expect(started).toMatchObject({ code: 0, out: like(/\/port 1 → 2/), err: like(/Started rollout/) });
    expect(started.out).not.toContain('hosts');
  });

  it('follows a promotion through an outage, and exits with 1, the reason and the former holders when it halts', async () => {
    const production = await web.anEnvironment('production');
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    const change = { content: { port: 2, hosts }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${project.id}/configs/web`).send(change).expect(200);
    const holder = await web.anInstance({ instance: 'web-1' }, production.apiKey);
    const proxy = await aProxy();

    const promotion = web.start(['promote', '--stages', 'production'], { CG_URL: proxy.url });
    await promotion.printed(/Stage 1 of 3: 10% for 10m/);
    proxy.close();
    await promotion.printed(/Retrying/);
    await holder.reject('Port \u001b[31m is taken', await eventually(() => holder.held));
    await proxy.open();

    expect(await promotion.exit).toMatchObject({
      code: 1,
      out: like(/\/port 1 → 2/),
      err: like(/halted in stage 1 of 3: .*Port [^\u001b]* is taken.*\n {2}shop: web-1 \(rejected\)\n/s),
    });
    expect(await web.contentOf(production.id)).toMatchObject({ port: 1 });
  });
});

describe('cg rollout', () => {
  it('controls a rollout that goes on after Ctrl-C', async () => {
    await web.put('safeguards', { stages: [{ percent: 100, seconds: 3_600 }] });
    await web.anInstance({ instance: 'web-1' });
    const author = web.start(['set', 'web#/port', '--stages', '2']);
    const id = await author.printed(/Started rollout (\w{8}).*Stage 1 of 1: 100% for 1h/s);
    const rollout = (command: string, ...args: string[]) => shell.cg('rollout', command, id, ...args);
    author.child.kill('SIGINT');

    expect(await author.exit).toMatchObject({ code: 130, err: like(/The rollout goes on/) });
    expect(await shell.cg('set', 'web#/port', '3')).toMatchObject({
      code: 2,
      err: like(new RegExp(`\`cg rollout halt ${id}\`\\. --emergency`)),
    });
    expect(await shell.cg('publish', id)).toMatchObject({ code: 2, err: like(/cg rollout finish/) });
    expect(await rollout('pause')).toMatchObject({ code: 0, err: like(/is paused/) });
    expect((await shell.cg('requests', '-p', project.name)).out).toMatch(
      /STAGES\n\w{8} +rollout paused .* 100%\/1h\n$/,
    );
    expect((await shell.cg('complete', '--', 'rollout', 'resume', '')).out).toContain(id);
    expect(await rollout('resume')).toMatchObject({ code: 0, err: like(/is running/) });
    expect(await rollout('halt', '--note', 'Too slow.')).toMatchObject({
      code: 0,
      err: like(/halted in stage 1 of 1: Too slow/),
    });
    expect(await rollout('start', '--detach')).toMatchObject({
      code: 0,
      err: like(/earlier attempt was halted: Too slow/),
    });
    expect((await rollout('status')).out).toMatch(/: running\n.*Waiting: .*shop 1 of 1\n {2}shop: web-1/s);
    expect(await rollout('finish')).toMatchObject({ code: 2, err: like(/give the reason in --emergency\.\n$/) });
    expect(await rollout('finish', '--emergency', 'The old port is closed.')).toMatchObject({ code: 0 });
    expect((await shell.cg('rollout', 'list', '-p', project.name)).out).toMatch(
      new RegExp(`\n${id} +finished +1 of 1 `),
    );
    expect(await web.contentOf()).toMatchObject({ port: 2 });
  });
});
