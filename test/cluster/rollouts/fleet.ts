import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ConfigChange, connect, type LiveConfigs } from '../../../libs/client/src';
import type { StagedProject, Value } from './staged-project';

export interface InstanceName {
  readonly app: string;
  readonly instance: string;
}

/** An instance started to use a config's candidate when its values were at this log index. */
export interface CandidateUse extends InstanceName {
  readonly key: string;
  readonly index: number;
}

interface Service extends InstanceName {
  readonly config: LiveConfigs<Record<string, Value>>;
  readonly cacheFile: string;
}

const instancesByApp = { shop: 8, billing: 3, cron: 1 };
const cacheSampleIntervalMs = 200;

/** Services that use the client library. Records which of them used a candidate, and what their cache files contained. */
export class Fleet {
  readonly uses: CandidateUse[] = [];
  /** The origins of the values that any cache file has contained, by key. */
  readonly cached = new Map<string, Set<Value['origin']>>();
  readonly #timer = setInterval(() => this.#sampleCacheFiles(), cacheSampleIntervalMs).unref();

  private constructor(readonly services: readonly Service[]) {
    for (const service of services) service.config.on((changes) => this.#record(service, changes));
  }

  static async start({ cluster, project: { apiKey } }: StagedProject): Promise<Fleet> {
    const urls = cluster.nodes.map(({ url }) => url);
    const services = Object.entries(instancesByApp).flatMap(([app, count]) =>
      Array.from({ length: count }, async (_, n): Promise<Service> => {
        const instance = `${app}-${n}`;
        const cacheFile = join(cluster.directory, 'caches', instance);
        const options = { urls, apiKey, app, instance, cacheFile, waitMs: 60_000, warn: () => undefined };
        return { app, instance, cacheFile, config: await connect<Record<string, Value>>(options) };
      }),
    );
    return new Fleet(await Promise.all(services));
  }

  /** Returns the instances that use another value than this one. */
  deviatingFrom(key: string, origin: Value['origin'] | undefined): readonly string[] {
    return this.services
      .filter(({ config }) => !config.has(key) || config.isCandidate(key) || config.get(key).origin !== origin)
      .map(({ instance }) => instance);
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.services.map(({ config }) => config.close()));
  }

  #record({ app, instance, config }: Service, changes: readonly ConfigChange[]): void {
    for (const { key, index, after } of changes)
      // The version tells a candidate from the published value, without relying on `isCandidate`.
      if ((after as Value).origin === 'candidate' && config.version(key) === 1)
        this.uses.push({ app, instance, key, index });
  }

  #sampleCacheFiles(): void {
    for (const { cacheFile } of this.services.filter((service) => existsSync(service.cacheFile))) {
      const [, body = ''] = readFileSync(cacheFile, 'utf8').split('\n');
      const { items } = JSON.parse(body) as { items: { key: string; content: Value }[] };
      for (const { key, content } of items)
        this.cached.set(key, (this.cached.get(key) ?? new Set<Value['origin']>()).add(content.origin));
    }
  }
}
