import { fromValues, LiveConfigs } from '@config-guardian/client';
import { Controller, Get, type INestApplication, Inject, Injectable, Module } from '@nestjs/common';
import { HealthCheck, HealthCheckService, TerminusModule } from '@nestjs/terminus';
import { Test } from '@nestjs/testing';
import request from 'supertest';
import { eventually } from '../../../test/support/common/eventually';
import { ScriptedNode } from '../../client/test/scripted-node';
import { ConfigGuardianHealth, ConfigGuardianModule, ConfigHandle, configToken, InjectConfig } from '../src';

@Injectable()
class Checkout {
  constructor(@InjectConfig('checkout') readonly config: ConfigHandle<{ port: number }>) {}
}

@Controller('health')
class HealthController {
  constructor(
    @Inject(HealthCheckService) private readonly health: HealthCheckService,
    @Inject(ConfigGuardianHealth) private readonly configs: ConfigGuardianHealth,
  ) {}

  @Get()
  @HealthCheck()
  check() {
    return this.health.check([() => this.configs.check('configs', { maxAgeMs: 60_000 })]);
  }
}

@Module({ providers: [{ provide: 'url', useFactory: () => node.url }], exports: ['url'] })
class UrlModule {}

let node: ScriptedNode;
let app: INestApplication;

beforeEach(async () => {
  node = await ScriptedNode.start({ checkout: { port: 80 } });
  const module = await Test.createTestingModule({
    imports: [
      ConfigGuardianModule.forRootAsync({
        imports: [UrlModule],
        inject: ['url'],
        useFactory: (urls: string) => ({ urls, apiKey: 'cfg_test', app: 'nest', waitMs: 60_000 }),
      }),
      ConfigGuardianModule.forFeature(['checkout']),
      TerminusModule,
    ],
    controllers: [HealthController],
    providers: [Checkout],
  }).compile();
  app = await module.createNestApplication({ logger: false }).init();
});
afterEach(async () => {
  await app.close();
  await node.close();
});

describe('ConfigGuardianModule', () => {
  it('counts a config as read when its value is, not when its handle is injected', async () => {
    const { config } = app.get(Checkout);
    const pendingAfterChange = async (port: number): Promise<unknown> => {
      node.change({ checkout: { port } });
      return (await node.askForCounters(['checkout']))['unreadKeys'];
    };
    expect(await pendingAfterChange(81)).toBeUndefined();
    expect(config.value.port).toBe(81);
    expect(await pendingAfterChange(82)).toEqual(['checkout']);
    config.onChange(() => undefined);
    expect(await pendingAfterChange(83)).toBeUndefined();
  });

  it('injects handles that stay up to date', async () => {
    const { config } = app.get(Checkout);
    expect(config.value).toEqual({ port: 80 });
    const changed = new Promise((resolve) => config.onChange(({ after }) => resolve(after)));
    if (node.streams.size === 0) await node.nextStream();
    node.change({ checkout: { port: 81 } });
    expect([await changed, config.value]).toEqual([{ port: 81 }, { port: 81 }]);
  });

  it('lets a handle validate and reject the candidates of a rollout, and record outcomes', async () => {
    const { config } = app.get(Checkout);
    const offer = (attempt: number, port: number): void => {
      const candidates = [{ key: 'checkout', content: { port } }];
      const counters = { warmUpMs: 0, beforeMs: 600_000 };
      node.offer([{ id: 'r', attempt, everyone: true, cuts: [], reportMs: 5_000, counters, candidates }]);
    };
    const reported = (reason: string) =>
      eventually(() => node.requestsTo('/v1/watch/health').some(({ body }) => body.includes(reason)));
    config.validate(({ port }) => port > 0);
    offer(1, -1);
    await reported('checkout: Validation failed');
    expect([config.value.port, config.isCandidate]).toEqual([80, false]);
    offer(2, 81);
    await eventually(() => config.isCandidate);
    config.record('orders', false);
    expect([config.value.port, config.reject('The port is taken.'), config.value.port]).toEqual([81, true, 80]);
    await reported('checkout: The port is taken.');
    await reported('"orders":{"all":1,"bad":1}');
  });

  it('reports its health in the Terminus format', async () => {
    const { body } = await request(app.getHttpServer()).get('/health').expect(200);
    expect(body).toMatchObject({ status: 'ok', info: { configs: { status: 'up', source: 'live' } } });
    jest.spyOn(LiveConfigs.prototype, 'status', 'get').mockReturnValue({ source: 'cache', index: 1, ageMs: 60_001 });
    const down = await request(app.getHttpServer()).get('/health').expect(503);
    expect(down.body).toMatchObject({ error: { configs: { status: 'down', source: 'cache', ageMs: 60_001 } } });
    jest.restoreAllMocks();
  });

  it('closes the connection and deregisters the instance on shutdown', async () => {
    if (node.streams.size === 0) await node.nextStream();
    await app.close();
    expect(JSON.parse(node.requestsTo('/v1/watch/applied').at(-1)?.body ?? '{}')).toMatchObject({
      app: 'nest',
      leaving: true,
    });
  });
});

it('lets a test override a config without a node', async () => {
  const handle = new ConfigHandle(fromValues({ checkout: { port: 1 } }), 'checkout');
  const module = await Test.createTestingModule({
    providers: [Checkout, { provide: configToken('checkout'), useValue: handle }],
  }).compile();
  expect(module.get(Checkout).config.value.port).toBe(1);
});
