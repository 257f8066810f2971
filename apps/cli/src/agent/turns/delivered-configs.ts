import { parseStored } from '@config-guardian/values';
import { toConfigVariables } from '../../processes/config-variables';
import type { AgentSettings } from '../settings/agent-settings';
import type { DeliveredConfig, DeliveredConfigs } from './running-values';

/** Reduces the configs to the parts that reach the service through a restart or reload. */
export function selectDelivered(
  configs: DeliveredConfigs,
  settings: AgentSettings,
  reloadsAfterEveryChange: boolean,
): DeliveredConfigs {
  const { files, folder, port, consul, restart } = settings;
  const mayReadAnyConfig = reloadsAfterEveryChange || (restart && (port ?? consul) !== undefined);
  if (mayReadAnyConfig || (folder && !folder.files)) return configs;

  const writtenKeys = new Set([...files, ...(folder?.files ?? [])].map(({ key }) => key));
  const delivered = new Map<string, DeliveredConfig>();
  for (const [key, config] of configs)
    if (writtenKeys.has(key)) delivered.set(key, config);
    else if (restart) {
      const text = describeVariables(key, config.text, settings);
      if (text !== undefined) delivered.set(key, { ...config, text });
    }
  return delivered;
}

/** Returns undefined for a config without variables. */
function describeVariables(key: string, text: string, { safeEnv, keepEnv }: AgentSettings): string | undefined {
  const configs = [{ key, content: parseStored(text) }];
  const { variables, fieldsWithNul } = toConfigVariables(configs, safeEnv, keepEnv ? process.env : {});
  const lines = [...Object.entries(variables).map(([name, value]) => `${name}=${value}`), ...fieldsWithNul];
  return lines.length > 0 ? lines.sort().join('\0') : undefined;
}
