import { appName, type Sicken } from '../../world';
import type { VirtualProcess } from '../system/scheduler';
import { type Environment, Instance } from './instance';

const pollIntervalMs = 250;

/** The app's instances, and the orchestrator that deploys, scales and restarts them. */
export class Fleet {
  readonly #instances = new Map<string, Instance>();
  #lastNumber = 0;
  /** It runs the deployments and restarts that are under way. */
  #orchestrator: VirtualProcess;
  #isStopped = false;

  constructor(private readonly environment: Environment) {
    this.#orchestrator = environment.scheduler.spawn('orchestrator');
  }

  get isRunning(): boolean {
    return [...this.#instances.values()].some(({ isRunning }) => isRunning);
  }

  scaleOut(count: number): void {
    for (let n = 0; n < count; n++) this.#add();
  }

  scaleIn(names: readonly string[]): void {
    for (const name of names) {
      this.#instances.get(name)?.stop();
      this.#instances.delete(name);
    }
  }

  sicken({ instance, durationMs, failedProbe }: Sicken): void {
    this.#instances.get(instance)?.sicken(durationMs, failedProbe);
  }

  stop(): void {
    this.#isStopped = true;
    this.#orchestrator.exit();
    this.#orchestrator = this.environment.scheduler.spawn('orchestrator');
    for (const instance of this.#instances.values()) instance.stop();
  }

  start(): void {
    this.#isStopped = false;
    for (const instance of this.#instances.values()) instance.start();
  }

  deploy(): void {
    this.#inTurn([...this.#instances.keys()], async ({ instance: oldName }) => {
      const successor = this.#add();
      await this.#waitUntil(() => successor.isInRotation || !successor.isWanted);
      this.scaleIn([oldName]);
    });
  }

  restart(names: readonly string[]): void {
    this.#inTurn(names, async (instance) => {
      instance.stop();
      await this.#waitUntil(() => !instance.isRunning);
      if (this.#instances.has(instance.instance)) instance.start();
      await this.#waitUntil(() => instance.isInRotation || !instance.isWanted);
    });
  }

  #add(): Instance {
    this.#lastNumber += 1;
    const instance = new Instance(this.environment, `${appName}-${this.#lastNumber}`);
    this.#instances.set(instance.instance, instance);
    if (!this.#isStopped) instance.start();
    return instance;
  }

  #inTurn(names: readonly string[], step: (instance: Instance) => Promise<void>): void {
    if (this.#isStopped) return;
    const run = async (): Promise<void> => {
      for (const name of names) {
        const instance = this.#instances.get(name);
        if (instance) await step(instance);
      }
    };
    this.#orchestrator.after(0, () => void run());
  }

  async #waitUntil(condition: () => boolean): Promise<void> {
    while (!condition()) await this.#orchestrator.sleep(pollIntervalMs);
  }
}
