import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { Option } from 'commander';
import { defineCommand, asOfOption, withContext } from '../command-line/command';
import { formatCount } from '../command-line/output';
import { abortCommand } from '../command-line/command-error';
import type { Lines } from '../command-line/terminal-text';
import { hangingIndent, toLines } from '../command-line/terminal-text';
import { fetchSchemaNames } from '../configs/find-schema';
import type { StoredConfig } from '../configs/stored-config';
import { fileFormats } from '../files/file-formats';
import { FormatError } from '../files/file-format';
import { makeFolder } from '../files/make-folder';
import { replaceFile } from '../files/replace-file';
import type { Comparison } from './compare-directory';
import { compareDirectory } from './compare-directory';
import { describeConflict } from './conflicts';
import { backUpFile, backupDirectory } from './backups';
import type { LocalConfig, InvalidFile } from './local-configs';
import { parseDirectory, readFiles, updateFile } from './local-configs';
import { SchemasFile } from './schemas-file';
import type { Step } from './plan';

type Format = 'json' | 'yaml';

interface Options {
  readonly format: Format;
  readonly force?: boolean;
  readonly asOf?: string;
}

const noFiles: ReturnType<typeof readFiles> = { configs: new Map(), invalidFiles: [] };

export const pullCommand = (): Command =>
  defineCommand('pull', "Write a project's configs to files, preserving comments and local changes", [
    'cg pull configs --format yaml',
    "# Resolve a conflict by taking the server's version",
    'cg pull configs checkout --force',
  ])
    .argument('<dir>', 'Directory with one file per config; created if it does not exist', parseDirectory)
    .argument('[keys...]', 'Config keys to pull; defaults to all')
    .addOption(new Option('--format <format>', 'Format of new files').choices(['json', 'yaml']).default('json'))
    .option(
      '--force',
      "Overwrite conflicting, invalid or removed files with the server's version, keeping copies in DIR/.cg",
    )
    .addOption(asOfOption())
    .action(
      withContext(async (context, directory: string, keys: readonly string[], options: Options) => {
        const { format, force = false, asOf } = options;
        const { configs: files, invalidFiles } = existsSync(directory) ? readFiles(directory, keys) : noFiles;
        const replaceableFiles = requireReplaceable(invalidFiles, files, force);
        const comparison = await compareDirectory(context, directory, files, { keys, asOf });
        const { project, serverConfigs, pulledVersions, plan } = comparison;
        const schemas = new SchemasFile(directory);
        const schemaNames = await fetchSchemaNames(
          context.api,
          [...serverConfigs.values()].map(({ schemaId }) => schemaId),
        );
        for (const { key, schemaId } of serverConfigs.values()) schemas.set(key, schemaNames.get(schemaId) ?? '');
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
        for (const key of keysToWrite(comparison, force)) {
          const stored = serverConfigs.get(key);
          const local = comparison.files.get(key);
          const fileToBackUp = replaceableFiles.get(key) ?? (conflictKeys.has(key) ? local : undefined);
          write(key, () => {
            if (fileToBackUp)
              context.out.message(
                `Saved a copy of ${fileToBackUp.path} as ${backUpFile(directory, fileToBackUp.path)}`,
              );
            writeServerVersion(directory, local ?? replaceableFiles.get(key), stored, format);
            if (local && !stored)
              context.out.message(
                `Removed ${local.path}: ` +
                  `${asOf === undefined ? `${key} was deleted on the server` : `${key} did not exist at that time`}.`,
              );
            if (stored) pulledVersions?.record(stored);
            else pulledVersions?.forget(key);
          });
        }
        for (const step of plan.steps) {
          if (step.kind !== 'update') continue;
          const { local, stored, isMerged } = step;
          if (isMerged) write(stored.key, () => updateFile(local, local.value));
          if (!skipReasons.has(stored.key)) pulledVersions?.record(stored);
        }
        for (const stored of plan.unchangedConfigs) pulledVersions?.record(stored);
        try {
          pulledVersions?.save();
          schemas.save();
        } catch (error) {
          abortPull(error, writtenCount, comparison, directory);
        }
        // With keys, `serverConfigs` holds only those configs.
        const total =
          keys.length > 0
            ? ''
            : ` ${project.name} ${asOf === undefined ? 'has' : 'had'} ${formatCount(serverConfigs.size, 'config')}.`;
        context.out.message(`Wrote ${formatCount(writtenCount, 'file')}.${total}`);
        if (!force)
          for (const conflict of plan.conflicts)
            skipReasons.set(conflict.key, [
              'It changed both locally and on the server.',
              ...describeConflict(conflict, context.targetFlags),
            ]);
        for (const { key, message } of replaceableFiles.values())
          if (!serverConfigs.has(key)) skipReasons.set(key, message);
        const removedKeys = force ? [] : deletedKeys(comparison);
        for (const key of removedKeys)
          context.out.message(
            `The file for ${key} was removed. To restore it, run: cg pull ${directory} ${key} --force${context.targetFlags}`,
          );
        const backupHint = `keep a copy of yours in ${backupDirectory(directory)}`;
        const hint =
          `Run \`cg diff ${directory}${context.targetFlags}\` to see the differences, or add --force to take the server's ` +
          `version and ${backupHint}.`;
        if (skipReasons.size > 0) abortCommand('differs', [...[...skipReasons].flatMap(describeSkipped), hint]);
      }),
    );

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

function writeServerVersion(
  directory: string,
  local: LocalConfig | InvalidFile | undefined,
  stored: StoredConfig | undefined,
  format: Format,
): void {
  if (local && !stored) return rmSync(local.path);
  if (!stored) return;
  const { key, content } = stored;
  if (local && !('file' in local)) return replaceFile(local.path, fileFormats[local.extension].write(content));
  if (local) return updateFile(local, content);
  const path = join(directory, `${key}.${format}`);
  if (existsSync(path))
    throw new FormatError(`${key}.${format} collides with another config's file name on this file system.`);
  replaceFile(path, fileFormats[format].write(content));
}
