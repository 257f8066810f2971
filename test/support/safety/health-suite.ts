import type { ChangeHealthDto } from '../../../apps/server/src/safety/change-health/api/change-health.dto';
import { WindowConductor } from '../../../apps/server/src/safety/change-health/observation/window-conductor';
import { ProcessRegistry } from '../../../apps/server/src/safety/instances/process-registry';
import { eventually } from '../common/eventually';
import { freezeLogClock, inSeconds, skipSeconds } from '../common/frozen-clock';
import type { RemoteWorld } from '../node/remote-world';
import { aWorld, type World } from '../node/world';
import { HealthReporter, type ReporterOptions } from './health-reporter';
import { WatchFixture } from '../delivery/watch-fixture';

type Work = 'good' | 'bad';

/** Registers the hooks for a node with stopped clocks, and for a new project with the config `menu` in each test. */
export class HealthSuite {
  world: World;
  fixture: WatchFixture;
  readonly #reporters = new Set<HealthReporter>();
  /** The log time at which the monotonic clock of the process registry reads 0. */
  #epochMs = Date.now();

  constructor() {
    freezeLogClock();
    beforeAll(async () => {
      this.world = await aWorld({ ACCESS_TOKEN_TTL: '24h', WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
      const registry = this.world.app.get(ProcessRegistry);
      jest.spyOn(registry, 'now', 'get').mockImplementation(() => Date.parse(inSeconds(0)) - this.#epochMs);
    });
    afterAll(() => this.world.close());
    beforeEach(async () => {
      this.fixture = await WatchFixture.forWorld(this.world);
      await this.fixture.create('menu');
      // The leader forgets the creation only if it looks before an instance connects. Otherwise it would be a suspect.
      await this.#judge();
      skipSeconds(60);
    });
    afterEach(async () => {
      this.fixture.close();
      await this.crash([...this.#reporters]);
      // Its window would write to the log during later tests.
      await this.world.asAdmin('delete', `/v1/projects/${this.fixture.project.id}?accept=deletes-followed-config`);
    });
  }

  async connect(options: ReporterOptions, apiKey = this.fixture.project.apiKey): Promise<HealthReporter> {
    const reporter = await HealthReporter.connect(this.world.url, apiKey, options);
    this.#reporters.add(reporter);
    return reporter;
  }

  isConnected(reporter: HealthReporter): boolean {
    return this.#reporters.has(reporter);
  }

  /** Disconnects the instances without a goodbye, and waits until the node has noticed. */
  async crash(reporters: readonly HealthReporter[]): Promise<void> {
    for (const reporter of reporters) {
      reporter.stream.close();
      this.#reporters.delete(reporter);
    }
    await eventually(() => this.fixture.watchers.counts.stream === this.#reporters.size);
  }

  /** Steps the wall clock forward, while no time passes. */
  stepWallClock(seconds: number): void {
    skipSeconds(seconds);
    this.#epochMs += seconds * 1_000;
  }

  /** Changes a config, and returns the log index once an instance is asked to report. */
  async publish(content: unknown, key = 'menu'): Promise<number> {
    const { modIndex } = await this.fixture.update(key, content);
    await this.#judge();
    await eventually(() => [...this.#reporters].some(({ window }) => window?.change.index === modIndex));
    return modIndex;
  }

  /** Returns the log index of the undo. */
  async undo(index: number): Promise<number> {
    const { body } = await this.world.asAdmin('post', `/v1/activity/${index}/undo`).send({}).expect(200);
    const changeset = { title: 'Undo', items: body.items, reverts: body.reverts };
    const { headers } = await this.world.asAdmin('post', '/v1/changesets').send(changeset).expect(201);
    return Number(headers['x-config-index']);
  }

  /** Advances the clock, while the instances with a place report and the leader judges. */
  async run(seconds: number, result: Work | ((reporter: HealthReporter) => Work), stepSeconds = 5): Promise<void> {
    const resultOf = typeof result === 'string' ? () => result : result;
    for (let elapsed = 0; elapsed < seconds; elapsed += stepSeconds) {
      await this.withLeaderPaused(async () => {
        skipSeconds(stepSeconds);
        for (const reporter of this.#reporters)
          if (reporter.window) await reporter.work(stepSeconds, resultOf(reporter));
      });
    }
    await this.#judge();
  }

  async healthOf(index: number, world: RemoteWorld = this.world): Promise<ChangeHealthDto | undefined> {
    const { items } = (await world.asAdmin('get', `/v1/activity?index=${index}`).expect(200)).body;
    expect(items).toMatchObject([{ index }]);
    return items[0].health;
  }

  /** Lets the leader catch up, and then keeps it from seeing `work` half done. */
  async withLeaderPaused<Result>(work: () => Promise<Result>): Promise<Result> {
    const paused = jest.spyOn(this.world.app.get(WindowConductor), 'perform').mockResolvedValue();
    try {
      await this.#judge();
      return await work();
    } finally {
      paused.mockRestore();
    }
  }

  /** The first call may only join a pass that began earlier. */
  async #judge(): Promise<void> {
    const conductor = this.world.app.get(WindowConductor);
    await conductor.runPass();
    await conductor.runPass();
  }
}
