import { abortCommand } from '../terminal/command-error';
import type { Api } from './api';
import { type Project, labelOf, listVisibleProjects } from './find-project';

/**
 * `*` stands for any characters. Only a pattern with a slash matches environments: its last part matches their name,
 * and the rest their project's name, which may contain slashes too.
 */
export function matchesPattern(pattern: string, { name, parentName }: Pick<Project, 'name' | 'parentName'>): boolean {
  if (!parentName) return matchesPart(pattern, name);
  const slash = pattern.lastIndexOf('/');
  return slash >= 0 && matchesPart(pattern.slice(0, slash), parentName) && matchesPart(pattern.slice(slash + 1), name);
}

function matchesPart(pattern: string, text: string): boolean {
  const [prefix = '', ...literals] = pattern.split('*');
  const suffix = literals.pop();
  if (suffix === undefined) return text === prefix;
  if (!text.startsWith(prefix)) return false;
  let position = prefix.length;
  for (const literal of literals) {
    const found = text.indexOf(literal, position);
    if (found < 0) return false;
    position = found + literal.length;
  }
  return text.slice(position).endsWith(suffix);
}

export const sortByLabel = (projects: readonly Project[]): readonly Project[] =>
  projects.toSorted((a, b) => labelOf(a).localeCompare(labelOf(b)));

/**
 * Returns the visible projects and environments that match, sorted by name. Returns undefined if the text is no
 * pattern, or is the exact name of a project.
 */
export async function findByPattern(api: Api, text: string | undefined): Promise<readonly Project[] | undefined> {
  return text?.includes('*') ? selectByPattern(await listVisibleProjects(api), text) : undefined;
}

/** Like `findByPattern`, among projects that are already loaded. */
export function selectByPattern(
  projects: readonly Project[],
  text: string | undefined,
): readonly Project[] | undefined {
  if (!text?.includes('*')) return undefined;
  if (projects.some((project) => labelOf(project) === text)) return undefined;
  const matches = projects.filter((project) => matchesPattern(text, project));
  if (matches.length === 0)
    abortCommand('failed', `No project in which you have a role matches "${text}". To see them, run: cg project list`);
  return sortByLabel(matches);
}
