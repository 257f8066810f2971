import { type ConfigChange, connect, type LiveConfigs } from '../../../libs/client/src';
import { SentRequests } from '../../../libs/client/test/sent-requests';

type CounterConfigs = Record<string, { readonly n: number }>;

/**
 * A service that uses the SDK. Its listeners must receive every version of each config once and in order, consistently
 * with `get`. Version n + 1 of each config contains n. Only the first changes after a reconnect may skip versions,
 * because a restarted node sends a snapshot instead of earlier changes.
 */
export class SdkService {
  /** The latest version of each key that the listeners have received. */
  readonly versions = new Map<string, number>();
  readonly failures: string[] = [];
  changes = 0;
  /** The number of versions that were skipped in favor of a newer one. */
  skipped = 0;
  readonly #newest = new Map<string, unknown>();
  #index = 0;
  #seenStreams = 0;
  #expectsRestore = false;

  private constructor(
    private readonly config: LiveConfigs<CounterConfigs>,
    /** Reconnects are detected from outgoing requests, because the SDK does not report them. */
    private readonly streams: SentRequests,
  ) {
    config.on((changes) => this.#checkChanges(changes));
  }

  static async start(
    instance: string,
    urls: readonly string[],
    apiKey: () => string,
    keys: readonly string[],
  ): Promise<SdkService> {
    const streams = new SentRequests((request) => request.getHeader('X-Config-Instance') === instance);
    const warn = (): void => undefined;
    const config = await connect<CounterConfigs>({
      urls,
      apiKey,
      app: 'cluster',
      instance,
      keys,
      waitMs: 60_000,
      warn,
    });
    const service = new SdkService(config, streams);
    for (const key of keys) {
      service.versions.set(key, config.version(key) ?? 0);
      service.#newest.set(key, config.get(key));
    }
    return service;
  }

  get reconnects(): number {
    return this.streams.count - 1;
  }

  get maxConcurrentStreams(): number {
    return this.streams.maxOpen;
  }

  /** Call this before restoring a backup. After the next reconnect, versions may go backwards once. */
  expectRestore(): void {
    this.#expectsRestore = true;
  }

  number(key: string): number {
    return this.config.get(key).n;
  }

  async confirmed(key: string): Promise<number> {
    return (await this.config.confirm(key)).n;
  }

  stop(): Promise<void> {
    this.streams.stop();
    return this.config.close();
  }

  #checkChanges(changes: readonly ConfigChange[]): void {
    const isFirst = this.streams.count > this.#seenStreams;
    const isAfterRestore = isFirst && this.#expectsRestore;
    this.#seenStreams = this.streams.count;
    if (isAfterRestore) this.#expectsRestore = false;
    const index = changes[0]?.index ?? 0;
    if (index <= this.#index && !isAfterRestore) this.failures.push(`index ${index} came after ${this.#index}`);
    this.#index = index;
    for (const change of changes) {
      const [knownVersion, version] = [this.versions.get(change.key) ?? 0, change.version ?? 0];
      const isNext = isFirst ? version > knownVersion : version === knownVersion + 1;
      if (!isNext && !isAfterRestore)
        this.failures.push(
          `${change.key}: version ${version} came after ${knownVersion}, ${isFirst ? 'first' : 'later'}`,
        );
      if (!isAfterRestore) this.skipped += version - knownVersion - 1;
      this.#compare(change);
      this.versions.set(change.key, version);
      this.changes += 1;
    }
  }

  #compare({ key, before, after, version, index }: ConfigChange): void {
    if (before !== this.#newest.get(key))
      this.failures.push(`${key}: the previous value of version ${version} is not the last one received`);
    if (after !== this.config.get(key)) this.failures.push(`${key}: version ${version} differs from the result of get`);
    if ((after as CounterConfigs[string] | undefined)?.n !== (version ?? 0) - 1)
      this.failures.push(`${key}: version ${version} at index ${index} contains ${JSON.stringify(after)}`);
    this.#newest.set(key, after);
  }
}
