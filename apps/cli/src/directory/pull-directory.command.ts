import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { Option } from 'commander';
import { aCommand, asOfOption, running } from '../command-line/command';
import { count } from '../command-line/output';
import { stop } from '../command-line/stopped';
import type { Lines } from '../command-line/terminal-text';
import { hangingIndent, toLines } from '../command-line/terminal-text';
import { namesOfSchemas } from '../configs/find-schema';
import type { StoredConfig } from '../configs/stored-config';
import { fileFormats } from '../files/extensions';
import { Mistake } from '../files/file-format';
import { makeFolder } from '../files/make-folder';
import { replaceFile } from '../files/replace-file';
import type { Compared } from './compare-directory';
import { compare } from './compare-directory';
import { describeConflict } from './conflicts';
import { keepReplaced, replacedFilesOf } from './replaced-files';
import type { LocalConfig, RefusedFile } from './local-configs';
import { directoryName, readFiles, writeInto } from './local-configs';
import { NamedSchemas } from './named-schemas';
import type { Step } from './plan';

type Format = 'json' | 'yaml';

interface Options {
  readonly format: Format;
  readonly force?: boolean;
  readonly asOf?: string;
}

export const pullCommand = (): Command =>
  aCommand('pull', "Write a project's configs to files, preserving comments and local changes", [
    'cg pull configs --format yaml',
    "# Resolve a conflict by taking the server's version",
    'cg pull configs checkout --force',
  ])
    .argument('<dir>', 'Directory with one file per config; created if it does not exist', directoryName)
    .argument('[keys...]', 'Config keys to pull; defaults to all')
    .addOption(new Option('--format <format>', 'Format of new files').choices(['json', 'yaml']).default('json'))
    .option(
      '--force',
      "Overwrite conflicting, invalid or removed files with the server's version, keeping copies in DIR/.cg",
    )
    .addOption(asOfOption())
    .action(
      running(async (context, directory: string, keys: readonly string[], options: Options) => {
        const { format, force = false, asOf } = options;
        const { configs: files, refused } = existsSync(directory)
          ? readFiles(directory, keys)
          : { configs: new Map<string, LocalConfig>(), refused: [] };
        const damaged = requireReplaceable(refused, files, force);
        const compared = await compare(context, directory, files, { keys, asOf });
        const { project, server, notes, plan } = compared;
        const schemas = new NamedSchemas(directory);
        const names = await namesOfSchemas(
          context.api,
          [...server.values()].map(({ schemaId }) => schemaId),
        );
        for (const { key, schemaId } of server.values()) schemas.set(key, names.get(schemaId) ?? '');
        makeFolder(directory);
        const left = new Map<string, Lines>();
        const isInConflict = new Set(plan.conflicts.map(({ key }) => key));
        /** Counts successful writes. A file that cannot be written is skipped without affecting the others. */
        let written = 0;
        const write = (key: string, work: () => void): void => {
          try {
            work();
            written += 1;
          } catch (error) {
            left.set(key, reasonFor(error) ?? endEarly(error, written, compared, directory));
          }
        };
        for (const key of keysToWrite(compared, force)) {
          const stored = server.get(key);
          const local = compared.files.get(key);
          const replaced = damaged.get(key) ?? (isInConflict.has(key) ? local : undefined);
          write(key, () => {
            if (replaced)
              context.out.tell(`Saved a copy of ${replaced.path} as ${keepReplaced(directory, replaced.path)}`);
            takeOver(directory, local ?? damaged.get(key), stored, format);
            if (local && !stored)
              context.out.tell(
                `Removed ${local.path}: ` +
                  `${asOf === undefined ? `${key} was deleted on the server` : `${key} did not exist at that time`}.`,
              );
            if (stored) notes?.note(stored);
            else notes?.forget(key);
          });
        }
        for (const step of plan.steps) {
          if (step.kind !== 'update') continue;
          const { local, stored, isMerged } = step;
          if (isMerged) write(stored.key, () => writeInto(local, local.value));
          if (!left.has(stored.key)) notes?.note(stored);
        }
        for (const stored of plan.same) notes?.note(stored);
        try {
          notes?.save();
          schemas.save();
        } catch (error) {
          endEarly(error, written, compared, directory);
        }
        context.out.tell(
          `Wrote ${count(written, 'file')}. ${project.name} ${asOf === undefined ? 'has' : 'had'} ${count(server.size, 'config')}.`,
        );
        if (!force)
          for (const conflict of plan.conflicts)
            left.set(conflict.key, [
              'It changed both locally and on the server.',
              ...describeConflict(conflict, context.target),
            ]);
        for (const { key, message } of damaged.values()) if (!server.has(key)) left.set(key, message);
        const gone = force ? [] : keysOfDeleted(compared);
        for (const key of gone)
          context.out.tell(
            `The file for ${key} was removed. To restore it, run: cg pull ${directory} ${key} --force${context.target}`,
          );
        const keeps = `keep a copy of yours in ${replacedFilesOf(directory)}`;
        const hint =
          `Run \`cg diff ${directory}${context.target}\` to see the differences, or add --force to take the server's ` +
          `version and ${keeps}.`;
        if (left.size > 0) stop('differs', [...[...left].flatMap(describeSkipped), hint]);
      }),
    );

function describeSkipped([key, why]: readonly [string, Lines]): readonly string[] {
  const [reason, ...details] = toLines(why);
  return hangingIndent([`Skipped ${key}. ${reason}`, ...details]);
}

/**
 * Returns the invalid files that --force may replace. Fails without --force, or if two files define one config, because
 * only the user knows which is right.
 */
function requireReplaceable(
  refused: readonly RefusedFile[],
  files: ReadonlyMap<string, LocalConfig>,
  force: boolean,
): ReadonlyMap<string, RefusedFile> {
  const damaged = new Map(refused.map((file) => [file.key, file]));
  const areSingle = damaged.size === refused.length && [...damaged.keys()].every((key) => !files.has(key));
  if (refused.length === 0 || (force && areSingle)) return damaged;
  const hint = areSingle ? ["Use --force to replace them with the server's version. A copy of each is kept."] : [];
  return stop('differs', [...refused.map(({ message }) => message), ...hint]);
}

/** Errors that only affect one file, so the pull can continue. */
const ofName: Readonly<Record<string, string>> = {
  ENAMETOOLONG: 'Its file name is too long for this file system. Use cg get, set or edit instead.',
  EISDIR: 'A directory with its file name exists.',
  EACCES: 'Its file is not writable.',
  EPERM: 'Its file is not writable.',
};

/** Returns why one file could not be written, or undefined for errors that affect all files, such as a full disk. */
const reasonFor = (error: unknown): string | undefined =>
  error instanceof Mistake ? error.message : ofName[(error as NodeJS.ErrnoException).code ?? ''];

/**
 * Fails when no more files can be written. Those already written are complete, and the next pull continues from there.
 */
function endEarly(error: unknown, written: number, { notes, target }: Compared, directory: string): never {
  if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  try {
    notes?.save();
  } catch {
    // The disk may be too full even for this. The next pull will find that the files match the server.
  }
  return stop('failed', [
    (error as Error).message,
    `Wrote ${count(written, 'file')} before the error. The others are unchanged. To continue, run: cg pull ` +
      `${directory}${target}`,
  ]);
}

/** The keys of configs whose files were removed. */
const keysOfDeleted = ({ plan }: Compared): readonly string[] =>
  plan.steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : []));

/**
 * Returns the keys whose files to write or delete: those that changed only on the server, and with --force also
 * conflicts and removed files.
 */
function keysToWrite(compared: Compared, force: boolean): readonly string[] {
  const { plan, files, server } = compared;
  const ours = new Set([...plan.steps.map(keyOf), ...plan.conflicts.map(({ key }) => key)]);
  const fresh = [...server.keys()].filter((key) => !files.has(key) && !ours.has(key));
  return [
    ...plan.newer,
    ...fresh,
    ...(force ? [...plan.conflicts.map(({ key }) => key), ...keysOfDeleted(compared)] : []),
  ];
}

const keyOf = (step: Step): string => (step.kind === 'delete' ? step.stored : step.local).key;

function takeOver(
  directory: string,
  local: LocalConfig | RefusedFile | undefined,
  stored: StoredConfig | undefined,
  format: Format,
): void {
  if (local && !stored) return rmSync(local.path);
  if (!stored) return;
  const { key, content } = stored;
  if (local && !('file' in local)) return replaceFile(local.path, fileFormats[local.extension].write(content));
  if (local) return writeInto(local, content);
  const path = join(directory, `${key}.${format}`);
  if (existsSync(path))
    throw new Mistake(`${key}.${format} collides with another config's file name on this file system.`);
  replaceFile(path, fileFormats[format].write(content));
}
