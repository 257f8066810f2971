import { scalarToString } from '@config-guardian/values';
import { mergeProperties, type SpringProperties } from './flatten';
import { resolvePlaceholders } from './placeholders';
import { SpringError } from './spring-error';

/** The number of keys to look up grows with the square of the number of profiles. */
export const maxProfiles = 32;

/**
 * Adds the profiles that `spring.profiles.include` and `spring.profiles.group.NAME` activate. `files` are the
 * properties of the files without a profile, with the highest precedence first.
 * A later profile wins: included profiles follow the requested ones, and the members of a group follow the group.
 */
export function activeProfiles(requested: readonly string[], files: readonly SpringProperties[]): string[] {
  const merged = mergeProperties(files);
  const active = new Set<string>();
  const activate = (profile: string): void => {
    if (active.has(profile)) return;
    if (active.add(profile).size > maxProfiles)
      throw new SpringError('config-not-renderable', `The configs activate more than ${maxProfiles} profiles.`);
    const [members = []] = listsOf(`spring.profiles.group.${profile}`, files, merged);
    members.forEach(activate);
  };
  [...requested, ...listsOf('spring.profiles.include', files, merged).flat()].forEach(activate);
  return [...active];
}

/** Returns the list from each file that has it, either as a comma-separated string or as `name[0]`, `name[1]`. */
function listsOf(name: string, files: readonly SpringProperties[], merged: SpringProperties): string[][] {
  return files.flatMap((properties) => {
    const items = properties.has(name) ? [properties.get(name)] : [];
    for (let index = 0; properties.has(`${name}[${index}]`); index++) items.push(properties.get(`${name}[${index}]`));
    if (items.length === 0) return [];
    const text = items.map((item) => scalarToString(item ?? null)).join();
    return [splitList(resolvePlaceholders(text, merged))];
  });
}

export const splitList = (text: string): string[] =>
  text
    .split(',')
    .map((item) => item.trim())
    .filter((item) => item !== '');
