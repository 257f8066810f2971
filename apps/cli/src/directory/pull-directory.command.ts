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
  aCommand('pull', 'write the configs of a project into files; comments and changes of yours stay')
    .argument('<dir>', 'has a file for each config, and is made if it is missing', directoryName)
    .argument('[keys...]', 'only these configs')
    .addOption(new Option('--format <format>', 'of new files').choices(['json', 'yaml']).default('json'))
    .option('--force', 'take what the server has for files in conflict, damaged or removed; yours are kept in DIR/.cg')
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
        /** Counts a file as written. What cannot be written stays as it is, and the others come all the same. */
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
              context.out.tell(`Your ${replaced.path} is kept as ${keepReplaced(directory, replaced.path)}`);
            takeOver(directory, local ?? damaged.get(key), stored, format);
            if (local && !stored)
              context.out.tell(
                `Removed ${local.path}: ${asOf === undefined ? `${key} was deleted on the server` : `there was no ${key} then`}.`,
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
              'It was changed here and on the server.',
              ...describeConflict(conflict, context.target),
            ]);
        for (const { key, message } of damaged.values()) if (!server.has(key)) left.set(key, message);
        const gone = force ? [] : keysOfDeleted(compared);
        for (const key of gone)
          context.out.tell(
            `${key} has no file any more. cg pull ${directory} ${key} --force${context.target} writes it.`,
          );
        const keeps = `keeps your text in ${replacedFilesOf(directory)}`;
        const hint = `cg diff ${directory}${context.target} shows the differences; --force takes what the server has, and ${keeps}.`;
        if (left.size > 0) stop('differs', [...[...left].flatMap(describeSkipped), hint]);
      }),
    );

function describeSkipped([key, why]: readonly [string, Lines]): readonly string[] {
  const [reason, ...details] = toLines(why);
  return hangingIndent([`${key} is left as it is. ${reason}`, ...details]);
}

/**
 * The unreadable files that --force may replace. Stops without --force, and when two files stand for one config: only their
 * author knows which one is right.
 */
function requireReplaceable(
  refused: readonly RefusedFile[],
  files: ReadonlyMap<string, LocalConfig>,
  force: boolean,
): ReadonlyMap<string, RefusedFile> {
  const damaged = new Map(refused.map((file) => [file.key, file]));
  const areSingle = damaged.size === refused.length && [...damaged.keys()].every((key) => !files.has(key));
  if (refused.length === 0 || (force && areSingle)) return damaged;
  const hint = areSingle ? ['With --force they are replaced by what the server has, and a copy is kept.'] : [];
  return stop('differs', [...refused.map(({ message }) => message), ...hint]);
}

/** Errors that concern one file name, while other files can be written. */
const ofName: Readonly<Record<string, string>> = {
  ENAMETOOLONG: 'This disk takes no name as long as that of its file. cg get, set and edit work without one.',
  EISDIR: 'There is a folder of that name.',
  EACCES: 'Its file may not be written.',
  EPERM: 'Its file may not be written.',
};

/** Why this file could not be written; undefined for what concerns the others too, such as a full disk. */
const reasonFor = (error: unknown): string | undefined =>
  error instanceof Mistake ? error.message : ofName[(error as NodeJS.ErrnoException).code ?? ''];

/** Stops when no more files can be written. The earlier ones are complete, and the next pull continues after them. */
function endEarly(error: unknown, written: number, { notes, target }: Compared, directory: string): never {
  if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  try {
    notes?.save();
  } catch {
    // Even this may be too much for the disk. The next pull finds that the files are those of the server.
  }
  return stop('failed', [
    (error as Error).message,
    `Wrote ${count(written, 'file')} before that. The others are as they were, and ` +
      `cg pull ${directory}${target} goes on with them.`,
  ]);
}

/** The keys of configs whose files were deleted. */
const keysOfDeleted = ({ plan }: Compared): readonly string[] =>
  plan.steps.flatMap((step) => (step.kind === 'delete' ? [step.stored.key] : []));

/** The keys of the files to write or delete: what only the server has changed, and with --force the rest. */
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
  if (existsSync(path)) throw new Mistake(`This disk takes ${key}.${format} for a file of another config.`);
  replaceFile(path, fileFormats[format].write(content));
}
