// A service that gets its values from an SDK in its own process.
import { connectWithRuntime, type ExternalService, systemRuntime } from '../../../../libs/client/src/connect';
import type { LiveConfigs } from '../../../../libs/client/src/live-configs';
import { type ConfigKey, configKeys, type ConfigValue } from '../../world';
import type { VirtualProcess } from '../system/scheduler';
import { RequestCounter } from './request-counter';
import { connectOptionsOf, drawShutdownMs, type Host, type Program, toValues, type Values } from './service';

export type Configs = LiveConfigs<Record<ConfigKey, ConfigValue>>;

/** The share of a start that passes before the service connects. */
const shareBeforeConnect = 0.2;

export function connectSdk(
  host: Host,
  process: VirtualProcess,
  signalSource: RequestCounter,
  service?: ExternalService,
): Promise<Configs> {
  const connecting = connectWithRuntime<Record<ConfigKey, ConfigValue>>(connectOptionsOf(host, process), {
    ...systemRuntime,
    signalSource,
    service,
  });
  // The SDK keeps every client that is not closed in a global set. A process that has exited sends nothing.
  const release = (configs: Configs): void => {
    process.onExit(() => process.scheduler.afterExit(process, () => void configs.close()));
  };
  connecting.then(release, () => undefined);
  return connecting;
}

export class SdkService implements Program {
  readonly process: VirtualProcess;
  protected isAcceptingTraffic = false;
  readonly #counter: RequestCounter;
  #configs: Configs | undefined;
  #contents: readonly ConfigValue[] = [];
  #values: Values | undefined;
  #isEnding = false;

  constructor(
    protected readonly host: Host,
    private readonly reads: 'each-request' | 'at-startup',
  ) {
    this.process = host.scheduler.spawn(host.instance);
    this.#counter = new RequestCounter(this.process);
    this.process.after(host.plan.startMs * shareBeforeConnect, () => void this.#start());
  }

  isReady(): boolean {
    return this.isAcceptingTraffic && !this.host.failsProbe('readiness');
  }

  terminate(): void {
    void this.shutDown('stop');
  }

  protected get isEnding(): boolean {
    return this.#isEnding;
  }

  protected connect(counter: RequestCounter): Promise<Configs> {
    return connectSdk(this.host, this.process, counter);
  }

  /** Runs when the service has read its values, before it is known whether they break the start. */
  protected onRead(_configs: Configs): void {}

  protected onReady(): void {}

  protected async onFailedStart(): Promise<void> {}

  protected async onShutdown(): Promise<void> {}

  protected async shutDown(cause: 'stop' | 'turn'): Promise<void> {
    if (this.#isEnding) return;
    this.#isEnding = true;
    this.isAcceptingTraffic = false;
    this.host.setListener(undefined);
    if (this.#values) this.host.record({ kind: 'ended', cause });
    await this.process.sleep(drawShutdownMs(this.host));
    await this.onShutdown();
    await this.#configs?.close();
    this.process.exit();
  }

  async #start(): Promise<void> {
    if (this.#isEnding) return;
    const configs = await this.connect(this.#counter);
    this.#configs = configs;
    if (this.#isEnding) return;
    const values = this.#read(configs);
    this.onRead(configs);
    await this.process.sleep(this.host.plan.startMs * (1 - shareBeforeConnect));
    if (this.#isEnding) return;
    if (values.breaksStart) return this.#crash();
    this.#counter.listen();
    this.isAcceptingTraffic = true;
    this.host.setListener({
      read: () => (this.reads === 'each-request' ? this.#read(configs) : values),
      count: (hasFailed) => this.#counter.count(hasFailed),
    });
    this.onReady();
  }

  #read(configs: Configs): Values {
    const contents = configKeys.map((key) => configs.get(key));
    if (this.#values && contents.every((content, n) => content === this.#contents[n])) return this.#values;
    const values = toValues(...contents);
    if (values.edits.join() !== this.#values?.edits.join())
      this.host.record({ kind: this.#values ? 'applied' : 'started', edits: values.edits });
    this.#contents = contents;
    this.#values = values;
    return values;
  }

  async #crash(): Promise<void> {
    this.#isEnding = true;
    this.host.record({ kind: 'ended', cause: 'crash' });
    await this.onFailedStart();
    this.process.exit();
  }
}
