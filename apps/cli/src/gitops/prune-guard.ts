import { join } from 'node:path';
import { abortCommand } from '../command-line/command-error';
import { extensions } from '../files/file-formats';
import type { Comparison } from './compare-directory';
import { guessKey, configFileRule } from './skipped-files';

/** The result of a directory scan, apart from the config files. */
interface DirectoryScan {
  readonly directory: string;
  readonly skippedFiles: readonly string[];
  /** Whether the user passed explicit keys. */
  readonly hasExplicitKeys: boolean;
}

/**
 * Fails unless the missing files were clearly removed on purpose. A file may also be missing because it was renamed,
 * moved, ignored or excluded from the checkout, and then its config must not be deleted.
 */
export async function requireSafePrune(
  { plan, files, serverConfigs, folder, project, targetFlags }: Comparison,
  { directory, skippedFiles, hasExplicitKeys }: DirectoryScan,
): Promise<void> {
  const keys = [
    ...plan.steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : [])),
    ...plan.conflicts.flatMap(({ key, local }) => (local ? [] : [key])),
  ];
  if (keys.length === 0) return;
  const warnings: string[] = [];
  if (files.size === 0 && keys.length > 1 && !hasExplicitKeys)
    warnings.push(`${directory} contains no config files, but ${project.name} has ${serverConfigs.size}.`);
  const knownKeys = new Set([...files.keys(), ...serverConfigs.keys()]);
  for (const path of skippedFiles) {
    const key = guessKey(path, knownKeys);
    if (key !== undefined && keys.includes(key))
      warnings.push(`${join(directory, path)} looks like the file for ${key}, but is not read.`);
  }
  if (typeof folder !== 'string') {
    const names = keys.flatMap((key) => extensions.map((extension) => `${key}.${extension}`));
    const excluded = await folder.findExcludedFiles(names);
    for (const name of names)
      if (excluded.has(name)) warnings.push(`${join(directory, name)} is excluded by git and may exist elsewhere.`);
  }
  if (warnings.length > 0)
    abortCommand('differs', [
      `Nothing was changed: --prune would delete ${keys.join(', ')}, which may be unintended.`,
      ...warnings,
      configFileRule,
      `To delete a config anyway, run: cg delete KEY --yes${targetFlags}`,
    ]);
}
