import { join } from 'node:path';
import { stop } from '../command-line/stopped';
import { fileFormats } from '../files/extensions';
import type { Compared } from './compare-directory';
import { keyMeantBy, whatIsRead } from './unread-files';

interface Searched {
  readonly directory: string;
  readonly unread: readonly string[];
  /** Whether the command names the configs that it is about. */
  readonly isNamed: boolean;
}

/**
 * Stops unless the files that are missing were removed on purpose. A file that was renamed, moved, ignored or left out of the
 * checkout is missing too, and its config is still wanted.
 */
export async function requireRemoved(
  { plan, files, server, folder, project, target }: Compared,
  { directory, unread, isNamed }: Searched,
): Promise<void> {
  const keys = [
    ...plan.steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : [])),
    ...plan.conflicts.flatMap(({ key, local }) => (local ? [] : [key])),
  ];
  if (keys.length === 0) return;
  const doubts: string[] = [];
  if (files.size === 0 && keys.length > 1 && !isNamed)
    doubts.push(`${directory} has no file of a config at all, and ${project.name} has ${server.size}.`);
  const known = new Set([...files.keys(), ...server.keys()]);
  for (const path of unread) {
    const key = keyMeantBy(path, known);
    if (key !== undefined && keys.includes(key))
      doubts.push(`${join(directory, path)} seems to be ${key}, and is not read there.`);
  }
  if (typeof folder !== 'string') {
    const names = keys.flatMap((key) => Object.keys(fileFormats).map((extension) => `${key}.${extension}`));
    const elsewhere = await folder.filesElsewhere(names);
    for (const name of names)
      if (elsewhere.has(name)) doubts.push(`${join(directory, name)} is left out by git, and may exist elsewhere.`);
  }
  if (doubts.length > 0)
    stop('differs', [
      `Nothing was changed: --prune would delete ${keys.join(', ')}, and this may be no intention.`,
      ...doubts,
      whatIsRead,
      `To delete a config all the same, name it: cg delete KEY --yes${target}`,
    ]);
}
