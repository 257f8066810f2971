import type { SpringImport } from './convert-repository';
import type { SpringDocument } from './documents';
import { readProfileGroups } from './profile-groups';
import { overriddenBy } from './properties';

export interface SpringRequest {
  readonly application: string;
  readonly profiles: readonly string[];
}

/**
 * Lists every application with every profile, and with the combinations whose result depends on more than their parts.
 * It leaves out the orders of profiles that the report warns about, unless they are among `extraProfiles`.
 */
export function listRequests(
  { configs, documents, owners, conflicts }: SpringImport,
  extraProfiles: readonly (readonly string[])[],
): readonly SpringRequest[] {
  const fileProfilesOf = ({ fileKey }: SpringDocument): readonly string[] =>
    [owners.get(fileKey)?.profile].filter((profile) => profile !== undefined);
  const profiles = documents.flatMap((document) => [...fileProfilesOf(document), ...document.activation.namedProfiles]);
  const applications = new Set(['application', ...[...owners.values()].map(({ application }) => application)]);
  return [...applications].flatMap((application) => {
    const isLoaded = ({ fileKey }: { readonly fileKey: string }): boolean =>
      ['application', application].includes(owners.get(fileKey)?.application ?? '');
    const conditions = documents.filter(isLoaded).flatMap((document) => {
      const { profiles: alternatives, namedProfiles } = document.activation;
      return (alternatives.length > 0 ? alternatives.map((profile) => [profile]) : [namedProfiles])
        .map((needed) => ({
          names: [...document.properties.keys()],
          profiles: [...fileProfilesOf(document), ...needed],
        }))
        .filter((condition) => condition.profiles.length > 0);
    });
    const overlaps = conditions.flatMap((lower) =>
      conditions
        .filter(({ names }) => lower.names.some(overriddenBy(names, lower.names)))
        .map((higher) => [...lower.profiles, ...higher.profiles]),
    );
    const isReversed = (list: readonly string[]): boolean =>
      conflicts
        .filter(isLoaded)
        .some(({ winner, loser }) => list.includes(winner) && list.indexOf(winner) < list.indexOf(loser));
    const groups = readProfileGroups(configs, application);
    const combinations = overlaps
      .map((list) => [...new Set(list)])
      .filter((list) => !list.includes('default') && !isReversed(groups.expand(list)));
    const lists = [['default'], ...profiles.map((profile) => [profile]), ...combinations, ...extraProfiles];
    return [...new Map(lists.map((list) => [list.join(), list])).values()].map((list) => ({
      application,
      profiles: list,
    }));
  });
}
