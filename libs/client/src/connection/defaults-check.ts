import type { ApiKey } from '../options/api-key';
import type { Clock } from '../common/clock';
import type { LiveValues } from '../values/live-values';
import { idleTimeoutMs, isNotPermitted, type NodeRequests, NodeResponseError } from '../http/node-requests';
import type { Nodes } from '../http/nodes';
import type { Settings } from '../options/options';
import { sleep } from '../common/sleep';

/** This many of the longest config keys fit into a URL that proxies accept. */
const maxKeysPerRequest = 25;
const retryDelayMs = 30_000;

interface DefaultsCheckDependencies {
  readonly settings: Pick<Settings, 'keys' | 'defaults' | 'warn'>;
  readonly values: LiveValues;
  readonly requests: NodeRequests;
  readonly nodes: Nodes;
  readonly apiKey: ApiKey;
  readonly clock: Clock;
}

const isTemporary = (error: unknown): boolean =>
  !(error instanceof NodeResponseError) || error.code === undefined || error.status === 429 || error.status >= 500;

/**
 * Warns if the service has a default for a config that its API key is not permitted to read. A read of the whole
 * project silently omits such a config, so the service would use the default forever. To tell a forbidden config from
 * one that does not exist, this requests the missing configs by name, which a node rejects if one of them is forbidden.
 */
export class DefaultsCheck {
  #checkedApiKey: string | undefined;

  constructor(private readonly deps: DefaultsCheckDependencies) {}

  /** Checks each API key once. Call it only after a node has accepted the key. */
  async run(signal: AbortSignal): Promise<void> {
    const { settings, values, apiKey } = this.deps;
    // With the `keys` option, every read already requests its configs by name.
    if (settings.keys !== null) return;
    if (this.#checkedApiKey === apiKey.loaded) return;
    this.#checkedApiKey = apiKey.loaded;

    // The loaded values may come from an earlier API key. `project()` returns a fingerprint of the project and of the
    // configs that an API key permits, and the values keep the one that they were read with.
    const accessFingerprint = await apiKey.project();
    const hasSamePermissions = values.project === accessFingerprint;
    const isKnownReadable = (key: string): boolean => hasSamePermissions && values.configs.has(key);
    const missing = [...settings.defaults.keys()].filter((key) => !isKnownReadable(key));
    for (let start = 0; start < missing.length; start += maxKeysPerRequest)
      await this.#warnIfForbidden(missing.slice(start, start + maxKeysPerRequest), signal);
  }

  async #warnIfForbidden(keys: readonly string[], signal: AbortSignal): Promise<void> {
    const { settings, requests, nodes, apiKey, clock } = this.deps;
    const request = { path: `/v1/read?keys=${keys.join()}`, timeoutMs: idleTimeoutMs, signal };
    while (!signal.aborted) {
      try {
        await requests.request(nodes.current, apiKey.loaded, request);
        return;
      } catch (error) {
        if (isNotPermitted(error))
          settings.warn(`Some configs will keep their defaults, whatever is published: ${(error as Error).message}`);
        if (!isTemporary(error)) return;
      }
      await sleep(clock, retryDelayMs, signal);
    }
  }
}
