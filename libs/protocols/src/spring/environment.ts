import { type JsonObject, parseStored, scalarToString } from '@config-guardian/values';
import type { ConfigSet } from '../config-set';
import { profileDocumentKey, resourceKey } from './config-keys';
import { flattenProperties, mergeProperties, type SpringProperties } from './flatten';
import { activeProfiles } from './profiles';
import { SizeBudget } from './size-budget';

/**
 * With `false`, a request for `default` activates no further profiles, as in Config Server 4.3.1 and later. That changes
 * the values of services, so configs without it keep the earlier behavior.
 */
export const expandDefaultProperty = 'config-guardian.expand-default-profile';

export interface SpringQuery {
  readonly names: readonly string[];
  readonly profiles: readonly string[];
  readonly label?: string | null;
}

export interface SpringPropertySource {
  /** The config's key and nothing else, because Spring Boot treats a name that contains `-PROFILE` as profile-specific. */
  readonly name: string;
  readonly source: JsonObject;
}

/** The response to `GET /{names}/{profiles}[/{label}]`. Serialize it with `jsonText`, which keeps numbers exact. */
export interface SpringEnvironment {
  readonly name: string;
  /** A single comma-separated entry, as Spring Cloud Config Server returns it. */
  readonly profiles: readonly string[];
  readonly label: string | null;
  readonly version: string | null;
  readonly state: string;
  /** The first source that has a property wins. */
  readonly propertySources: readonly SpringPropertySource[];
}

export function springEnvironment(configs: Pick<ConfigSet, 'get'>, query: SpringQuery): SpringEnvironment {
  return {
    name: query.names.join(),
    profiles: [query.profiles.join()],
    label: query.label ?? null,
    version: null,
    state: '',
    propertySources: [...findSources(configs, query)].map(([name, properties]) => ({
      name,
      source: Object.fromEntries(properties),
    })),
  };
}

/** Returns each property's value from the first source that has it. Works on the response of either server. */
export const effectiveProperties = ({
  propertySources,
}: Pick<SpringEnvironment, 'propertySources'>): SpringProperties =>
  mergeProperties(propertySources.map(({ source }) => Object.entries(source)));

/**
 * Returns the properties by config key, with the highest precedence first. A later profile beats an earlier one, and
 * within a profile a later name beats an earlier one and `application`. A profile document ranks directly above its file.
 */
function findSources(configs: Pick<ConfigSet, 'get'>, query: SpringQuery): ReadonlyMap<string, SpringProperties> {
  const budget = new SizeBudget();
  const load = (keys: readonly string[], loaded?: ReadonlyMap<string, SpringProperties>) => {
    const sources = new Map<string, SpringProperties>();
    for (const key of [...new Set(keys)].toReversed()) {
      const properties = loaded?.get(key) ?? loadProperties(configs.get(key)?.text, budget);
      if (properties) sources.set(key, properties);
    }
    return sources;
  };
  const names = ['application', ...query.names.map(resourceKey)];
  const baseSources = load(names);
  const baseFiles = [...baseSources.values()];
  const setting = baseFiles.find((file) => file.has(expandDefaultProperty))?.get(expandDefaultProperty);
  const expands = query.profiles[0] !== 'default' || scalarToString(setting ?? true) !== 'false';
  const profiles = activeProfiles(query.profiles, expands ? baseFiles : []);
  const files = [...names, ...profiles.flatMap((profile) => names.map((name) => `${name}-${profile}`))];
  const keys = files.flatMap((file) => [file, ...profiles.map((profile) => profileDocumentKey(file, profile))]);
  const sources = load(keys, baseSources);
  // Spring Boot requests `default` before it knows its profiles, and keeps every source that states no condition.
  for (const profile of query.profiles.join() === 'default' ? profiles : []) {
    const condition = profile === 'default' ? profile : `default,${profile}`;
    for (const key of files.map((file) => profileDocumentKey(file, profile))) {
      const properties = sources.get(key);
      if (properties) sources.set(key, new Map([['spring.config.activate.on-profile', condition], ...properties]));
    }
  }
  return sources;
}

/** Null content is an empty YAML file, which Spring skips. */
function loadProperties(text: string | undefined, budget: SizeBudget): SpringProperties | undefined {
  if (text === undefined || text === 'null') return undefined;
  budget.spend(text.length);
  return flattenProperties(parseStored(text), budget);
}
