import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRelease, withoutRelease } from '../cluster/builds/released-build';
import { codesPrintedIn, MistakeScene, mistakes } from '../support/changes/mistakes';
import { CommandLine } from '../support/cli/command-line';
import type { CommandOutput } from '../support/cli/command-line';
import { secretsKeys } from '../support/content/secret-services';
import { WebhookReceiver } from '../support/delivery/webhook-receiver';
import { NodeProcess } from '../support/node/node-process';
import { adminEmail, adminPassword, logIn, RemoteWorld } from '../support/node/remote-world';
import { describeUnless } from '../support/runner/skip-reasons';

type Build = 'released' | 'current';

/** The last release in which only `cg` warned. */
const release = '0.6.0';

describeUnless(withoutRelease(release), `cg and a node of which one is ${release}`, () => {
  const nodes: NodeProcess[] = [];
  const shell = new CommandLine();
  let folder: string;
  let receiver: WebhookReceiver;
  let worlds: Readonly<Record<Build, RemoteWorld>>;

  async function startNode(name: string, script?: string): Promise<RemoteWorld> {
    const variables = {
      ADMIN_PASSWORD: adminPassword,
      SECRETS_KEYS: secretsKeys,
      ACCESS_TOKEN_TTL: '1h',
      WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    };
    const node = await NodeProcess.on(join(folder, name), variables, script);
    nodes.push(node);
    await node.start();
    return new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
  }

  function cg(build: Build, { world, project }: MistakeScene, args: string): Promise<CommandOutput> {
    const program = join(build === 'released' ? join(folder, release) : process.cwd(), 'dist/apps/cli/cg.js');
    const variables = { CG_URL: world.url, CG_TOKEN: world.admin.accessToken, CG_PROJECT: project.name };
    return shell.bash(`"$NODE" "$PROGRAM" ${args}`, { ...variables, NODE: process.execPath, PROGRAM: program });
  }

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'warnings-'));
    // Under root, the embedded PostgreSQL runs as another user.
    chmodSync(folder, 0o755);
    receiver = await WebhookReceiver.start();
    worlds = { released: await startNode('old', buildRelease(release, folder)), current: await startNode('new') };
  });
  afterAll(async () => {
    await Promise.all(nodes.map((node) => node.stop()));
    await receiver.stop();
    shell.remove();
    rmSync(folder, { recursive: true, force: true });
  });

  it.each<[Build, boolean]>([
    ['released', false],
    ['current', true],
  ])('creates a chat webhook on the %s node, with health events: %s', async (server, hasHealthEvents) => {
    const scene = await MistakeScene.create(worlds[server], await worlds[server].aSchema({}));
    const { code, out } = await cg('current', scene, `webhook create ${receiver.url} --chat -o json`);
    expect(code).toBe(0);
    expect(out.includes('health.worsened')).toBe(hasHealthEvents);
  });

  describe.each<[Build, Build]>([
    ['released', 'released'],
    ['released', 'current'],
    ['current', 'released'],
  ])('the %s cg with the %s node', (client, server) => {
    const aScene = async () => MistakeScene.create(worlds[server], await worlds[server].aSchema({}));

    it.each(mistakes)('refuses $code only with --strict, and only if it is a risk', async (mistake) => {
      const scene = await aScene();
      await mistake.prepare?.(scene);
      const version = await scene.version();
      const directory = scene.project.name;
      await cg(client, scene, `pull ${directory}`);
      shell.write(`${directory}/app.json`, JSON.stringify(mistake.content));

      const strict = await cg(client, scene, `apply ${directory} --strict`);
      expect(strict).toMatchObject({ code: mistake.level === 'risk' ? 2 : 0 });
      expect(codesPrintedIn(strict.err)).toEqual(client === 'current' ? [mistake.code] : []);
      expect(await cg(client, scene, `apply ${directory}`)).toMatchObject({ code: 0 });
      expect(await scene.version()).toBe(version + 1);
    });

    it('refuses to replace a secret by set and promote only with --strict', async () => {
      const scene = await aScene();
      const live = await scene.send('post', `${scene.path}/environments`, { name: 'live' });
      await scene.send('put', `/v1/projects/${live.id}/secrets/db`, { value: 'live' });
      expect(await cg(client, scene, 'promote live --strict')).toMatchObject({ code: 0 });
      for (const command of ["set 'app#/password' 1234", 'promote live']) {
        expect(await cg(client, scene, `${command} --strict`)).toMatchObject({ code: 2 });
        expect(await cg(client, scene, command)).toMatchObject({ code: 0 });
      }
    });
  });
});
