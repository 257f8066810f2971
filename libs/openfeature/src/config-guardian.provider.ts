import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import {
  ConfigError,
  connect,
  type ConnectOptions,
  type LiveConfigs,
  type ConfigChange,
} from '@config-guardian/client';
import {
  OpenFeatureEventEmitter,
  ProviderEvents,
  ProviderFatalError,
  ProviderNotReadyError,
  type EvaluationContext,
  type JsonValue,
  type Provider,
  type ProviderMetadata,
  type ResolutionDetails,
} from '@openfeature/server-sdk';
import { type FlagType, evaluate, isStale } from './evaluation';
import { isContainer, escapeToken, valueAt } from './flag-path';

/** Lists every flag whose value has changed: the config itself and each differing path, in both naming forms. */
function findChangedFlags({ key, before, after }: ConfigChange): readonly string[] {
  const changed = [{ pointer: '', before, after }];
  // The loop also visits the entries that it adds.
  for (const entry of changed) {
    const fields = new Set([entry.before, entry.after].filter(isContainer).flatMap(Object.keys));
    for (const field of fields) {
      const [oldValue, newValue] = [valueAt(entry.before, [field]), valueAt(entry.after, [field])];
      const pointer = `${entry.pointer}/${escapeToken(field)}`;
      if (!isDeepStrictEqual(oldValue, newValue)) changed.push({ pointer, before: oldValue, after: newValue });
    }
  }
  return changed.flatMap(({ pointer }) => (pointer === '' ? key : [`${key}#${pointer}`, key + pointer]));
}

const staleCheckIntervalMs = 1_000;
/** The delay between connection attempts, each of which takes up to `waitMs`. */
const retryDelayMs = 1_000;

/**
 * Exposes configs, and paths inside them, as feature flags. A `$flag` object is evaluated for the context's
 * `targetingKey`. All other values are the same for every user.
 */
export class ConfigGuardianProvider implements Provider {
  readonly metadata: ProviderMetadata = { name: 'config-guardian' };
  readonly runsOn = 'server';
  readonly events: OpenFeatureEventEmitter = new OpenFeatureEventEmitter();
  readonly #source: ConnectOptions | LiveConfigs;
  readonly #resolvedTypes = new Map<string, FlagType>();
  #configs: LiveConfigs | undefined;
  #shutdown = new AbortController();

  /** Accepts the options of `connect`, or already connected configs, which stay open when the provider is closed. */
  constructor(source: ConnectOptions | LiveConfigs = {}) {
    this.#source = source;
  }

  /**
   * Rejects if no values are available from a node, the cache or the defaults. The provider then keeps retrying and
   * becomes ready once a node responds. Only invalid options are fatal.
   */
  async initialize(): Promise<void> {
    const { signal } = (this.#shutdown = new AbortController());
    if (isConnected(this.#source)) return this.#watch(this.#source, signal);
    try {
      await Promise.race([this.#connect(this.#source, signal), untilClosed(signal)]);
    } catch (error) {
      if (error instanceof ConfigError && error.code === 'invalid-option')
        throw new ProviderFatalError(error.message, { cause: error });
      void this.#retryConnect(this.#source, signal);
      throw error;
    }
  }

  async onClose(): Promise<void> {
    this.#shutdown.abort();
    const configs = this.#configs;
    this.#configs = undefined;
    if (configs !== this.#source) await configs?.close();
  }

  /** Rejects the candidate of a config, which halts its rollout. Returns false if the config has none. */
  reject(key: string, reason: string): boolean {
    return this.#configs?.reject(key, reason) ?? false;
  }

  async resolveBooleanEvaluation(
    flag: string,
    _defaultValue?: boolean,
    context?: EvaluationContext,
  ): Promise<ResolutionDetails<boolean>> {
    return this.#resolve(flag, 'boolean', context?.targetingKey);
  }

  async resolveStringEvaluation(flag: string): Promise<ResolutionDetails<string>> {
    return this.#resolve(flag, 'string');
  }

  async resolveNumberEvaluation(flag: string): Promise<ResolutionDetails<number>> {
    return this.#resolve(flag, 'number');
  }

  async resolveObjectEvaluation<Value extends JsonValue>(flag: string): Promise<ResolutionDetails<Value>> {
    return this.#resolve(flag, 'object');
  }

  #resolve<Value>(flag: string, type: FlagType, targetingKey?: string): ResolutionDetails<Value> {
    if (!this.#configs)
      throw new ProviderNotReadyError('The configs have not been loaded yet, or the provider is closed.');
    return evaluate(this.#configs, flag, type, this.#resolvedTypes, targetingKey);
  }

  async #connect(options: ConnectOptions, signal: AbortSignal): Promise<void> {
    const configs = await connect(options);
    if (signal.aborted) await configs.close();
    else this.#watch(configs, signal);
  }

  async #retryConnect(options: ConnectOptions, signal: AbortSignal): Promise<void> {
    while (!this.#configs && !signal.aborted) {
      // Errors are expected: the delay may be aborted, and the nodes may still be unreachable.
      await pause(retryDelayMs, undefined, { signal, ref: false }).catch(() => undefined);
      if (!signal.aborted) await this.#connect(options, signal).catch(() => undefined);
    }
    if (!signal.aborted) this.events.emit(ProviderEvents.Ready);
  }

  /** Emits OpenFeature events when values change, become stale or are up to date again. */
  #watch(configs: LiveConfigs, signal: AbortSignal): void {
    this.#configs = configs;
    const stopListening = configs.on(
      (changes) =>
        this.events.emit(ProviderEvents.ConfigurationChanged, { flagsChanged: changes.flatMap(findChangedFlags) }),
      // Only an evaluation counts as using a config.
      { passive: true },
    );
    let wasStale = false;
    const staleCheck = setInterval(() => {
      const isNowStale = isStale(configs);
      if (isNowStale !== wasStale) this.events.emit(isNowStale ? ProviderEvents.Stale : ProviderEvents.Ready);
      wasStale = isNowStale;
    }, staleCheckIntervalMs);
    // In an emulated browser, such as Jest's jsdom, a timer is a number.
    staleCheck.unref?.();
    signal.addEventListener('abort', () => {
      clearInterval(staleCheck);
      stopListening();
    });
  }
}

/** Rejects if the provider is closed during initialization. */
const untilClosed = (signal: AbortSignal): Promise<never> =>
  new Promise((_resolve, reject) => {
    const onAbort = (): void => reject(new ProviderNotReadyError('The provider was closed during initialization.'));
    signal.addEventListener('abort', onAbort);
  });

const isConnected = (source: ConnectOptions | LiveConfigs): source is LiveConfigs => 'get' in source;
