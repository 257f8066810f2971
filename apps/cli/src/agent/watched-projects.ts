// Connects an SDK client to each of the agent's projects, and presents their configs as one set of values.
//
// - Each project has a `LiveConfigs` (the SDK's public API, named `live` here) and a `ServiceClient` (its internals).
// - A candidate is a value that a rollout is trying. The SDK calls this instance's part in a rollout a trial. A
//   candidate is finished once its rollout has published it.
// - A rejection is the reason why the service keeps an earlier value of a config. See accepted-configs.ts.
// - A config is unavailable if it exists but cannot be served, and missing if the agent requires it but never had it.
// - A turn is the cluster's permission to restart the service.
import { ConfigError, type ConnectOptions, type LiveConfigs, type Status } from '@config-guardian/client';
import { resourceKey, type SpringRequest } from '@config-guardian/protocols';
import { hostname } from 'node:os';
import { Backoff, formatCount } from '@config-guardian/values';
import {
  connectWithRuntime,
  type ExternalService,
  outageAfterMs,
  type ServiceClient,
  type ServiceReport,
  systemRuntime,
} from '../../../../libs/client/src/connect';
import { defaultInstanceName } from '../../../../libs/client/src/options/instance-name';
import { Overrides } from '../../../../libs/client/src/options/overrides';
import type { SignalSource } from '../../../../libs/client/src/signals/signal-source';
import { abortCommand } from '../terminal/command-error';
import { AcceptedConfigs, type Verdict } from './accepted-configs';
import type { AgentLog } from './agent-log';
import { type AgentConfig, type AgentValues, findFinishedAfter } from './agent-values';
import { readApiKeyFile, waitForApiKey } from './api-key-file';
import { cacheFilePath, copyIfNewer, ignoreCacheFilesInGit } from './cache-files';
import { sleep, formatSeconds } from './delays';
import { findAwaitedKeys, findDeliveredKeys, findKeysRequiredInFallback } from './required-keys';
import { ServiceFailures } from './service-failures';
import type { AgentSettings, ProjectSettings } from './settings/agent-settings';
import { createSpringAccessCheck, type SpringAccessCheck } from './spring-access';
import { reportsUnreadFiles } from './unread-candidates';
import { createTlsReader, type PemTexts } from './tls-files';
import type { DeliveredConfig, DeliveredConfigs } from './turns/running-values';
import type { TurnValues } from './turns/turn-messages';

/** How long to wait for a node at startup before falling back to the cache. */
const cacheFallbackMs = 5_000;
const [minBackoffMs, maxBackoffMs] = [1_000, 30_000];
/** A higher rank is a less healthy source. */
const sourceRanks: Readonly<Record<Status['source'], number>> = { live: 0, cache: 1, defaults: 2 };

/** The log index of each project's values. */
export type LogPositions = readonly number[];

/** Watches all configured projects. If several have the same key, the first project wins. */
export class WatchedProjects implements AgentValues {
  readonly failures = new ServiceFailures(systemRuntime.clock);
  /** In the order of `settings.projects`. Empty until all projects have connected. */
  #projects: readonly LiveConfigs[] = [];
  readonly #clients = new Map<ProjectSettings, ServiceClient>();
  readonly #warnedDuplicateKeys = new Set<string>();
  /** The project of each candidate that the service was given, by key. A failure rejects only these candidates. */
  readonly #usedCandidates = new Map<string, LiveConfigs>();
  readonly #springChecks = new WeakMap<LiveConfigs, SpringAccessCheck>();
  readonly #accepted: AcceptedConfigs;
  /** The required configs that have never existed for this agent. */
  #missingKeys: readonly string[];
  readonly #readTls: () => PemTexts;
  #wasDisconnected = false;
  #runtime = systemRuntime;
  #overrides: Overrides | undefined;
  /** Set by `reportService`, if the agent starts or reloads a service. */
  #describeService: ((project: number) => ServiceReport | undefined) | undefined;

  constructor(
    private readonly settings: Pick<
      AgentSettings,
      'projects' | 'app' | 'instance' | 'group' | 'cacheDir' | 'tls' | 'once' | 'waitMs'
    > &
      Partial<AgentSettings>,
    private readonly log: AgentLog,
    private readonly onChange: (keys: readonly string[]) => void,
    /** Returns the configs whose new values the service has yet to use. The cluster shows them as pending. */
    private readonly findUnreadKeys: () => readonly string[] = () => [],
    /** Whether the cluster should count this instance as unavailable. */
    private readonly isUnready: () => boolean = () => false,
  ) {
    this.#readTls = createTlsReader(settings.tls, log);
    this.#accepted = new AcceptedConfigs(settings);
    this.#missingKeys = findAwaitedKeys(settings);
  }

  /** Returns the value that the service gets, and records that the service has received or asked for it. */
  get(key: string): AgentConfig | undefined {
    const config = this.peek(key);
    this.failures.markReceived(key, config !== undefined);
    return config;
  }

  /** Like `get`, but does not record the config as received. Both methods count a candidate as used. */
  peek(key: string): AgentConfig | undefined {
    return this.#judge(key).config;
  }

  /** Why the service does not get the current values of these configs, by key. */
  get rejections(): ReadonlyMap<string, string> {
    const rejections = new Map<string, string>();
    for (const key of this.#accepted.checkedKeys) {
      const { rejection } = this.#judge(key);
      if (rejection !== undefined) rejections.set(key, rejection);
    }
    return rejections;
  }

  #judge(key: string): Verdict {
    const verdict = this.#accepted.judge(key, this.#findCurrent(key));
    if (verdict.rejection === undefined) return verdict;
    // The service falls back to the last accepted value. That may be a candidate that was published since: publishing
    // changes no content, so no event has told `#accepted` about it.
    const finished = findFinishedAfter(this, key, verdict.config);
    if (!finished) return verdict;
    this.#accepted.remember(key, finished);
    return this.#accepted.judge(key, this.#findCurrent(key));
  }

  #findCurrent(key: string): AgentConfig | undefined {
    // A config that cannot be served still hides the one with the same key in a later project.
    const live = this.#projects.find((project) => project.has(key) || project.status.unavailable?.includes(key));
    if (!live?.has(key)) return undefined;
    const text = live.text(key);
    const config: AgentConfig = {
      text: this.#overrides?.apply(key, text) ?? text,
      version: live.version(key) ?? null,
      ...(includesSecrets(this.#clientOf(live), key) && { hasSecrets: true }),
    };
    if (!live.isCandidate(key)) return config;
    this.#usedCandidates.set(key, live);
    return { ...config, isCandidate: true, publishedText: live.publishedText(key) };
  }

  /** Returns all configs without counting them as used, and without the overrides, which never change. */
  inspect(): DeliveredConfigs {
    const configs = new Map<string, DeliveredConfig>();
    for (const client of this.settings.projects.flatMap((project) => this.#clients.get(project) ?? []))
      for (const [key, { text, version }] of client.values.configs)
        if (!configs.has(key)) configs.set(key, { text, version, ...findCandidate(client, key) });
    for (const key of this.rejections.keys()) {
      const lastAccepted = this.peek(key);
      if (lastAccepted) configs.set(key, lastAccepted);
      else configs.delete(key);
    }
    return configs;
  }

  /** Only the first project gives turns. */
  get firstClient(): ServiceClient | undefined {
    const [first] = this.settings.projects;
    return first && this.#clients.get(first);
  }

  /** Reads all projects again, and passes any changes to `onChange`. Rejects if a project cannot be confirmed. */
  async reread(): Promise<void> {
    await Promise.all([...this.#clients.values()].map((client) => client.confirmAll()));
  }

  finishedCandidate(key: string): AgentConfig | undefined {
    for (const live of this.#projects) {
      const finished = this.#clientOf(live)?.values.finishedCandidates.get(key);
      if (finished)
        return { text: finished.text, version: finished.version, ...(finished.hasSecrets && { hasSecrets: true }) };
    }
    return undefined;
  }

  #clientOf(live: LiveConfigs): ServiceClient | undefined {
    const project = this.settings.projects[this.#projects.indexOf(live)];
    return project && this.#clients.get(project);
  }

  /**
   * Resolves with the reason if the API keys do not permit a Spring request. If a project has the application's config,
   * only that project is asked, because an API key for a config that another team shares permits no application.
   * Otherwise one project's permission is enough.
   */
  async findSpringRefusal(request: SpringRequest): Promise<string | undefined> {
    const owner = this.#projects.find((live) => request.names.some((name) => live.has(resourceKey(name))));
    const check = async (live: LiveConfigs) => this.#springChecks.get(live)?.(request, live.status.index);
    const refusals = await Promise.all((owner ? [owner] : this.#projects).map(check));
    const isPermitted = refusals.includes(undefined);
    return isPermitted ? undefined : refusals[0];
  }

  /** The keys of the current candidates that the agent has passed on to the service. */
  get candidatesInUse(): readonly string[] {
    return [...this.#usedCandidates].flatMap(([key, live]) => (live.isCandidate(key) ? key : []));
  }

  /** Forgets used candidates whose rollouts have ended, and returns whether there were any. */
  forgetEndedCandidates(): boolean {
    const ended = [...this.#usedCandidates].filter(([key, live]) => !live.isCandidate(key));
    for (const [key] of ended) this.#usedCandidates.delete(key);
    return ended.length > 0;
  }

  /** Rejects candidates that the service was given, which halts their rollouts. */
  rejectCandidates(reason: string, keys: readonly string[] = [...this.#usedCandidates.keys()]): void {
    for (const key of keys) this.#usedCandidates.get(key)?.reject(key, reason);
  }

  reportInvalid(key: string): void {
    this.#projects.find((project) => project.has(key))?.reportInvalid(key);
  }

  keys(): readonly string[] {
    const existingKeys = this.#projects.flatMap((project) => project.keys());
    return [...new Set([...existingKeys, ...this.rejections.keys()])].sort();
  }

  get status(): AgentValues['status'] {
    const statuses = this.#projects.map((project) => project.status);
    const [first] = statuses;
    if (!first) return { source: 'defaults', index: 0, ageMs: Infinity };
    const unavailable = statuses.flatMap((project) => project.unavailable ?? []);
    const combined = statuses.reduce(
      (worst, project) => ({
        source: sourceRanks[project.source] > sourceRanks[worst.source] ? project.source : worst.source,
        index: Math.min(worst.index, project.index),
        ageMs: Math.max(worst.ageMs, project.ageMs),
      }),
      first,
    );
    const missing = this.#missingKeys;
    return { ...combined, ...(unavailable.length > 0 && { unavailable }), ...(missing.length > 0 && { missing }) };
  }

  /** The `--keys` of each project in which none of them exists. */
  get unmatchedKeys(): readonly string[] {
    return this.settings.projects.flatMap(({ keys = [], optionalKeys = [] }, n) =>
      keys.every((key) => this.#isUnknown(key, n)) ? keys.filter((key) => !optionalKeys.includes(key)) : [],
    );
  }

  get positions(): LogPositions {
    return this.#projects.map(({ status }) => status.index);
  }

  /** The log index and the candidates of each project. */
  get receivedValues(): readonly TurnValues[] {
    return this.#projects.map((live) => {
      const client = this.#clientOf(live);
      const keys = new Set(client?.trials.all.flatMap(({ candidates }) => [...candidates.keys()]));
      const visibleKeys = [...keys].filter((key) => this.#projects.find((project) => project.has(key)) === live);
      const candidates = visibleKeys.flatMap((key) => (client && findCandidate(client, key).candidate) ?? []);
      return { index: live.status.index, candidates };
    });
  }

  /** Adds a description of the service to the reports. `describe` gets the position of the report's project. */
  reportService(describe: (project: number) => ServiceReport | undefined): void {
    this.#describeService = describe;
  }

  /** Sends an applied report to each project immediately, if the reports describe a service. */
  sendReports(): void {
    if (this.#describeService) for (const { reports } of this.#clients.values()) reports.sendReport();
  }

  /** Like `sendReports`, within a second. */
  scheduleReports(): void {
    if (this.#describeService) for (const { reports } of this.#clients.values()) reports.scheduleReport();
  }

  /** Reports to the server that the service has applied everything up to these positions. */
  reportApplied(positions: LogPositions): void {
    for (const [n, live] of this.#projects.entries()) live.reportApplied(positions[n] ?? 0);
  }

  /** Reports why the latest changes are not applied. Viewers can read the reason, so it must not quote any output. */
  reportFailure(reason: string): void {
    for (const live of this.#projects) live.reportFailed(reason);
  }

  /**
   * Resolves with true once all projects have loaded, or with false if `signal` is aborted first. Rejects if the
   * settings are invalid.
   */
  async connect(signal: AbortSignal, signalSource?: SignalSource): Promise<boolean> {
    if (signalSource) this.#runtime = { ...systemRuntime, signalSource };
    const { overridesFile, cacheDir } = this.settings;
    if (cacheDir) await ignoreCacheFilesInGit(cacheDir);
    if (overridesFile) this.#overrides = new Overrides(overridesFile, (message) => this.log.warn(message));
    for (const { apiKeyFile } of this.settings.projects)
      await waitForApiKey(apiKeyFile, signal, { once: this.settings.once, log: this.log });
    const results = await Promise.all(this.settings.projects.map((project) => this.#connect(project, signal)));
    const connectedProjects = results.filter((project) => project !== undefined);
    if (connectedProjects.length < results.length) {
      await Promise.all(connectedProjects.map((project) => project.close()));
      return false;
    }
    this.#projects = connectedProjects;
    try {
      this.#overrides?.check((key) => connectedProjects.find((project) => project.has(key))?.text(key));
      this.#requireAcceptedValues();
    } catch (error) {
      await this.close();
      throw error;
    }
    this.#updateMissingKeys();
    this.#warnAboutDuplicateKeys();
    for (const project of connectedProjects)
      project.on(
        (changes) => {
          this.#warnAboutDuplicateKeys();
          this.forgetEndedCandidates();
          this.#updateMissingKeys();
          this.onChange(changes.map(({ key }) => key));
        },
        { passive: true },
      );
    const { source, ageMs } = this.status;
    this.#wasDisconnected = source !== 'live';
    const configCount = this.keys().length;
    // Only the values of a fallback file have no known age.
    const offlineSource = ageMs === Infinity ? 'fallback' : 'cached';
    const suffix = source === 'live' ? '' : `, using ${offlineSource} values`;
    this.log.info(`Watching ${formatCount(configCount, 'config')}${suffix}.`);
    return true;
  }

  /** Logs when the connection is restored after a start from the cache or a long outage. Call it periodically. */
  logReconnection(): void {
    const { source, ageMs, unavailable } = this.status;
    const isDisconnected = source !== 'live' || unavailable !== undefined || ageMs > outageAfterMs;
    if (this.#wasDisconnected && !isDisconnected) this.log.info('Connection restored. Values are up to date.');
    this.#wasDisconnected = isDisconnected;
  }

  async close(): Promise<void> {
    await Promise.all(this.#projects.map((project) => project.close()));
  }

  async #connect(project: ProjectSettings, signal: AbortSignal): Promise<LiveConfigs | undefined> {
    const backoff = new Backoff(minBackoffMs, maxBackoffMs);
    const aborted = new Promise<undefined>((resolve) => signal.addEventListener('abort', () => resolve(undefined)));
    while (!signal.aborted) {
      try {
        return await Promise.race([this.#connectOnce(project), aborted]);
      } catch (error) {
        if (!(error instanceof ConfigError)) throw error;
        if (error.code !== 'no-values') abortCommand('failed', error.message);
        const delayMs = backoff.next();
        const hint =
          this.settings.cacheDir === undefined ? ' To start during future outages, add --cache-dir DIR.' : '';
        this.log.warn(`${error.message} Retrying in ${formatSeconds(delayMs)}.${hint}`);
        await sleep(delayMs, signal);
      }
    }
    return undefined;
  }

  async #connectOnce(project: ProjectSettings): Promise<LiveConfigs> {
    const { service, folder, once, cacheDir } = this.settings;
    const options = this.#optionsFor({ ...project, keys: project.keys ?? findDeliveredKeys(this.settings) });
    // An agent with other options may have cached the whole project.
    if (cacheDir && options.cacheFile)
      await copyIfNewer(cacheFilePath(cacheDir, project.apiKeyFile), options.cacheFile);
    // The Spring access check must use the API key that the SDK last loaded, because the values were read with that
    // key. The file may already hold a key with wider permissions.
    let apiKey = '';
    const loadKey = async (): Promise<string> => {
      apiKey = await readApiKeyFile(project.apiKeyFile);
      return apiKey;
    };
    const springCheck = createSpringAccessCheck(project.urls, () => apiKey, this.#readTls);
    const runtime = { ...this.#runtime, service: this.#serviceFor(project) };
    const live = await connectWithRuntime({ ...options, apiKey: loadKey }, runtime);
    this.#springChecks.set(live, springCheck);
    // With configs missing, a service would start without its variables, a directory would lose a file, and --once
    // would report success.
    const needsAllConfigs = service !== undefined || folder !== undefined || once;
    const keysWithoutValue = live.status.unavailable?.filter((key) => !live.has(key)) ?? [];
    if (!needsAllConfigs || keysWithoutValue.length === 0) return live;
    await live.close();
    throw new ConfigError('no-values', `Cannot start: no cached value for ${keysWithoutValue.join(', ')}.`);
  }

  /** Returns the hooks through which the project's SDK client learns about the service and the agent. */
  #serviceFor(project: ProjectSettings): ExternalService {
    const failureHooks = this.failures.serviceFor(project);
    const takesTurns = this.settings.turns?.maxUnavailable !== undefined && !this.settings.once;
    return {
      ...failureHooks,
      takesTurns: takesTurns && project === this.settings.projects[0],
      isUnready: this.isUnready,
      findUnreadKeys: takesTurns || reportsUnreadFiles(this.settings) ? this.findUnreadKeys : undefined,
      describe: () => this.#describeService?.(this.settings.projects.indexOf(project)),
      readsOnce: this.settings.once,
      requiredKeys: findKeysRequiredInFallback(project, this.settings),
      mayCache: (configs) => this.#accepted.mayCache(project, configs),
      onCacheRead: (configs) => {
        for (const { key, text, version, hasSecrets } of configs)
          if (text !== null) this.#accepted.remember(key, { text, version, ...(hasSecrets && { hasSecrets }) });
      },
      onConnected: (client) => {
        this.#clients.set(project, client);
        failureHooks.onConnected(client);
      },
    };
  }

  #optionsFor({ urls, apiKeyFile, keys, fallbackFile }: ProjectSettings): Omit<ConnectOptions, 'apiKey'> {
    const { app, instance, group, cacheDir, once, service, health, metrics, waitMs: timeoutMs } = this.settings;
    // Stay below a short --once timeout, to leave time to report why no node responded.
    const waitMs = once ? Math.min(cacheFallbackMs, Math.ceil(timeoutMs * 0.9) || 1) : cacheFallbackMs;
    return {
      urls,
      app,
      tls: this.#readTls,
      waitMs,
      reportsApplied: true,
      // Without a child, a health check or metrics, the agent would vouch for a service that may be dead.
      rollouts: !once && !this.#overrides && (service ?? health ?? metrics) !== undefined,
      // The agent's responses and stalls say nothing about the service.
      signals: false,
      // The agent applies the overrides itself, across all projects.
      overrides: null,
      warn: (message) => this.log.warn(message),
      error: (message) => this.log.errorOnce(message),
      // CG_INSTANCE, CG_GROUP and CG_FALLBACK belong to the service's own SDK.
      instance: instance ?? defaultInstanceName(hostname()),
      group: group ?? null,
      fallback: fallbackFile ?? null,
      ...(keys !== undefined && { keys }),
      ...(cacheDir !== undefined && { cacheFile: cacheFilePath(cacheDir, apiKeyFile, keys) }),
    };
  }

  #isUnknown(key: string, projectIndex: number): boolean {
    const live = this.#projects[projectIndex];
    return live?.version(key) === undefined && !live?.status.unavailable?.includes(key);
  }

  /**
   * Fails the start if a rejected config has no earlier value to fall back to. With `--once`, any rejection fails the
   * start, because the agent does not stay to report it.
   */
  #requireAcceptedValues(): void {
    const fatal = [...this.rejections].filter(([key]) => this.settings.once || !this.peek(key));
    if (fatal.length > 0) abortCommand('failed', fatal.map(([, rejection]) => rejection).join('\n'));
  }

  #updateMissingKeys(): void {
    // Reading a config would count its candidate as used.
    const existingKeys = new Set([
      ...this.#projects.flatMap((live) => live.keys()),
      ...(this.status.unavailable ?? []),
    ]);
    const hasArrived = (key: string): boolean =>
      this.#accepted.checkedKeys.has(key) ? this.peek(key) !== undefined : existingKeys.has(key);
    this.#missingKeys = this.#missingKeys.filter((key) => !hasArrived(key));
    const describe = (key: string): string =>
      `Waiting for the config ${key}, which does not exist. Correct --keys, or add --optional-keys ${key} to go on without it.`;
    const absentKeys = this.#missingKeys.filter((key) => !existingKeys.has(key));
    this.log.warnIfNew('missing configs', absentKeys.map(describe));
    this.#warnAboutDeletedKeys(existingKeys);
  }

  #warnAboutDeletedKeys(existingKeys: ReadonlySet<string>): void {
    const deletedKeys = findAwaitedKeys(this.settings)
      .filter((key) => !existingKeys.has(key) && !this.#missingKeys.includes(key))
      // The deletion of a config that supplies variables is logged as a rejection.
      .filter((key) => !this.#accepted.checkedKeys.has(key));
    const describe = (key: string): string =>
      `The required config ${key} was deleted. Restore it, or add --optional-keys ${key} if the service can run without it.`;
    this.log.warnIfNew('deleted configs', deletedKeys.map(describe));
  }

  #warnAboutDuplicateKeys(): void {
    if (this.#projects.length < 2) return;
    const seen = new Set<string>();
    for (const key of this.#projects.flatMap((project) => project.keys())) {
      if (seen.has(key) && !this.#warnedDuplicateKeys.has(key)) {
        this.#warnedDuplicateKeys.add(key);
        this.log.warn(`${key} exists in several projects. Using the one from the first project.`);
      }
      seen.add(key);
    }
  }
}

/** Whether the config's published value or its candidate includes secrets. */
function includesSecrets(client: ServiceClient | undefined, key: string): boolean {
  if (!client) return false;
  const { values, trials } = client;
  const isInCandidate = values.isCandidate(key) && trials.all.some(({ offer }) => offer.secretKeys?.includes(key));
  return isInCandidate || values.find(key)?.hasSecrets === true;
}

/** Returns the text and identity of the config's current candidate, or no fields if it has none. */
function findCandidate({ values, trials }: ServiceClient, key: string): Partial<DeliveredConfig> {
  const trial = trials.all.findLast(({ candidates }) => candidates.has(key));
  const text = trial?.candidates.get(key)?.value.text;
  if (!trial || text === undefined || !values.isCandidate(key)) return {};
  return { text, candidate: { key, rollout: trial.offer.id, attempt: trial.offer.attempt } };
}
