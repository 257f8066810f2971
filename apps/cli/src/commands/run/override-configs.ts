import { type JsonValue, jsonText, parseStored, setOwnField, tokensOf, valueAt } from '@config-guardian/values';
import type { Overrides } from '../../../../../libs/client/src/options/overrides';
import type { SecretReference } from '../shared/secrets';
import type { StoredConfig } from '../shared/stored-config';

interface ConfigsWithSecrets {
  readonly configs: readonly StoredConfig[];
  readonly secrets: readonly SecretReference[];
}

const pathOf = ({ key, pointer }: SecretReference): readonly string[] => [key, ...(tokensOf(pointer) ?? [])];

/** Returns the patched configs, and the secret references that remain in them. */
export function overrideConfigs({ configs, secrets }: ConfigsWithSecrets, overrides: Overrides): ConfigsWithSecrets {
  const contents = Object.fromEntries(configs.map(({ key, content }) => [key, parseStored(jsonText(content))]));
  const isOverridden = (secret: SecretReference): boolean => overrides.affects(secret.key, pathOf(secret).slice(1));
  // A reference stands for a string, so a patch must not merge with it.
  for (const path of secrets.filter(isOverridden).map(pathOf))
    setOwnField(valueAt(contents, path.slice(0, -1)) as Record<string, JsonValue>, path.at(-1) ?? '', '');
  const texts = new Map(Object.entries(contents).map(([key, content]) => [key, jsonText(content)]));
  overrides.check((key) => texts.get(key));
  for (const [key, text] of texts) contents[key] = parseStored(overrides.apply(key, text));
  return {
    configs: configs.map((config) => ({ ...config, content: contents[config.key] ?? null })),
    secrets: secrets.filter((secret) => !isOverridden(secret) && valueAt(contents, pathOf(secret)) !== undefined),
  };
}
