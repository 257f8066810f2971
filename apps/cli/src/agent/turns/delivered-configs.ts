import { parseStored } from '@config-guardian/values';
import { toConfigVariables } from '../../processes/config-variables';
import type { AgentSettings } from '../settings/agent-settings';
import type { DeliveredConfig, DeliveredConfigs } from './running-values';

/**
 * Reduces the configs to the parts that a restart or reload delivers to the agent's service: the configs in its files
 * and, with `--restart`, its environment variables. A change to any other part needs no restart.
 *
 * `reloadsAfterEveryChange` is set if `--signal` or `--reload` is meant for a service that reads from the agent's
 * ports.
 */
export function selectDelivered(
  configs: DeliveredConfigs,
  settings: AgentSettings,
  reloadsAfterEveryChange: boolean,
): DeliveredConfigs {
  const { files, folder, port, consul, restart } = settings;
  // The agent can serve the configs on two ports: its own HTTP API, and one that imitates Consul KV.
  const servesPort = port !== undefined || consul !== undefined;
  // The agent cannot tell which configs a service has read from these ports, so it reloads or restarts it for any.
  const mayReadAnyConfig = reloadsAfterEveryChange || (restart && servesPort);
  // A folder without a list of files gets one file for each config.
  const writesEveryConfig = folder !== undefined && !folder.files;
  if (mayReadAnyConfig || writesEveryConfig) return configs;

  const writtenKeys = new Set([...files, ...(folder?.files ?? [])].map(({ key }) => key));
  const delivered = new Map<string, DeliveredConfig>();
  for (const [key, config] of configs)
    if (writtenKeys.has(key)) delivered.set(key, config);
    else if (restart) {
      // The service sees only the variables, so they stand in for the config's JSON text when values are compared.
      const text = describeVariables(key, config.text, settings);
      if (text !== undefined) delivered.set(key, { ...config, text });
    }
  return delivered;
}

/** Returns a string that changes whenever the config's environment variables do, or undefined if it has none. */
function describeVariables(key: string, text: string, { envPolicy, keepEnv }: AgentSettings): string | undefined {
  const configs = [{ key, content: parseStored(text) }];
  // With `keepEnv`, the agent's own variables win.
  const { variables, fieldsWithNul } = toConfigVariables(configs, envPolicy.allowedNames, keepEnv ? process.env : {});
  // A field with a NUL character cannot be a variable. It counts as a change, so that the restart reports the error.
  const lines = [...Object.entries(variables).map(([name, value]) => `${name}=${value}`), ...fieldsWithNul];
  return lines.length > 0 ? lines.sort().join('\0') : undefined;
}
