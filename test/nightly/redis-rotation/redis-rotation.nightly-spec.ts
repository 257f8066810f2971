import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { CommandLine, type CommandOutput, like, waitForExit } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { withoutRedis, RedisServer } from '../../support/storage/redis-server';
import { describeUnless } from '../../support/runner/skip-reasons';
import { aWorld, type Session, type World } from '../../support/node/world';

interface Service {
  readonly child: ChildProcess;
  readonly url: string;
  /** The status and password of each response, such as `200 old`. */
  readonly responses: string[];
}

const target = 'shop/production';
const serviceCount = 5;

describeUnless(withoutRedis, 'the rotation of a Redis password that five services use', () => {
  let world: World;
  let redis: RedisServer;
  let shell: CommandLine;
  let approver: Session;
  let productionId: string;
  const services: Service[] = [];
  const traffic: Promise<void>[] = [];

  async function cg(...args: readonly string[]): Promise<string> {
    const { code, out, err } = await shell.cg(...args);
    if (code !== 0) throw new Error(`cg ${args.join(' ')} exited with ${code}: ${out}${err}`);
    return out;
  }

  async function startService(instance: string, apiKey: string): Promise<void> {
    const port = await freePort();
    const env = {
      CLIENT_LIBRARY: resolve('dist/libs/client'),
      CG_URL: world.url,
      CG_API_KEY: apiKey,
      INSTANCE: instance,
      PORT: String(port),
      HOME: shell.folder,
      TMPDIR: shell.folder,
    };
    const child = spawn(process.execPath, [join(__dirname, 'service.cjs')], {
      env,
      cwd: shell.folder,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const service = { child, url: `http://127.0.0.1:${port}/visit`, responses: [] };
    services.push(service);
    await once(child.stdout, 'data');
    traffic.push(sendTraffic(service));
  }

  async function sendTraffic({ child, url, responses }: Service): Promise<void> {
    while (!child.killed) {
      const result = fetch(url).then(async (response) => `${response.status} ${await response.text()}`);
      responses.push(await result.catch(() => 'no response'));
      await delay(100);
    }
  }

  async function rotateTo(password: string, stages: string): Promise<CommandOutput> {
    for (const { responses } of services) responses.length = 0;
    const child = shell.start(['secret', 'set', 'redis', '--stages', stages, '-p', target]);
    const result = waitForExit(child);
    child.stdin?.end(password);
    const { id, hash } = await eventually(
      'the change request is open',
      async () => (await world.asAdmin('get', '/v1/requests?state=open')).body.items[0],
    );
    await world.as(approver, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
    return result;
  }

  const untilAllUse = (password: string) =>
    eventually(`all services use ${password}`, () =>
      services.every(({ responses }) => responses.at(-1) === `200 ${password}`),
    );

  async function expectNoDrift(): Promise<void> {
    await world.asAdmin('get', `/v1/projects/${productionId}/configs/cache/overrides`).expect(200, []);
    expect(await cg('diff', 'configs', '-p', target)).toBe('');
  }

  beforeAll(async () => {
    world = await aWorld();
    redis = await RedisServer.start();
    await redis.client.call('ACL', 'SETUSER', 'shop', 'on', '>old', '>new', '~*', '+@all');
    const shop = await world.aProject('shop');
    approver = await world.aMember(shop, 'editor');
    shell = CommandLine.in(world, shop);
    const { body: production } = await world
      .asAdmin('post', `/v1/projects/${shop.id}/environments`)
      .send({ name: 'production' })
      .expect(201);
    productionId = production.id;
    for (const { id } of [shop, production])
      await world.asAdmin('put', `/v1/projects/${id}/secrets/redis`).send({ value: 'old' }).expect(200);
    await world.aConfig(shop, await world.aSchema({}), 'cache', {
      port: Number(new URL(redis.url).port),
      password: { $secret: 'redis' },
    });
    await world.asAdmin('post', `/v1/projects/${productionId}/promotions`).send({});
    await shell.git('init');
    await cg('pull', 'configs', '-p', target);
    await shell.git('add', 'configs');
    await shell.git('commit', '-m', 'Add the configs');
    await cg('protect', target, '--secrets', '--approvers', approver.email);
    for (let n = 0; n < serviceCount; n++) await startService(`pod-${n}`, production.apiKey);
  }, 300_000);

  afterAll(async () => {
    for (const { child } of services) child.kill('SIGKILL');
    await Promise.all(traffic);
    await redis?.close();
    await world?.close();
    shell?.remove();
  });

  it('is refused without a change request', async () => {
    const refused = await shell.with({}, 'wrong', 'secret', 'set', 'redis', '-p', target);
    expect(refused).toMatchObject({ code: 2, err: like(/requires approval. Use --request or --stages/) });
  });

  it('brings a right password to all of them without a failed request', async () => {
    expect(await rotateTo('new', '20%/10s,100%/10s')).toMatchObject({ code: 0, err: like(/finished/) });
    await untilAllUse('new');
    expect(new Set(services.flatMap(({ responses }) => responses))).toEqual(new Set(['200 old', '200 new']));
    await expectNoDrift();
  }, 300_000);

  it('brings a wrong password to one of them, and halts', async () => {
    expect(await rotateTo('wrong', '20%/1m,100%/1m')).toMatchObject({ code: 1, err: like(/halted in stage 1/) });
    await untilAllUse('new');
    expect(services.filter(({ responses }) => responses.includes('500 wrong'))).toHaveLength(1);
    await expectNoDrift();
  }, 300_000);
});
