// Derives from the agent's settings which configs it waits for, requires in a fallback file, and watches.
import { isKey } from '../api/config-path';
import type { AgentSettings, ProjectSettings } from './settings/agent-settings';

/** A watch takes at most 200 keys, and they must fit in a URL. */
const [maxKeys, maxKeysLength] = [200, 4_000];

/**
 * Returns the configs of `--keys` that must exist before the service starts. The config of a `--write` file is left
 * out, because the agent already waits for that file. With `--restart` it stays in, because it also supplies variables.
 */
export function findAwaitedKeys({
  projects = [],
  files = [],
  folder,
  restart,
  once,
}: Partial<AgentSettings>): readonly string[] {
  const optionalKeys = projects.flatMap((project) => project.optionalKeys ?? []);
  const writtenKeys = restart ? [] : [...files, ...(folder?.files ?? [])].map(({ key }) => key);
  const keys = once ? [] : [...new Set(projects.flatMap((project) => project.keys ?? []))];
  return keys.filter((key) => !optionalKeys.includes(key) && !writtenKeys.includes(key));
}

/** Returns the configs that this project must supply. The SDK ignores a fallback file that lacks one of them. */
export function findKeysRequiredInFallback(
  { keys, optionalKeys = [] }: ProjectSettings,
  { projects = [], files = [], folder }: Partial<AgentSettings>,
): readonly string[] {
  if (keys) return keys.filter((key) => !optionalKeys.includes(key));
  // If several projects have no keys, a file's config may be in any of them.
  if (projects.filter((project) => !project.keys).length > 1) return [];
  const namedKeys = projects.flatMap((project) => project.keys ?? []);
  const writtenKeys = new Set([...files, ...(folder?.files ?? [])].map(({ key }) => key));
  return [...writtenKeys].filter((key) => !namedKeys.includes(key));
}

/**
 * Returns the configs that can reach the service, or undefined for all. Watching any other config would report it as
 * applied.
 */
export function findDeliveredKeys({
  files = [],
  folder,
  port,
  consul,
  restart,
}: Partial<AgentSettings>): readonly string[] | undefined {
  const deliversAnyConfig = port || restart || (folder && !folder.files) || (consul && !consul.map);
  if (deliversAnyConfig) return undefined;
  const written = [...files, ...(folder?.files ?? [])].map(({ key }) => key);
  const mapped = consul?.map?.map(({ config }) => config).filter(isKey) ?? [];
  const keys = [...new Set([...written, ...mapped])].sort();
  const fitsInWatch = keys.length <= maxKeys && keys.join().length <= maxKeysLength;
  return keys.length > 0 && fitsInWatch ? keys : undefined;
}
