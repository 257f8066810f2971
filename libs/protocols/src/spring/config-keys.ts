/**
 * Maps the files of a Spring config repository to config keys. A property file is the config with its name without the
 * extension: `orders-docker.yml` is `orders-docker`.
 */

/** The key of a file's profile document (`spring.config.activate.on-profile`): `orders.on.docker`. */
export const profileDocumentKey = (fileKey: string, profile: string): string => `${fileKey}.on.${profile}`;

/**
 * The key of a text resource is its path, including the extension, with `__` for each `/`, which a key cannot contain:
 * `nginx/site.conf` is `nginx__site.conf`. A profile-specific resource is an ordinary one with `-PROFILE` before its
 * extension, such as `logback-docker.xml`; see `resourceKeys`.
 */
export const resourceKey = (path: string): string => path.replaceAll('/', '__');

/**
 * Lists the keys to try for a resource. Unlike for properties, the first profile wins, and `default` stands for the file
 * without a profile.
 */
export function resourceKeys(path: string, profiles: readonly string[]): string[] {
  const extension = /\.[^./]*$/.exec(path)?.[0] ?? '';
  const stem = path.slice(0, path.length - extension.length);
  const paths = profiles.map((profile) => (profile === 'default' ? path : `${stem}-${profile}${extension}`));
  return [...new Set([...paths, path])].map(resourceKey);
}
