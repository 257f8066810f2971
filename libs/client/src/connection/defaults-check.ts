import type { ApiKey } from '../options/api-key';
import type { Clock } from '../common/clock';
import type { LiveValues } from '../values/live-values';
import { idleTimeoutMs, isNotPermitted, NodeResponseError } from '../http/node-requests';
import type { NodeRequests } from '../http/node-requests';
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
  !(error instanceof NodeResponseError) || error.status === 429 || error.status >= 500;

/**
 * Warns if a default hides a config that the API key cannot read. A read of the whole project omits such a config as
 * if it did not exist, but a node rejects a read that names it.
 */
export class DefaultsCheck {
  #checkedApiKey: string | undefined;

  constructor(private readonly deps: DefaultsCheckDependencies) {}

  /** Checks each API key once. Call it only after a node has accepted the key. */
  async run(signal: AbortSignal): Promise<void> {
    const { settings, values, apiKey } = this.deps;
    // With `keys`, every read names its configs.
    if (settings.keys !== null || this.#checkedApiKey === apiKey.loaded) return;
    this.#checkedApiKey = apiKey.loaded;
    // Values that were read with other patterns prove nothing about this key.
    const isSameScope = values.project === (await apiKey.project());
    const missing = [...settings.defaults.keys()].filter((key) => !isSameScope || !values.configs.has(key));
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
