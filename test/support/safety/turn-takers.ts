import { eventually } from '../common/eventually';
import type { HealthReporter } from './health-reporter';
import type { HealthSuite } from './health-suite';

export interface Grant {
  readonly instance: HealthReporter;
  readonly drain: boolean | undefined;
}

/** The instances of one app, which ask for turns as agents do. The test decides how each restart ends. */
export class TurnTakers {
  /** The turns that have been granted, and that the test has not ended. */
  readonly grants: Grant[] = [];
  readonly #failed = new Set<HealthReporter>();
  #asks = new AbortController();

  private constructor(
    private readonly suite: HealthSuite,
    readonly instances: readonly HealthReporter[],
  ) {}

  static async connect(suite: HealthSuite, count: number, apiKey?: string): Promise<TurnTakers> {
    const instances: HealthReporter[] = [];
    for (let number = 1; number <= count; number++)
      instances.push(await suite.connect({ instance: `web-${number}`, takesTurns: true }, apiKey));
    return new TurnTakers(suite, instances);
  }

  /** Lets all running instances report that `menu` is pending, and wait for a turn with the values at this index. */
  async ask(index: number, fields: object = {}): Promise<void> {
    this.stopAsking();
    const running = this.instances.filter(
      (instance) => this.suite.isConnected(instance) && !this.#failed.has(instance),
    );
    for (const instance of running) {
      if (!instance.hasService) instance.startService(index - 1, instance.uptimeMs);
      instance.pendingKeys = ['menu'];
      await instance.post('applied', { index: index - 1, unreadKeys: ['menu'] });
    }
    for (const instance of running) void this.#askUntilGranted(instance, { index, ...fields });
  }

  /** Ends the waits, as an undo does. */
  stopAsking(): void {
    this.#asks.abort();
    this.#asks = new AbortController();
  }

  /** Waits for this many turns, and removes them from `grants`. */
  async takeGrants(count: number): Promise<readonly [Grant, ...Grant[]]> {
    await eventually(() => this.grants.length >= count);
    return this.grants.splice(0, count) as [Grant, ...Grant[]];
  }

  async finish({ instance }: Grant, index: number): Promise<void> {
    this.#failed.delete(instance);
    instance.startService(index);
    instance.pendingKeys = undefined;
    await instance.post('applied', { index });
    await instance.reportRestart('healthy', { index });
  }

  /** Reports a failed start, as an agent does that stays up. It needs no turn to start again. */
  async fail({ instance }: Grant, index: number): Promise<void> {
    await instance.post('applied', { index: index - 1, unready: true });
    await instance.reportRestart('failed', { index, failure: { kind: 'exit', exitCode: 1 }, serviceUptimeMs: 0 });
    this.#failed.add(instance);
  }

  async #askUntilGranted(instance: HealthReporter, fields: object): Promise<void> {
    const { signal } = this.#asks;
    while (!signal.aborted) {
      const response = await instance.askForTurn(fields, signal).catch(() => undefined);
      if (response?.status === 'granted') return void this.grants.push({ instance, drain: response.drain });
      if (response?.status !== 'waiting' && response?.status !== 'stopped') return;
    }
  }
}
