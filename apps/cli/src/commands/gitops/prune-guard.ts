import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { abortCommand } from '../../terminal/command-error';
import { extensions } from '../../files/file-formats';
import type { Comparison } from './compare-directory';
import { mappingsFileName } from './file-mappings';
import { findSkippedFiles, guessKey, configFileRule } from './skipped-files';

/**
 * Fails unless the missing files were clearly removed on purpose. A file may also be missing because it was renamed,
 * moved, ignored or excluded from the checkout, and then its config must not be deleted.
 */
export async function requireSafePrune(comparison: Comparison, hasExplicitKeys: boolean): Promise<void> {
  const { directory, plan, files, serverConfigs, mergeBase, folder, project, targetFlags } = comparison;
  const keys = [
    ...plan.steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : [])),
    ...plan.conflicts.flatMap(({ key, local }) => (local ? [] : [key])),
  ];
  if (keys.length === 0) return;
  const warnings: string[] = [];
  if (files.size === 0 && keys.length > 1 && !hasExplicitKeys)
    warnings.push(`${directory} contains no config files, but ${project.name} has ${serverConfigs.size}.`);
  const knownKeys = new Set([...files.keys(), ...serverConfigs.keys()]);
  warnings.push(...keys.flatMap((key) => describeLostMapping(comparison, key) ?? []));
  const mappedNames = keys.flatMap((key) => mergeBase.mappedNameOf(key) ?? []);
  const keysByFileName = new Map(
    keys.map((key) => [basename(mergeBase.mappedNameOf(key) ?? key).replace(/^[^A-Za-z0-9]+/, ''), key]),
  );
  for (const path of findSkippedFiles(directory)) {
    if (mappedNames.includes(path)) continue;
    const guess = guessKey(path, [...knownKeys, ...keysByFileName.keys()]) ?? '';
    const key = keys.includes(guess) ? guess : keysByFileName.get(guess);
    if (key !== undefined) warnings.push(`${join(directory, path)} looks like the file for ${key}, but is not read.`);
  }
  if (typeof folder !== 'string') {
    const names = [...keys.flatMap((key) => extensions.map((extension) => `${key}.${extension}`)), ...mappedNames];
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

/** Describes a config without a file whose former file still exists, but is no longer mapped to it. */
export function describeLostMapping({ directory, mergeBase, files }: Comparison, key: string): string | undefined {
  const name = mergeBase.mappedNameOf(key);
  // A file that is now mapped to another key renames the config, as renaming KEY.json does.
  if (name === undefined || [...files.values()].some((file) => file.name === name && file.isMapped)) return undefined;
  const path = join(directory, name);
  if (!existsSync(path)) return undefined;
  return (
    `${path} is no longer mapped to ${key}. Restore its entry in ${join(directory, mappingsFileName)}, or remove ` +
    'the file too and use --prune to delete the config.'
  );
}
