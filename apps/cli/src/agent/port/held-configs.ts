import type { AgentValues } from '../agent-values';
import { RefusedRequest } from './refused-request';

/** A config as the agent has it. */
export interface HeldConfig {
  readonly key: string;
  /** JSON with every digit. */
  readonly text: string;
  /** Null for a default. */
  readonly version: number | null;
}

/** Whether the nodes, or the cache of the last run, have told the configs. */
export const hasValues = ({ status }: AgentValues): boolean => status.source !== 'defaults';

/** All configs at this moment, by key. */
export function allConfigs(values: AgentValues): readonly HeldConfig[] {
  refuseEarly(values);
  for (const key of values.status.unavailable ?? []) requireConfig(values, key);
  return [...values.keys()].sort().flatMap((key) => findConfig(values, key) ?? []);
}

export function requireConfig(values: AgentValues, key: string): HeldConfig {
  refuseEarly(values);
  const found = findConfig(values, key);
  if (found) return found;
  if (values.status.unavailable?.includes(key))
    throw new RefusedRequest(503, 'secrets-key-missing', `No node can decrypt the secrets of ${key}.`);
  throw new RefusedRequest(404, 'config-not-found', `There is no config ${JSON.stringify(key)}.`);
}

function findConfig(values: AgentValues, key: string): HeldConfig | undefined {
  const held = values.get(key);
  return held && { key, text: held.text, version: held.version };
}

/** No config is missing before somebody has told what there is. */
function refuseEarly(values: AgentValues): void {
  if (!hasValues(values)) throw new RefusedRequest(503, 'not-ready', 'No node has told the agent the configs yet.');
}
