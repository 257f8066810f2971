import type { AgentConfig, AgentValues } from '../agent-values';
import { RequestError } from './request-error';

export interface ServedConfig extends AgentConfig {
  readonly key: string;
}

/** Whether the configs have been loaded, from a node or from the cache. */
export const hasValues = ({ status }: AgentValues): boolean => status.source !== 'defaults';

/** Returns a snapshot of all configs, sorted by key. */
export function allConfigs(values: AgentValues): readonly ServedConfig[] {
  requireLoaded(values);
  for (const key of values.status.unavailable ?? []) requireConfig(values, key);
  return [...values.keys()].sort().flatMap((key) => findConfig(values, key) ?? []);
}

export function requireConfig(values: AgentValues, key: string): ServedConfig {
  const config = findAvailableConfig(values, key);
  if (config) return config;
  throw new RequestError(404, 'config-not-found', `Config ${JSON.stringify(key)} was not found or not permitted.`);
}

/** Returns undefined only if the config is known not to exist. */
export function findAvailableConfig(values: AgentValues, key: string): ServedConfig | undefined {
  requireLoaded(values);
  const config = findConfig(values, key);
  if (!config && values.status.unavailable?.includes(key))
    throw new RequestError(503, 'secrets-key-missing', `No node can decrypt the secrets of ${key}.`);
  return config;
}

function findConfig(values: AgentValues, key: string): ServedConfig | undefined {
  const config = values.get(key);
  return config && { key, ...config };
}

/** Until the configs are loaded, respond with 503 rather than claiming that a config does not exist. */
export function requireLoaded(values: AgentValues): void {
  if (!hasValues(values)) throw new RequestError(503, 'not-ready', 'The agent has not loaded its configs yet.');
}
