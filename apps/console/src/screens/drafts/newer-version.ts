import type { JsonText } from '../../json/json-text';

interface ConfigVersion {
  readonly version: number;
  readonly content: JsonText;
}

/**
 * The version published since a draft's base, if any. A version created only by rotating a secret has the same content,
 * so it does not count.
 */
export function findNewerVersion(
  baseVersion: number,
  base: Pick<ConfigVersion, 'content'> | undefined,
  current: ConfigVersion | undefined,
): number | undefined {
  if (!current || current.version <= baseVersion) return undefined;
  return current.content.text === base?.content.text ? undefined : current.version;
}
