import { join } from 'node:path';
import { stop } from '../command-line/stopped';
import { fileFormats } from '../files/extensions';
import type { Compared } from './compare-directory';
import { keyMeantBy, whatIsRead } from './unread-files';

interface Searched {
  readonly directory: string;
  readonly unread: readonly string[];
  /** Whether the user passed explicit keys. */
  readonly isNamed: boolean;
}

/**
 * Fails unless the missing files were clearly removed on purpose. A file may also be missing because it was renamed,
 * moved, ignored or excluded from the checkout, and then its config must not be deleted.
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
    doubts.push(`${directory} contains no config files, but ${project.name} has ${server.size}.`);
  const known = new Set([...files.keys(), ...server.keys()]);
  for (const path of unread) {
    const key = keyMeantBy(path, known);
    if (key !== undefined && keys.includes(key))
      doubts.push(`${join(directory, path)} looks like the file for ${key}, but is not read.`);
  }
  if (typeof folder !== 'string') {
    const names = keys.flatMap((key) => Object.keys(fileFormats).map((extension) => `${key}.${extension}`));
    const elsewhere = await folder.filesElsewhere(names);
    for (const name of names)
      if (elsewhere.has(name)) doubts.push(`${join(directory, name)} is excluded by git and may exist elsewhere.`);
  }
  if (doubts.length > 0)
    stop('differs', [
      `Nothing was changed: --prune would delete ${keys.join(', ')}, which may be unintended.`,
      ...doubts,
      whatIsRead,
      `To delete a config anyway, run: cg delete KEY --yes${target}`,
    ]);
}
