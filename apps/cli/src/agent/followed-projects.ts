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

/** How long to wait for a node at startup before falling back to the cache. */
const cacheAfterMs = 5_000;
const [firstPauseMs, mostPauseMs] = [1_000, 30_000];
/** The cluster counts as unreachable once the values are older than this. The SDK warns at the same threshold. */
const awayMs = 120_000;
const ranks: Readonly<Record<Status['source'], number>> = { live: 0, cache: 1, defaults: 2 };

/** The log index of each project's values. */
export type Positions = readonly number[];

/** Watches all configured projects. If several have the same key, the first project wins. */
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

  /** Reports that everything up to these positions has been applied. */
  sayApplied(positions: Positions): void {
    for (const [n, live] of this.#live.entries()) live.sayApplied(positions[n] ?? 0);
  }

  /**
   * Resolves with true once all projects have loaded, or with false if `signal` is aborted first. Rejects if the
   * settings are invalid.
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
    const from = source === 'live' ? '' : ', using cached values';
    this.log.info(`Watching ${length} config${length === 1 ? '' : 's'}${from}.`);
    return true;
  }

  /** Logs when the connection is restored after a start from the cache or a long outage. Call it periodically. */
  logReturnOfNodes(): void {
    const { source, ageMs, unavailable } = this.status;
    const areAway = source !== 'live' || unavailable !== undefined || ageMs > awayMs;
    if (this.#areNodesAway && !areAway) this.log.info('Connection restored. Values are up to date.');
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
        this.log.warn(`${error.message} Retrying in ${seconds(pauseMs)}.`);
        await pause(pauseMs, signal);
      }
    }
    return undefined;
  }

  async #connectOnce(project: ProjectSettings): Promise<LiveConfigs> {
    const live = await connect(this.#optionsFor(project));
    const { service, folder, once } = this.settings;
    // With configs missing, a service would start without its variables, a directory would lose a file, and --once
    // would report success.
    const needsAll = service !== undefined || folder !== undefined || once;
    const lacking = live.status.unavailable?.filter((key) => !live.has(key)) ?? [];
    if (!needsAll || lacking.length === 0) return live;
    await live.close();
    throw new ConfigError('no-values', `Cannot start: no cached value for ${lacking.join(', ')}.`);
  }

  #optionsFor({ urls, apiKeyFile, keys }: ProjectSettings): ConnectOptions {
    const { app, instance, cacheDir, tls, once, waitMs: mostMs } = this.settings;
    // Stay below a short --once timeout, to leave time to report why no node responded.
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
        this.log.warn(`${key} exists in several projects. Using the one from the first project.`);
      }
      seen.add(key);
    }
  }
}

/**
 * Checks the file at startup, because a node cannot detect a wrong path. Later, the file may briefly be missing during
 * key rotation.
 */
async function requireApiKey(path: string): Promise<void> {
  const text = await readFile(path, 'utf8').catch((error: unknown) =>
    stop('failed', `Cannot read the API key file ${path}: ${reasonOf(error as Error)}.`),
  );
  if (!text.trim().startsWith('cfg_'))
    stop('failed', `${path} does not contain a project API key. API keys start with cfg_.`);
}

/** The name is stable across restarts and does not depend on the order of the projects. */
function cacheNameOf(apiKeyFile: string, keys: readonly string[] = []): string {
  const mark = createHash('sha256')
    .update([apiKeyFile, ...keys].join('\n'))
    .digest('hex')
    .slice(0, 8);
  return `${basename(apiKeyFile).slice(0, 100)}-${mark}.json`;
}
