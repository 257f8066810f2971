import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { Socket } from 'node:net';
import { stopChangeRequest } from '../../../apps/server/src/change-requests/commands/stop-change-request.command';
import { ConsensusService } from '../../../apps/server/src/consensus/consensus.service';
import { CommandLine, like, waitForExit } from '../../support/command-line';
import { eventually } from '../../support/eventually';
import { freePort } from '../../support/free-port';
import { RolloutHolder } from '../../support/rollout-holder';
import type { HolderOptions } from '../../support/rollout-holder';
import { sharedWorld } from '../../support/shared-node';
import { replace } from '../../support/value-changes';
import type { TestProject, World } from '../../support/world';

let world: World;
let project: TestProject;
let shell: CommandLine;
let cleanups: (() => unknown)[];

const hosts = Array.from({ length: 12 }, (_, index) => `host-${index}`);
const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
const contentOf = async (projectId = project.id) => (await get(`/v1/projects/${projectId}/configs/web`)).content;
const put = (setting: 'protection' | 'safeguards', body: object) =>
  world.asAdmin('put', `/v1/projects/${project.id}/${setting}`).send(body).expect(200);

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  await world.aConfig(project, await world.aSchema({}), 'web', { port: 1, hosts });
  shell = CommandLine.in(world, project);
  cleanups = [() => shell.remove()];
});
afterEach(async () => {
  for (const cleanup of cleanups) await cleanup();
});

async function anInstance(options: HolderOptions, apiKey = project.apiKey): Promise<RolloutHolder> {
  const holder = await RolloutHolder.connect(world.url, apiKey, options);
  cleanups.push(() => holder.leave());
  return holder;
}

async function anEnvironment(name: string): Promise<{ id: string; apiKey: string }> {
  return (await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name }).expect(201)).body;
}

/** Starts `cg`. `printed` waits for a pattern on stderr, and resolves with its first group. */
function start(args: readonly string[], variables = {}) {
  const child = shell.start(args, variables);
  cleanups.push(() => child.kill());
  const exit = waitForExit(child);
  let err = '';
  child.stderr?.on('data', (text: string) => (err += text));
  const printed = (pattern: RegExp): Promise<string> =>
    eventually(`cg prints ${pattern}`, (seen) => {
      const match = pattern.exec(seen(err));
      if (!match && child.stderr?.readableEnded) throw new Error(`cg exited without printing ${pattern}:\n${err}`);
      return match ? (match[1] ?? '') : undefined;
    });
  return { child, exit, printed };
}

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
  cleanups.push(close);
  return { url: `http://127.0.0.1:${port}`, open, close };
}

describe('--stages', () => {
  it('waits for approval, prints each stage, names the instances that cannot take part, and exits with 0', async () => {
    await put('protection', { approvals: 1 });
    await anInstance({ instance: 'web-1' });
    await anInstance({ app: 'billing', instance: 'old-1', supportsRollouts: false });
    const { accessToken } = await world.aMember(project, 'editor');

    const author = start(['set', 'web#/port', '2', '--stages', '50%/1s,100%/1s', '-o', 'json']);
    const id = await author.printed(/needs 1 approval: cg approve (\w{8})/);
    const approval = await shell.with({ CG_TOKEN: accessToken }, '', 'approve', id, '--yes');
    const { code, out, err } = await author.exit;

    expect(approval).toMatchObject({
      code: 0,
      out: like(/in stages 50%\/1s,100%\/1s/),
      err: like(/^Approved\. .*cg rollout/),
    });
    expect({ code, err }).toMatchObject({
      code: 0,
      err: like(
        /cannot take part.*billing\/old-1.*Stage 1 of 2: 50% for 1s.*Stage 2 of 2.*finished\. Published web\.\n$/s,
      ),
    });
    expect(JSON.parse(out)).toMatchObject({ state: 'finished', keys: ['web'] });
    expect(await contentOf()).toMatchObject({ port: 2 });
  });

  it('follows a promotion through an outage, and exits with 1, the reason and the former holders when it halts', async () => {
    const production = await anEnvironment('production');
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
    const change = { content: { port: 2 }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${project.id}/configs/web`).send(change).expect(200);
    const holder = await anInstance({ instance: 'web-1' }, production.apiKey);
    const proxy = await aProxy();

    const promotion = start(['promote', '--stages', 'production'], { CG_URL: proxy.url });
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
    expect(await contentOf(production.id)).toMatchObject({ port: 1 });
  });

  it('warns that a rollout continues when its author is deleted', async () => {
    await anInstance({ instance: 'web-1' });
    const author = await world.aMember(project, 'editor');
    await shell.with({ CG_TOKEN: author.accessToken }, '', 'set', 'web#/port', '2', '--stages', '--detach');

    const { code, err } = await shell.with(
      { CG_TOKEN: world.admin.accessToken },
      '',
      'user',
      'delete',
      author.email,
      '--yes',
    );

    expect({ code, err }).toMatchObject({ code: 0, err: like(/rollouts continue .*cg rollout halt ID:\n {2}\w{8} /) });
    expect(err).not.toContain('are not published');
  });

  it('rolls out the files of cg apply, and publishes them at the end', async () => {
    const holder = await anInstance({ instance: 'web-1', status: 'starting' });
    await shell.cg('pull', 'configs');
    shell.write('configs/web.json', JSON.stringify({ port: 2, hosts }));

    const apply = start(['apply', 'configs', '--stages', '100%/1s']);
    await apply.printed(/Stage 1 of 1/);
    expect((await eventually(() => holder.held)).candidates).toEqual([{ key: 'web', content: { port: 2, hosts } }]);
    expect(await contentOf()).toMatchObject({ port: 1 });
    holder.status = 'healthy';

    expect(await apply.exit).toMatchObject({ code: 0, err: like(/finished\. Published web\./) });
    expect(await contentOf()).toMatchObject({ port: 2 });
  });

  it('withdraws its change request if the start is refused, and publishes with --unstaged', async () => {
    const change = ['replace', 'host-0', 'spare', '--stages'];

    expect(await shell.cg(...change)).toMatchObject({
      code: 2,
      err: like(/start it with --unstaged\.\nNothing was changed, and change request \w{8} was withdrawn/),
    });
    expect((await get(`/v1/requests?projectId=${project.id}`)).items).toMatchObject([{ state: 'withdrawn' }]);
    expect(await shell.cg(...change, '--unstaged')).toMatchObject({
      code: 0,
      err: like(/Published web without stages/),
    });
    expect((await contentOf()).hosts).toContain('spare');
  });

  it('leaves the start to the server with --at and --publish-on-approval', async () => {
    await anInstance({ instance: 'web-1' });
    const change = ['set', 'web#/port', '2', '--stages', '--detach', '-o', 'json'];

    const scheduled = await shell.cg(...change, '--at', '+2h', '--check', 'errors: rate(errors[1m]) <= 0.05');
    const started = await shell.cg(...change, '--publish-on-approval');

    expect(scheduled).toMatchObject({ code: 0, err: like(/The server starts its rollout/) });
    expect(JSON.parse(scheduled.out).checks).toEqual([{ name: 'errors', query: 'rate(errors[1m])', max: 0.05 }]);
    expect(JSON.parse(scheduled.out)).not.toHaveProperty('rollout');
    expect(JSON.parse(started.out)).toMatchObject({ rollout: { state: 'running' } });
  });
});

describe('cg rollout', () => {
  it('controls a rollout that goes on after Ctrl-C', async () => {
    await put('safeguards', { stages: [{ percent: 100, seconds: 3_600 }] });
    await anInstance({ instance: 'web-1' });
    const author = start(['set', 'web#/port', '--stages', '2']);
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
    expect(await contentOf()).toMatchObject({ port: 2 });
  });
});

it('rollout status reports why a rollout has not started', async () => {
  const items = [{ projectId: project.id, key: 'web', operation: 'patch', patch: [replace('/port', 2)] }];
  const { body } = await world
    .asAdmin('post', '/v1/requests')
    .send({ title: 'Port', items, publishAt: '2099-01-01T00:00:00Z', stages: [{ percent: 100, seconds: 60 }] })
    .expect(201);
  expect(await shell.cg('rollout', 'status', body.id)).toMatchObject({
    code: 2,
    err: like(/has not started.*Scheduled for 2099/),
  });
});

describe('safeguards', () => {
  it('keep their other settings when one changes, and reach environments only with --all-environments', async () => {
    const staging = await anEnvironment('staging');
    const safeguards = (...args: string[]) => shell.cg('safeguards', ...args, project.name);

    expect(await safeguards('--check', 'up: min(up) >= 1', '--stages')).toMatchObject({
      code: 0,
      err: like(/staging has NO safeguards\.\nTo change the environments too, add --all-environments/),
    });
    expect((await safeguards('--size-guard', '--all-environments')).out).toMatch(
      /stages: 10%\/10m,50%\/10m,100%\/10m\n {2}Size guard: on\n {2}Checks:\n {4}up: min\(up\) >= 1\n$/,
    );
    expect(await get(`/v1/projects/${staging.id}/safeguards`)).toMatchObject({
      stages: null,
      checks: [],
      sizeGuard: true,
    });
    expect(JSON.parse((await safeguards('--no-stages', '--remove-check', 'up', '-o', 'json')).out)).toMatchObject({
      stages: null,
      checks: [],
      sizeGuard: true,
    });
  });

  it('name the scheduled changes that they will reject, which then get no advice to publish', async () => {
    const open = async (fields: object): Promise<string> => {
      const items = [{ projectId: project.id, key: 'web', operation: 'patch', patch: [replace('/port', 2)] }];
      return (
        await world
          .asAdmin('post', '/v1/requests')
          .send({ title: 'Port', items, ...fields })
          .expect(201)
      ).body.id;
    };
    const [publishAt, stages] = ['2099-01-01T00:00:00Z', [{ percent: 100, seconds: 60 }]];
    const [scheduled] = [await open({ publishAt }), await open({ publishAt, stages })];

    const { err } = await shell.cg('safeguards', project.name, '--stages', '100%/1m');
    expect(err.match(/"Port" will fail .*/g)).toEqual([like(new RegExp(`cg requests show ${scheduled.slice(0, 8)}$`))]);

    // The scheduler's command, without waiting for the time.
    const { hash } = await get(`/v1/requests/${scheduled}`);
    const failure = { requestId: scheduled, hash, as: 'failed', problem: 'It needs stages.' } as const;
    await world.app.get(ConsensusService).executeAsSystem(stopChangeRequest, failure);
    const { out } = await shell.cg('requests', 'show', scheduled);
    expect(out).toMatch(/failed.*\n {2}The safeguards reject it\. .*cg withdraw/);
    expect(out).not.toContain('cg publish');
  });

  it('name --stages in writes and previews, and let an emergency through', async () => {
    await put('safeguards', { stages: [{ percent: 100, seconds: 60 }] });
    const hint = like(/at least as cautious as 100%\/1m\. Use --stages .*\(--until\) are not possible/);
    const change = ['replace', 'host-0', 'spare'];

    expect(await shell.cg(...change)).toMatchObject({ code: 0, out: like(/"spare"\n$/), err: hint });
    expect(await shell.cg(...change, '--yes')).toMatchObject({ code: 2, err: hint });
    expect(await shell.cg(...change, '--yes', '--emergency', 'It is down.')).toMatchObject({ code: 0 });
    expect((await contentOf()).hosts).toContain('spare');
  });

  it('reject a suspicious change until it has --confirm', async () => {
    await put('safeguards', { sizeGuard: true });
    const hint = like(/would go from \d+ to \d+ entries\. If that is intended, repeat the change with --confirm\./);
    await shell.cg('pull', 'configs');
    shell.write('configs/web.json', JSON.stringify({ port: 1, hosts: [...hosts, ...hosts] }));

    expect(await shell.cg('apply', 'configs', '--dry-run')).toMatchObject({ code: 1, err: hint });
    expect(await shell.cg('apply', 'configs', '--confirm')).toMatchObject({ code: 0 });
    const { createdAt } = await get(`/v1/projects/${project.id}/configs/web/revisions/2`);
    expect(await shell.cg('set', 'web#/hosts', JSON.stringify(hosts.slice(1)), '--request', '--confirm')).toMatchObject(
      { code: 0 },
    );
    const rollback = ['rollback', 'web', '--as-of', createdAt];
    expect(await shell.cg(...rollback)).toMatchObject({ code: 2, err: hint });
    expect(await shell.cg(...rollback, '--confirm')).toMatchObject({ code: 0 });
    expect((await contentOf()).hosts).toHaveLength(24);
  });
});
