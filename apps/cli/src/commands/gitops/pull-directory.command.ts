import { existsSync } from 'node:fs';
import { formatCount } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Command } from 'commander';
import { Option } from 'commander';
import type { Context } from '../shared/command';
import { defineCommand, asOfOption, withContext } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { Lines } from '../../terminal/terminal-text';
import { hangingIndent, toLines } from '../../terminal/terminal-text';
import type { StoredConfig } from '../shared/stored-config';
import { FormatError } from '../../files/file-format';
import { makeFolder } from '../../files/make-folder';
import type { Comparison } from './compare-directory';
import {
  compareDirectory,
  describeTemporaryValues,
  findTemporaryDeletions,
  lacksOnlyTemporaryValues,
  warnAboutTemporaryMatches,
} from './compare-directory';
import { describeConflict } from './conflicts';
import { backUpFile, backupDirectory } from './backups';
import type { FileMapping } from './file-mappings';
import type { DirectoryFiles, LocalConfig, InvalidFile } from './local-configs';
import { parseDirectory, readFiles } from './local-configs';
import { mergeSchemaNames } from './merge-schema-names';
import { SchemasFile } from './schemas-file';
import type { Step } from './plan';
import { describeLostMapping } from './prune-guard';
import { reportUnmappedFiles } from './unmapped-files';
import { createFile, removeFile, updateFile } from './write-files';

interface Options {
  readonly format?: 'json' | 'yaml';
  readonly force?: boolean;
  readonly asOf?: string;
}

const noFiles: DirectoryFiles = { configs: new Map(), invalidFiles: [], missingFiles: [] };

export const pullCommand = (): Command =>
  defineCommand('pull', "Write a project's configs to files, preserving comments and local changes", [
    'cg pull configs --format yaml',
    "# Resolve a conflict by taking the server's version",
    'cg pull configs checkout --force',
  ])
    .argument('<dir>', 'Directory with one file per config; created if it does not exist', parseDirectory)
    .argument('[keys...]', 'Config keys to pull; defaults to all')
    .addOption(
      new Option(
        '--format <format>',
        'Format of all new files; by default JSON, and text files for multi-line text',
      ).choices(['json', 'yaml']),
    )
    .option(
      '--force',
      "Overwrite conflicting, invalid or removed files with the server's version, keeping copies in DIR/.cg",
    )
    .addOption(asOfOption())
    .action(
      withContext(async (context, directory: string, keys: readonly string[], options: Options) => {
        const { format, force = false, asOf } = options;
        if (keys.length === 0 && existsSync(directory)) await reportUnmappedFiles(context.out, directory, true);
        const {
          configs: files,
          invalidFiles,
          missingFiles,
        } = existsSync(directory) ? readFiles(directory, keys) : noFiles;
        const replaceableFiles = requireReplaceable(invalidFiles, files, force);
        const compared = await compareDirectory(context, directory, files, { keys, asOf });
        const comparison =
          asOf === undefined
            ? await withoutTemporaryConfigs(context, compared, [...invalidFiles, ...missingFiles], force)
            : compared;
        const { project, serverConfigs, pulledVersions, plan } = comparison;
        const schemas = new SchemasFile(directory);
        const schemaNames = await mergeSchemaNames(context, comparison, schemas);
        makeFolder(directory);
        const skipReasons = new Map<string, Lines>();
        const conflictKeys = new Set(plan.conflicts.map(({ key }) => key));
        let writtenCount = 0;
        // A file that cannot be written is skipped without affecting the others.
        const write = (key: string, work: () => void): void => {
          try {
            work();
            writtenCount += 1;
          } catch (error) {
            skipReasons.set(key, describeFileError(error) ?? abortPull(error, writtenCount, comparison, directory));
          }
        };
        const recordPermanent = (stored: StoredConfig, file: FileMapping | undefined): void => {
          pulledVersions?.record(stored, file, stored.permanentContent);
          if (stored.permanentContent !== undefined) context.out.message(describeTemporaryValues(stored.key));
        };
        for (const key of keysToWrite(comparison, force)) {
          const stored = serverConfigs.get(key);
          const local = comparison.files.get(key);
          if (stored && lacksOnlyTemporaryValues(comparison, key)) {
            recordPermanent(stored, local);
            continue;
          }
          const fileToBackUp = replaceableFiles.get(key) ?? (conflictKeys.has(key) ? local : undefined);
          write(key, () => {
            if (fileToBackUp)
              context.out.message(
                `Saved a copy of ${fileToBackUp.path} as ${backUpFile(directory, fileToBackUp.path)}`,
              );
            if (force) pulledVersions?.forgetRequested(key);
            const file = local ?? replaceableFiles.get(key) ?? missingFiles.find((missing) => missing.key === key);
            if (stored) {
              const content = fileContentOf(comparison, stored);
              if (file) updateFile(directory, file, content);
              recordPermanent(stored, file ?? createFile(directory, { ...stored, content }, format, context.out));
              return;
            }
            if (local) {
              removeFile(directory, local);
              context.out.message(
                `Removed ${local.path}: ` +
                  `${asOf === undefined ? `${key} was deleted on the server` : `${key} did not exist at that time`}.`,
              );
            }
            pulledVersions?.recordPulledDeletion(key);
          });
        }
        for (const step of plan.steps) {
          if (step.kind !== 'update') continue;
          const { local, stored, isMerged } = step;
          const hasTemporaryValues = plan.permanentFiles.has(stored.key);
          const content = hasTemporaryValues ? fileContentOf(comparison, stored) : local.value;
          if (hasTemporaryValues ? !lacksOnlyTemporaryValues(comparison, stored.key) : isMerged)
            write(stored.key, () => updateFile(directory, local, content));
          if (skipReasons.has(stored.key)) continue;
          if (hasTemporaryValues) recordPermanent(stored, local);
          else pulledVersions?.record(stored, local);
        }
        for (const stored of plan.unchangedConfigs) pulledVersions?.recordMatch(stored, files.get(stored.key));
        try {
          schemas.save();
          for (const [key, name] of schemaNames) pulledVersions?.schemaNames.set(key, name);
          pulledVersions?.save();
        } catch (error) {
          abortPull(error, writtenCount, comparison, directory);
        }
        // With keys, `serverConfigs` holds only those configs.
        const total =
          keys.length > 0
            ? ''
            : ` ${project.name} ${asOf === undefined ? 'has' : 'had'} ${formatCount(compared.serverConfigs.size, 'config')}.`;
        context.out.message(`Wrote ${formatCount(writtenCount, 'file')}.${total}`);
        if (!force)
          for (const conflict of plan.conflicts)
            skipReasons.set(conflict.key, [
              'It changed both locally and on the server.',
              ...describeConflict(conflict, context.targetFlags),
            ]);
        for (const { key, message } of replaceableFiles.values())
          if (!serverConfigs.has(key)) skipReasons.set(key, message);
        for (const { key, message } of missingFiles)
          if (!serverConfigs.has(key)) context.out.message(`${message} ${project.name} has no config ${key}.`);
        const removedKeys = force ? [] : deletedKeys(comparison);
        for (const key of removedKeys)
          context.out.message(
            describeLostMapping(comparison, key) ??
              `The file for ${key} was removed. To restore it, run: cg pull ${directory} ${key} --force${context.targetFlags}`,
          );
        const backupHint = `keep a copy of yours in ${backupDirectory(directory)}`;
        const hint =
          `Run \`cg diff ${directory}${context.targetFlags}\` to see the differences, or add --force to take the server's ` +
          `version and ${backupHint}.`;
        const hints = !force && plan.conflicts.length > 0 ? [hint] : [];
        if (skipReasons.size > 0) abortCommand('differs', [...[...skipReasons].flatMap(describeSkipped), ...hints]);
      }),
    );

/**
 * Leaves out temporary creations and deletions. If their files were created or removed, a later apply could make them
 * permanent. `expectedFiles` are those that the directory has or maps, but that could not be read.
 */
async function withoutTemporaryConfigs(
  { api, out }: Context,
  comparison: Comparison,
  expectedFiles: readonly { readonly key: string }[],
  force: boolean,
): Promise<Comparison> {
  const { plan, files, mergeBase, pulledVersions } = comparison;
  const knownKeys = new Set([...files.keys(), ...mergeBase.keys, ...expectedFiles.map(({ key }) => key)]);
  const serverConfigs = new Map(comparison.serverConfigs);
  for (const { key, isTemporary } of comparison.serverConfigs.values()) {
    if (!isTemporary || knownKeys.has(key)) continue;
    serverConfigs.delete(key);
    out.message(`${key} exists only temporarily on the server, so it gets no file.`);
  }
  const deletions = await findTemporaryDeletions(api, comparison);
  for (const key of deletions) {
    if (files.has(key)) out.message(`Kept the file for ${key}: it is only temporarily deleted on the server.`);
    // As long as it is recorded, the missing file counts as a deletion after the expiry.
    else if (force) pulledVersions?.forget(key);
  }
  for (const key of plan.goneKeys) if (!deletions.has(key)) pulledVersions?.recordPulledDeletion(key);
  warnAboutTemporaryMatches(out, comparison, deletions);
  const outdatedKeys = plan.outdatedKeys.filter((key) => !deletions.has(key));
  const conflicts = plan.conflicts.filter(({ key }) => !deletions.has(key));
  return { ...comparison, serverConfigs, plan: { ...plan, outdatedKeys, conflicts } };
}

function fileContentOf({ plan }: Comparison, { key, content, permanentContent = content }: StoredConfig): JsonValue {
  const merged = plan.permanentFiles.get(key);
  return merged === undefined ? permanentContent : merged;
}

function describeSkipped([key, lines]: readonly [string, Lines]): readonly string[] {
  const [reason, ...details] = toLines(lines);
  return hangingIndent([`Skipped ${key}. ${reason}`, ...details]);
}

/**
 * Returns the invalid files that --force may replace. Fails without --force, or if two files define one config,
 * because only the user knows which file is right.
 */
function requireReplaceable(
  invalidFiles: readonly InvalidFile[],
  files: ReadonlyMap<string, LocalConfig>,
  force: boolean,
): ReadonlyMap<string, InvalidFile> {
  const replaceableFiles = new Map(invalidFiles.map((file) => [file.key, file]));
  const hasNoDuplicates =
    replaceableFiles.size === invalidFiles.length && [...replaceableFiles.keys()].every((key) => !files.has(key));
  if (invalidFiles.length === 0 || (force && hasNoDuplicates)) return replaceableFiles;
  const hint = hasNoDuplicates
    ? ["Use --force to replace them with the server's version. A copy of each is kept."]
    : [];
  return abortCommand('differs', [...invalidFiles.map(({ message }) => message), ...hint]);
}

/** Errors that only affect one file, so the pull can continue. */
const perFileErrors: Readonly<Record<string, string>> = {
  ENAMETOOLONG: 'Its file name is too long for this file system. Use cg get, set or edit instead.',
  EISDIR: 'A directory with its file name exists.',
  EACCES: 'Its file is not writable.',
  EPERM: 'Its file is not writable.',
};

/** Returns why one file could not be written, or undefined for errors that affect all files, such as a full disk. */
const describeFileError = (error: unknown): string | undefined =>
  error instanceof FormatError ? error.message : perFileErrors[(error as NodeJS.ErrnoException).code ?? ''];

/**
 * Fails when no more files can be written. The files that were already written are complete, and the next pull
 * continues from there.
 */
function abortPull(
  error: unknown,
  writtenCount: number,
  { pulledVersions, targetFlags }: Comparison,
  directory: string,
): never {
  if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  try {
    pulledVersions?.save();
  } catch {
    // The disk may be too full even to save the versions. That is harmless: the next pull finds that the files match
    // the server.
  }
  return abortCommand('failed', [
    (error as Error).message,
    `Wrote ${formatCount(writtenCount, 'file')} before the error. The others are unchanged. To continue, run: cg pull ` +
      `${directory}${targetFlags}`,
  ]);
}

/** The keys of configs whose files were removed. */
const deletedKeys = ({ plan }: Comparison): readonly string[] =>
  plan.steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : []));

/**
 * Returns the keys whose files to write or delete: those that changed only on the server, and with --force also
 * conflicts and removed files.
 */
function keysToWrite(comparison: Comparison, force: boolean): readonly string[] {
  const { plan, files, serverConfigs } = comparison;
  const locallyChanged = new Set([...plan.steps.map(keyOf), ...plan.conflicts.map(({ key }) => key)]);
  const newKeys = [...serverConfigs.keys()].filter((key) => !files.has(key) && !locallyChanged.has(key));
  return [
    ...plan.outdatedKeys,
    ...newKeys,
    ...(force ? [...plan.conflicts.map(({ key }) => key), ...deletedKeys(comparison)] : []),
  ];
}

const keyOf = (step: Step): string => (step.kind === 'delete' ? step.stored : step.local).key;
