// Models how a Spring Boot service with `spring.config.import=configserver:` combines a server's responses.
import type { JsonValue } from '@config-guardian/values';
import { activeProfiles, expandDefaultProperty, type SpringPropertySource } from '@config-guardian/protocols';
import { activationOfSource, isActivationProperty } from './activation';
import { isIncludeProperty } from './profile-groups';
import { overlay } from './properties';

/** The highest source comes first. */
export type Sources = readonly SpringPropertySource[];

/** A number is the status of an error response. */
export type RequestSources = (profiles: readonly string[]) => Promise<Sources | number>;

interface BootEnvironment {
  readonly profiles: readonly string[];
  readonly sources: Sources;
  /** For comparison, the response that other clients use. */
  readonly singleResponse: Sources;
}

/**
 * Boot requests `default` to find its profiles, then requests those, and keeps both responses. The sources that only the
 * second one has rank higher, and those with `-PROFILE` in their name highest.
 */
export async function loadAsBoot(
  request: RequestSources,
  requested: readonly string[],
): Promise<BootEnvironment | number> {
  const first = await request(['default']);
  if (typeof first === 'number') return first;
  const profiles = activeProfiles(
    requested,
    first.map(({ source }) => new Map(Object.entries(source))),
  );
  const [second, singleResponse] = [await request(profiles), await request(requested)];
  if (typeof second === 'number') return second;
  if (typeof singleResponse === 'number') return singleResponse;
  // Boot rejects an include in its second response, so such a service sends one request (`spring.cloud.config.profile`).
  // Servers disagree about adding the included profiles to `default`, so that request has to name them.
  if (first.some(({ source }) => Object.keys(source).some(isIncludeProperty)))
    return { profiles, sources: requested[0] === 'default' ? second : singleResponse, singleResponse };
  const isActive = ({ name, source }: SpringPropertySource): boolean => {
    const activation = activationOfSource(source);
    // The server has evaluated an expression for the second response.
    if (activation.unsupported !== undefined) return second.some((each) => each.name === name);
    return activation.profiles.length === 0 || activation.profiles.some((profile) => profiles.includes(profile));
  };
  const added = second.filter(({ name }) => !first.some((each) => each.name === name));
  const named = added.filter(({ name }) => profiles.some((profile) => namesProfile(name, profile)));
  return { profiles, sources: [...new Set([...named, ...added, ...first])].filter(isActive), singleResponse };
}

const namesProfile = (name: string, profile: string): boolean =>
  profile !== 'default' && name.split(`-${profile}`).some((rest, index) => index > 0 && !/^\w/.test(rest));

/** A list replaces the lists of lower sources. The properties that only select sources are left out. */
export function bindValues(sources: Sources): ReadonlyMap<string, JsonValue> {
  const values = new Map<string, JsonValue>();
  for (const { source } of sources.toReversed())
    overlay(values, new Map(Object.entries(source).filter(([name]) => !selectsSources(name))));
  return values;
}

export const selectsSources = (name: string): boolean =>
  isActivationProperty(name) || isIncludeProperty(name) || name === expandDefaultProperty;
