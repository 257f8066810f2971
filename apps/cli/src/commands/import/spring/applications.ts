import type { SpringDocument } from './documents';
import { suffixAfter } from './repository';

/** The application and profile of a property file. The files that all services share belong to `application`. */
export interface FileOwner {
  readonly application: string;
  readonly profile: string | undefined;
}

/**
 * Distinguishes `orders-docker` (a profile of `orders`) from `api-gateway` (an application). Spring never has to, and the
 * config key is the same either way. This only decides which requests are verified and how folders are merged.
 */
export function findOwners(documents: readonly SpringDocument[]): ReadonlyMap<string, FileOwner> {
  const keys = [...new Set(documents.map(({ fileKey }) => fileKey))];
  const folderApplications = documents.flatMap(({ file }) => file.location.application ?? []);
  const names = [...new Set(['application', ...folderApplications, ...keys])].sort((a, b) => a.length - b.length);
  const profiles = [
    ...documents.flatMap(({ activation }) => activation.namedProfiles),
    ...keys.flatMap((key) => suffixAfter('application', key)?.slice(1) || []),
  ].sort((a, b) => b.length - a.length);
  const ownerOf = (key: string): FileOwner => {
    if (folderApplications.includes(key)) return { application: key, profile: undefined };
    const knownProfile = profiles.find((profile) => key.endsWith(`-${profile}`));
    const application =
      knownProfile === undefined
        ? (names.find((name) => key.startsWith(`${name}-`)) ?? key)
        : key.slice(0, -knownProfile.length - 1);
    return { application, profile: key.slice(application.length + 1) || undefined };
  };
  return new Map(keys.map((key) => [key, ownerOf(key)]));
}
