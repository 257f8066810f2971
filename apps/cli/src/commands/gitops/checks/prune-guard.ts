import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { abortCommand } from '../../../terminal/command-error';
import { extensions } from '../../../files/file-formats';
import type { Comparison } from '../comparison/compare-directory';
import { mappingsFileName } from '../directory/file-mappings';
import { deletedKeys } from '../plan/plan';
import { configFileRule, findSkippedFiles, guessKey } from './skipped-files';
import { type Finding, createRisk } from '../../shared/risky-changes';

/**
 * Fails unless the missing files were clearly removed on purpose. A file may also be missing because it was renamed,
 * moved, ignored or excluded from the checkout, and then its config must not be deleted.
 */
export async function requireSafePrune(comparison: Comparison, hasExplicitKeys: boolean): Promise<void> {
  const { directory, plan, files, serverConfigs, mergeBase, git, project, targetFlags } = comparison;
  const conflictsWithoutFile = plan.conflicts.filter(({ local }) => !local);
  const keys = [...deletedKeys(plan.steps), ...conflictsWithoutFile.map(({ key }) => key)];
  if (keys.length === 0) return;
  const warnings: string[] = [];
  // Removing the last file is plausible, but losing several at once suggests a broken checkout.
  if (files.size === 0 && keys.length > 1 && !hasExplicitKeys)
    warnings.push(`${directory} contains no config files, but ${project.name} has ${serverConfigs.size}.`);
  warnings.push(...keys.flatMap((key) => describeLostMapping(comparison, key) ?? []));
  const formerlyMappedNames = keys.flatMap((key) => mergeBase.mappedNameOf(key) ?? []);
  warnings.push(...describeMisplacedFiles(comparison, keys, formerlyMappedNames));
  if (git) {
    const names = [
      ...keys.flatMap((key) => extensions.map((extension) => `${key}.${extension}`)),
      ...formerlyMappedNames,
    ];
    const excluded = await git.findExcludedFiles(names);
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

/** Deletions are the last phase of --stages, because the values before the rollout may still need those configs. */
export function findNeededConfigs({ plan, mergeBase }: Comparison): readonly Finding[] {
  const keys = deletedKeys(plan.steps);
  const changedKeys = plan.outdatedKeys.filter((key) => mergeBase.wasApplied(key));
  if (keys.length === 0 || changedKeys.length === 0) return [];
  const message =
    `An earlier apply of ${changedKeys.join(', ')} was undone or changed on the server, so ` +
    `services may still need ${keys.join(', ')}.`;
  return [
    createRisk('config-still-needed', message, 'Restore the removed files, or make the other files match the server.'),
  ];
}

/** Warns about skipped files that may be the missing files of `keys`, such as old/app.json for the key app. */
function describeMisplacedFiles(
  { directory, files, serverConfigs, mergeBase }: Comparison,
  keys: readonly string[],
  formerlyMappedNames: readonly string[],
): readonly string[] {
  // `.files.yaml` can map any file name to a key, so match those names too. `guessKey` ignores leading punctuation.
  const fileNameOf = (key: string): string =>
    basename(mergeBase.mappedNameOf(key) ?? key).replace(/^[^A-Za-z0-9]+/, '');
  const keysByFileName = new Map(keys.map((key) => [fileNameOf(key), key]));
  const knownNames = new Set([...files.keys(), ...serverConfigs.keys(), ...keysByFileName.keys()]);
  return findSkippedFiles(directory).flatMap((path) => {
    // Formerly mapped files are reported by `describeLostMapping` instead.
    const keyOrFileName = guessKey(path, knownNames);
    if (keyOrFileName === undefined || formerlyMappedNames.includes(path)) return [];
    const key = keys.includes(keyOrFileName) ? keyOrFileName : keysByFileName.get(keyOrFileName);
    return key === undefined ? [] : [`${join(directory, path)} looks like the file for ${key}, but is not read.`];
  });
}

/** Returns a warning if the config's file still exists, and only its entry in `.files.yaml` was removed. */
export function describeLostMapping({ directory, mergeBase, files }: Comparison, key: string): string | undefined {
  const name = mergeBase.mappedNameOf(key);
  // Mapping the file to another key is a deliberate rename of the config.
  const isRemapped = [...files.values()].some((file) => file.name === name && file.isMapped);
  if (name === undefined || isRemapped) return undefined;
  const path = join(directory, name);
  if (!existsSync(path)) return undefined;
  return (
    `${path} is no longer mapped to ${key}. Restore its entry in ${join(directory, mappingsFileName)}, or remove ` +
    'the file too and use --prune to delete the config.'
  );
}
