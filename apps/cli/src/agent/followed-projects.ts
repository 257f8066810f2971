import { connect, ConfigError } from '@config-guardian/client';
import type { ConnectOptions, LiveConfigs, Status } from '@config-guardian/client';
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { stop } from '../command-line/stopped';
import { reasonOf } from '../files/system-error';
import type { AgentLog } from './agent-log';
import type { AgentValues } from './agent-values';
import { GrowingPauses, pause, seconds } from './pauses';
import type { AgentSettings, ProjectSettings } from './settings/agent-settings';

/** How long a start waits for the nodes before it takes the values of the cache. */
const cacheAfterMs = 5_000;
const [firstPauseMs, mostPauseMs] = [1_000, 30_000];
/** Nodes count as away while the values are older. The client warns then too. */
const awayMs = 120_000;
const ranks: Readonly<Record<Status['source'], number>> = { live: 0, cache: 1, defaults: 2 };

/** How far the values of each project have come. */
export type Positions = readonly number[];

/** Follows all projects. A key that several have belongs to the one that is named first. */
export class FollowedProjects implements AgentValues {
  #live: readonly LiveConfigs[] = [];
  readonly #warnedOf = new Set<string>();
  #areNodesAway = false;

  constructor(
    private readonly settings: Pick<
      AgentSettings,
      'projects' | 'app' | 'instance' | 'cacheDir' | 'tls' | 'once' | 'waitMs'
    > &
      Partial<Pick<AgentSettings, 'service' | 'folder'>>,
    private readonly log: AgentLog,
    private readonly onChange: () => void,
  ) {}

  get(key: string): { readonly text: string; readonly version: number | null } | undefined {
    // A config that cannot be served still hides the one with the same key in a later project.
    const live = this.#live.find((one) => one.has(key) || one.status.unavailable?.includes(key));
    return live?.has(key) ? { text: live.text(key), version: live.version(key) ?? null } : undefined;
  }

  keys(): readonly string[] {
    return [...new Set(this.#live.flatMap((one) => one.keys()))].sort();
  }

  get status(): AgentValues['status'] {
    const all = this.#live.map((one) => one.status);
    const [first] = all;
    if (!first) return { source: 'defaults', index: 0, ageMs: Infinity };
    const unavailable = all.flatMap((one) => one.unavailable ?? []);
    const combined = all.reduce(
      (worst, one) => ({
        source: ranks[one.source] > ranks[worst.source] ? one.source : worst.source,
        index: Math.min(worst.index, one.index),
        ageMs: Math.max(worst.ageMs, one.ageMs),
      }),
      first,
    );
    return { ...combined, ...(unavailable.length > 0 && { unavailable }) };
  }

  get positions(): Positions {
    return this.#live.map(({ status }) => status.index);
  }

  /** Says that everything up to these positions is applied. */
  sayApplied(positions: Positions): void {
    for (const [n, live] of this.#live.entries()) live.sayApplied(positions[n] ?? 0);
  }

  /**
   * Resolves with true when all projects have values, and with false when the signal came first. Rejects when the settings
   * are wrong.
   */
  async connect(signal: AbortSignal): Promise<boolean> {
    for (const { apiKeyFile } of this.settings.projects) await requireApiKey(apiKeyFile);
    const all = await Promise.all(this.settings.projects.map((project) => this.#connect(project, signal)));
    const live = all.filter((one) => one !== undefined);
    if (live.length < all.length) {
      await Promise.all(live.map((one) => one.close()));
      return false;
    }
    this.#live = live;
    this.#warnOfDoubles();
    for (const one of live)
      one.on(() => {
        this.#warnOfDoubles();
        this.onChange();
      });
    const { source } = this.status;
    this.#areNodesAway = source !== 'live';
    const { length } = this.keys();
    const from = source === 'live' ? '' : ', with the values of the cache';
    this.log.info(`Follows ${length} config${length === 1 ? '' : 's'}${from}.`);
    return true;
  }

  /** Call this now and then: it logs when the nodes answer again, after a start from the cache or a long time without. */
  logReturnOfNodes(): void {
    const { source, ageMs, unavailable } = this.status;
    const areAway = source !== 'live' || unavailable !== undefined || ageMs > awayMs;
    if (this.#areNodesAway && !areAway) this.log.info('The nodes answer again, and the values are current.');
    this.#areNodesAway = areAway;
  }

  async close(): Promise<void> {
    await Promise.all(this.#live.map((one) => one.close()));
  }

  async #connect(project: ProjectSettings, signal: AbortSignal): Promise<LiveConfigs | undefined> {
    const pauses = new GrowingPauses(firstPauseMs, mostPauseMs);
    const isOver = new Promise<undefined>((resolve) => signal.addEventListener('abort', () => resolve(undefined)));
    while (!signal.aborted) {
      try {
        return await Promise.race([this.#connectOnce(project), isOver]);
      } catch (error) {
        if (!(error instanceof ConfigError)) throw error;
        if (error.code !== 'no-values') stop('failed', error.message);
        const pauseMs = pauses.next();
        this.log.warn(`${error.message} Trying again in ${seconds(pauseMs)}.`);
        await pause(pauseMs, signal);
      }
    }
    return undefined;
  }

  async #connectOnce(project: ProjectSettings): Promise<LiveConfigs> {
    const live = await connect(this.#optionsFor(project));
    const { service, folder, once } = this.settings;
    // A service would start without its variables, a folder would lose a file, and --once would report success.
    const needsAll = service !== undefined || folder !== undefined || once;
    const lacking = live.status.unavailable?.filter((key) => !live.has(key)) ?? [];
    if (!needsAll || lacking.length === 0) return live;
    await live.close();
    throw new ConfigError('no-values', `There is no earlier value of ${lacking.join(', ')} to start with.`);
  }

  #optionsFor({ urls, apiKeyFile, keys }: ProjectSettings): ConnectOptions {
    const { app, instance, cacheDir, tls, once, waitMs: mostMs } = this.settings;
    // Less than a short limit of --once, so that there is time to say why no node has answered.
    const waitMs = once ? Math.min(cacheAfterMs, Math.ceil(mostMs * 0.9) || 1) : cacheAfterMs;
    return {
      ...{ urls, app, tls, waitMs, saysApplied: true },
      apiKey: () => readFile(apiKeyFile, 'utf8'),
      warn: (message) => this.log.warn(message),
      ...(instance !== undefined && { instance }),
      ...(keys !== undefined && { keys }),
      ...(cacheDir !== undefined && { cacheFile: join(cacheDir, cacheNameOf(apiKeyFile, keys)) }),
    };
  }

  #warnOfDoubles(): void {
    if (this.#live.length < 2) return;
    const seen = new Set<string>();
    for (const key of this.#live.flatMap((one) => one.keys())) {
      if (seen.has(key) && !this.#warnedOf.has(key)) {
        this.#warnedOf.add(key);
        this.log.warn(`Several projects have ${key}: that of the project named first counts.`);
      }
      seen.add(key);
    }
  }
}

/** No node can tell that a path is wrong. Later, the file may be away for a moment while the key is replaced. */
async function requireApiKey(path: string): Promise<void> {
  const text = await readFile(path, 'utf8').catch((error: unknown) =>
    stop('failed', `The file with the API key, ${path}, cannot be read: ${reasonOf(error as Error)}.`),
  );
  if (!text.trim().startsWith('cfg_'))
    stop('failed', `${path} has no API key of a project. Such a key begins with cfg_.`);
}

/** The same at each start, whatever the order of the projects. */
function cacheNameOf(apiKeyFile: string, keys: readonly string[] = []): string {
  const mark = createHash('sha256')
    .update([apiKeyFile, ...keys].join('\n'))
    .digest('hex')
    .slice(0, 8);
  return `${basename(apiKeyFile).slice(0, 100)}-${mark}.json`;
}
