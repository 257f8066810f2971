import { once } from 'node:events';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { type CommandLine, like } from '../../../support/cli/command-line';
import { ShopAgents } from '../../../support/cli/shop-agents';
import { eventually } from '../../../support/common/eventually';
import { sharedWorld } from '../../../support/runner/shared-node';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import type { World } from '../../../support/node/world';

let world: World;
let fixture: WatchFixture;
let shell: CommandLine;
let agents: ShopAgents;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  fixture = await WatchFixture.forWorld(world);
  agents = new ShopAgents(world, fixture);
  shell = agents.shell;
});
afterEach(async () => {
  await agents.close();
  fixture.close();
});

describe('cg agent', () => {
  it('runs a pending reload after being killed, and does not repeat a successful one', async () => {
    await fixture.create('app', 1);
    const args = ['--write', 'app=app.json', '--reload', 'test -e allowed && cat app.json >> reloaded'];
    const killed = agents.start(...args);
    await eventually('the reload has failed', () => killed.log().includes('failed with exit code 1'));
    killed.child.kill('SIGKILL');
    await killed.exited;
    shell.write('allowed', '');
    const next = agents.start(...args);
    await agents.waitForFile('reloaded', '1\n');
    await eventually(
      'the reload marker is removed',
      () => !readdirSync(shell.folder).includes('.app.json.not-reloaded'),
    );
    next.child.kill('SIGTERM');
    await next.exited;
    const last = agents.start(...args);
    const { modIndex } = await fixture.update('app', 2);
    await eventually('the change is reported as applied', async () => ((await agents.appliedIndex()) ?? 0) >= modIndex);
    expect(shell.read('reloaded')).toBe('1\n2\n');
    expect(last.log()).not.toContain('warning');
  });

  it('serves configs on a Unix socket, reports its health, and removes the socket on exit', async () => {
    await fixture.create('app', { port: 80 });
    const listen = ['--listen', 'unix:agent.sock'];
    const agent = agents.start(...listen);
    const check = await eventually('the agent has values', async () => {
      const { code, out } = await shell.cg('agent', '--check', ...listen);
      return code === 0 && out;
    });
    expect(JSON.parse(check)).toMatchObject({ source: 'live', index: expect.any(Number) });
    const pending = request({ socketPath: join(shell.folder, 'agent.sock'), path: '/configs/app' }).end();
    const [response] = (await once(pending, 'response')) as [IncomingMessage];
    expect(await json(response)).toEqual({ port: 80 });
    agent.child.kill('SIGTERM');
    expect(await agent.exited).toMatchObject({ code: 0 });
    expect(existsSync(join(shell.folder, 'agent.sock'))).toBe(false);
    expect(await shell.cg('agent', '--check', ...listen)).toMatchObject({
      code: 2,
      err: like(/^Cannot reach an agent at /),
    });
  });

  it('starts a service with its values, restarts it after a change, and exits with its exit code', async () => {
    await fixture.create('app', { PORT: 80 });
    const program = 'trap "echo ended $PORT; exit 7" TERM; echo started $PORT; while :; do sleep 0.05; done';
    const agent = agents.start('--restart', '--keys', 'app', '--', 'sh', '-c', program);
    let out = '';
    agent.child.stdout?.on('data', (text: Buffer) => (out += text.toString()));
    await eventually('the service has started', () => out === 'started 80\n');
    await fixture.update('app', { PORT: 81 });
    await eventually('the service has restarted', () => out === 'started 80\nended 80\nstarted 81\n');
    agent.child.kill('SIGTERM');
    expect(await agent.exited).toMatchObject({ code: 7, out: 'started 80\nended 80\nstarted 81\nended 81\n' });
    expect(await shell.cg('agent', '--restart', 'sh', '-c', program)).toMatchObject({
      code: 2,
      err: like(/^Unexpected argument "sh"\. Put the command to run after --/),
    });
    expect(await shell.cg('agent', '-p', 'shop/staging', '--once', '--', 'true')).toMatchObject({
      code: 2,
      err: like(/^The API key selects the project/),
    });
    expect(await shell.cg('agent', '--', 'no-such-program')).toMatchObject({
      code: 127,
      err: like(/Command not found: no-such-program/),
    });
  });

  it('watches several projects, survives a key rotation, and reports errors in its config file', async () => {
    const shared = await WatchFixture.forWorld(world);
    await fixture.create('app', 1);
    await shared.create('app', 'shared');
    await shared.create('mail', 1);
    shell.write('shared-key', shared.project.apiKey);
    const text = 'writeDir: etc\nlog: json\nprojects:\n  - apiKeyFile: key\n  - apiKeyFile: shared-key\n';
    shell.write('agent.yaml', text);
    const withoutKeyVariable = { CG_AGENT_API_KEY_FILE: '' };
    const agent = agents.startWith(withoutKeyVariable, '--config', 'agent.yaml');
    await agents.waitForFile('etc/mail.json', '1\n');
    expect(shell.read('etc/app.json')).toBe('1\n');
    const message = 'app exists in several projects. Using the one from the first project.';
    const line = await eventually('the duplicate key is reported', () =>
      agent
        .log()
        .match(/^.*\n/gm)
        ?.find((a) => a.includes(message)),
    );
    expect(JSON.parse(line)).toMatchObject({ level: 'warning', message });
    shell.write('shared-key', await shared.regenerateKey());
    await shared.update('mail', 2);
    await agents.waitForFile('etc/mail.json', '2\n');
    shell.write('agent.yaml', `${text}wirte: {}\n`);
    expect(await shell.with(withoutKeyVariable, '', 'agent', '--config', 'agent.yaml')).toMatchObject({
      code: 2,
      err: like(/^agent\.yaml:6: unknown option wirte\. Valid options: url, /),
    });
  });

  it('recovers once it can write again', async () => {
    await fixture.create('app', 1);
    shell.write('locked', '');
    const agent = agents.start('--write', 'app=locked/app.json');
    await eventually('the error is logged', () => agent.log().includes('not a directory. Retrying in'));
    rmSync(join(shell.folder, 'locked'));
    await agents.waitForFile('locked/app.json', '1\n');
    // A file that is deleted manually is written again.
    rmSync(join(shell.folder, 'locked', 'app.json'));
    await agents.waitForFile('locked/app.json', '1\n');
  });
});
