import { isJsonObject, parseStored } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import type { ConfigSet } from '../config-set';
import { profileDocumentKey } from './config-keys';
import { flattenProperties } from './flatten';
import type { SpringProperties } from './flatten';

export interface SpringQuery {
  readonly names: readonly string[];
  readonly profiles: readonly string[];
  readonly label?: string | null;
}

export interface SpringPropertySource {
  readonly name: string;
  readonly source: JsonObject;
}

/** The response to `GET /{names}/{profiles}[/{label}]`. Serialize it with `jsonText`, which keeps numbers exact. */
export interface SpringEnvironment {
  readonly name: string;
  readonly profiles: readonly string[];
  readonly label: string | null;
  readonly version: string | null;
  readonly state: null;
  /** The first source that has a property wins. */
  readonly propertySources: readonly SpringPropertySource[];
}

export function springEnvironment(
  configs: Pick<ConfigSet, 'get'>,
  { names, profiles, label = null }: SpringQuery,
  version: string | null = null,
): SpringEnvironment {
  const files = [...new Set(['application', ...names])];
  const keys = [...files, ...profiles.flatMap((profile) => files.map((file) => `${file}-${profile}`))].flatMap(
    (file) => [file, ...profiles.map((profile) => profileDocumentKey(file, profile))],
  );
  const propertySources = [...new Set(keys)].toReversed().flatMap((name) => {
    const content = parseStored(configs.get(name)?.text ?? 'null');
    return isJsonObject(content) ? [{ name, source: Object.fromEntries(flattenProperties(content)) }] : [];
  });
  return { name: names.join(','), profiles, label, version, state: null, propertySources };
}

/** Returns each property's value from the first source that has it. Works on the response of either server. */
export function effectiveProperties({ propertySources }: Pick<SpringEnvironment, 'propertySources'>): SpringProperties {
  const properties = new Map<string, JsonValue>();
  for (const { source } of propertySources.toReversed())
    for (const [name, value] of Object.entries(source)) properties.set(name, value);
  return properties;
}
