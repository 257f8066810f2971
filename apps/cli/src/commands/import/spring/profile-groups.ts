import { activeProfiles, flattenProperties } from '@config-guardian/protocols';
import type { ImportedConfig } from '../import-result';

export interface ProfileGroups {
  /** Returns the profiles that a list activates, with includes and the members of groups, in their order. */
  expand(profiles: readonly string[]): readonly string[];
  /** Returns the groups that activate a profile. */
  groupsOf(profile: string): readonly string[];
}

export function readProfileGroups(configs: readonly ImportedConfig[], application: string): ProfileGroups {
  const files = [application, 'application']
    .flatMap((name) => configs.filter(({ key }) => key === name))
    .map(({ content }) => flattenProperties(content));
  const merged = new Map(files.toReversed().flatMap((properties) => [...properties]));
  const groups = new Set(
    [...merged.keys()].flatMap((name) => /^spring\.profiles\.group\.([^[]+)/.exec(name)?.[1] ?? []),
  );
  const expand = (profiles: readonly string[]): readonly string[] => activeProfiles(profiles, files, merged);
  return {
    expand,
    groupsOf: (profile) =>
      expand([]).includes(profile)
        ? []
        : [...groups].filter((group) => group !== profile && expand([group]).includes(profile)),
  };
}
