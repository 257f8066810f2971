import { join } from 'node:path';
import type { Command } from 'commander';
import type { Context } from '../command-line/command';
import { withContext } from '../command-line/command';
import { abortCommand } from '../command-line/command-error';
import { formatCount } from '../command-line/output';
import { quoteForShell } from '../command-line/shell-quoting';
import { parseDirectory } from '../gitops/local-configs';
import { reportName, toFolderFiles } from './folder-files';
import type { ImportNote, ImportResult } from './import-result';
import { warnAboutPlainPasswords } from './plain-passwords';
import type { Verification, VerifyTarget } from './verification';
import { readVerifyTarget, reportVerification } from './verification';
import type { FolderChanges } from './write-folder';
import { writeFolder } from './write-folder';

export interface ImportOptions {
  readonly out: string;
  readonly force?: true;
  readonly verify?: string;
  readonly apiKeyFile?: string;
}

export interface Importer<Options, Result extends ImportResult> {
  /** Converts the command's argument. It must not write files. */
  read(context: Context, input: string, options: Options): Result | Promise<Result>;
  /** Runs after the folder was written and before the verification. */
  afterWrite?(context: Context, result: Result, options: Options): Promise<void>;
  /** Compares the old server, which `--verify` names, with the target. */
  verify(context: Context, url: string, target: VerifyTarget, result: Result, options: Options): Promise<Verification>;
}

/** The report has all of them. */
const maxPrintedNotes = 20;

/** Adds the common options and the action to a command that has one argument and the option `--verify`. */
export const withImporter = <Options extends ImportOptions, Result extends ImportResult>(
  command: Command,
  importer: Importer<Options, Result>,
): Command =>
  command
    .requiredOption('--out <dir>', 'Directory to write, in the form of cg pull', parseDirectory)
    .option(
      '--api-key-file <file>',
      'With --verify: read the project as a service does, so that secrets are compared too',
    )
    .option('--force', 'Overwrite files that were edited since the last import, keeping copies in DIR/.cg')
    .action(
      withContext(async (context, input: string, options: Options) => {
        const { out: directory, force = false, verify: url } = options;
        const result = await importer.read(context, input, options);
        const notes = [...result.notes, ...warnAboutPlainPasswords(result.configs)];
        if (result.configs.length === 0)
          abortCommand('differs', [...describeNotes(notes), `Nothing was written: ${input} has nothing to import.`]);
        const changes = writeFolder(directory, toFolderFiles(command.name(), { ...result, notes }), force);
        context.out.message([...describeNotes(notes), ...describeChanges(directory, result, changes)]);
        await importer.afterWrite?.(context, result, options);
        if (url === undefined) {
          context.out.object(
            { configs: result.configs.map(({ key, source }) => ({ key, source })), notes, ...changes },
            '',
          );
          return context.out.message(
            `To send the configs, run: cg apply ${quoteForShell(directory)}${context.targetFlags}`,
          );
        }
        const target = await readVerifyTarget(context, directory, options.apiKeyFile);
        reportVerification(context, target, await importer.verify(context, url, target, result, options));
      }),
    );

function describeNotes(notes: readonly ImportNote[]): readonly string[] {
  const lines = [
    ...notes.filter(({ kind }) => kind === 'skipped').map(({ subject, message }) => `Skipped ${subject}: ${message}`),
    ...notes.filter(({ kind }) => kind === 'warning').map(({ subject, message }) => `Warning: ${subject}: ${message}`),
  ];
  const hiddenCount = lines.length - maxPrintedNotes;
  return hiddenCount > 0 ? [...lines.slice(0, maxPrintedNotes), `The report has ${hiddenCount} more.`] : lines;
}

function describeChanges(
  directory: string,
  { configs, notes }: ImportResult,
  changes: FolderChanges,
): readonly string[] {
  const { written, removed, kept } = changes;
  const skippedCount = notes.filter(({ kind }) => kind === 'skipped').length;
  const outcome = `${formatCount(configs.length, 'config')}${skippedCount > 0 ? `, ${skippedCount} skipped` : ''}`;
  return [
    ...removed.map((name) => `Removed ${join(directory, name)}: the import no longer produces it.`),
    ...kept.map((name) => `Kept your change to ${join(directory, name)}.`),
    written.length + removed.length === 0
      ? `Nothing to change in ${directory} (${outcome}).`
      : `Imported into ${directory} (${outcome}). Read the report: ${join(directory, reportName)}`,
  ];
}
