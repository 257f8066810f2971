import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { formatCount } from '@config-guardian/values';
import { type Context, withContext } from '../shared/command';
import { type Finding, acceptOption, createRisk, withAdvice, yesOption } from '../shared/risky-changes';
import { abortCommand } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { FormatError } from '../../files/file-format';
import { parseConfigFile, parseDirectory, readFiles } from '../gitops/directory/local-configs';
import { importFolderName } from '../gitops/plan/proposed-schemas';
import type { EarlierKeys } from './config-keys';
import { type EntryForms, formsName, parseForms } from './entry-forms';
import { readExport } from './export-file';
import { type FolderFiles, formatCommand, keysInReport, reportName, toFolderFiles } from './folder-files';
import type { ImportedConfig, ImportNote, ImportResult } from './import-result';
import { warnAboutPlainPasswords } from './plain-passwords';
import { readVerifyTarget, reportVerification, type Verification, type VerifyTarget } from './verification';
import { type FolderChanges, readIfExists, readLastCommand, writeFolder } from './write-folder';
import { findNewPasswords, offerSecrets } from '../secrets/offer-secrets';
import { canHoldReferences, findPasswordFiles, withSecretFiles } from '../secrets/secret-files';

export interface ImportOptions {
  readonly secrets?: true;
  readonly out: string;
  readonly force?: true;
  readonly verify?: string;
  readonly apiKeyFile?: string;
}

type EarlierFiles = ReadonlyMap<string, string | undefined>;

interface LastImport {
  readonly keys: EarlierKeys;
  readonly forms: EntryForms;
}

export interface Importer<Options, Result extends ImportResult> {
  /** Converts the command's argument. It must not write files. */
  read(context: Context, input: string, options: Options, last: LastImport): Result | Promise<Result>;
  /** Runs after the folder was written and before the verification. `earlier` has the previous `extraFiles`. */
  afterWrite?(context: Context, result: Result, options: Options, earlier: EarlierFiles): void | Promise<void>;
  /** Compares the old server, which `--verify` names, with the target. */
  verify(context: Context, url: string, target: VerifyTarget, result: Result, options: Options): Promise<Verification>;
}

/** Further notes appear only in the report file. */
const maxPrintedNotes = 20;

/** These options decide how a source is divided into configs, so they must be the same for every import into a folder. */
const layoutFlags = new Set(['--depth', '--keep-text', '--namespace', '--search-paths']);

const describeLayout = (command: Command): readonly string[] =>
  command.options.flatMap((option) => {
    const value = command.getOptionValue(option.attributeName()) as string | number | true | string[] | undefined;
    if (!layoutFlags.has(option.long ?? '') || value === undefined) return [];
    return value === true ? `${option.long}` : `${option.long} ${quoteForShell(String(value))}`;
  });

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
    .option('--force', 'Overwrite edits, except secrets, or another import. Keeps copies in DIR/.cg')
    .option('--secrets', "Move passwords into the project's secrets, and write references to them into the files")
    .addOption(acceptOption())
    .addOption(yesOption())
    .action(
      withContext(async (context, input: string, options: Options) => {
        const { out: directory, force = false, verify: url } = options;
        const result = await importer.read(context, input, options, await readLastImport(directory, command));
        const notes = [...result.notes, ...warnAboutPlainPasswords(result.configs)];
        if (result.configs.length === 0)
          abortCommand('differs', [...describeNotes(notes), `Nothing was written: ${input} has nothing to import.`]);

        const folder = toFolderFiles(command.name(), { ...result, notes }, describeLayout(command));
        const movesPasswords = await reviewImport(context, folder, result, options);
        const earlierFiles = readExtraFiles(directory, result);
        const changes = writeFolder(directory, folder, force);
        if (movesPasswords) await movePasswords(context, directory, folder);
        const editedConfigs = readEditedConfigs(directory, folder, result);
        const remainingNotes = [...result.notes, ...warnAboutPlainPasswords(editedConfigs)];
        context.out.message([
          ...describeNotes(remainingNotes.filter(({ kind }) => kind !== 'skipped')),
          ...describeChanges(directory, result, changes),
        ]);
        await importer.afterWrite?.(context, result, options, earlierFiles);

        if (url === undefined) {
          const configs = result.configs.map(({ key, source }) => ({ key, source }));
          context.out.object({ configs, notes: remainingNotes, ...changes }, '');
          const applyCommand = `cg apply ${quoteForShell(directory)}${context.targetFlags}`;
          return context.out.message(`To send the configs, run: ${applyCommand}`);
        }
        const target = await readVerifyTarget(context, directory, options.apiKeyFile);
        reportVerification(context, target, await importer.verify(context, url, target, result, options));
      }),
    );

/** Settles the risks before anything is written. Returns whether passwords are to be moved into secrets. */
async function reviewImport(
  context: Context,
  folder: FolderFiles,
  result: ImportResult,
  options: ImportOptions,
): Promise<boolean> {
  const earlier = new Map(readEditedConfigs(options.out, folder, result).map(({ key, content }) => [key, content]));
  const passwords = result.configs.flatMap(({ key, content }) =>
    findNewPasswords({ key, before: earlier.get(key), after: content }),
  );
  const movableKeys = new Set(folder.configFiles.filter(canHoldReferences).map(({ key }) => key));
  const movable = passwords.filter(({ key = '' }) => movableKeys.has(key));
  const inTexts = passwords.filter((password) => !movable.includes(password));
  const movesPasswords = options.secrets ?? (await offerSecrets(context, movable));
  // Without a project, the passwords would stay in the files.
  if (movesPasswords) await context.currentProject();
  await context.risks.review([
    ...findSkippedEntries(result.notes),
    ...withAdvice(movesPasswords ? [] : movable, {
      'plain-password': 'To move passwords into secrets, add --secrets --project NAME.',
    }),
    ...withAdvice(inTexts, {
      'plain-password':
        'For a text file, accept this risk, and make the file a template before you commit or apply it.',
    }),
  ]);
  return movesPasswords;
}

function findSkippedEntries(notes: readonly ImportNote[]): readonly Finding[] {
  return notes
    .filter(({ kind }) => kind === 'skipped')
    .map(({ subject, message }) => createRisk('import-incomplete', `Skipped ${subject}: ${message}`));
}

async function movePasswords(context: Context, directory: string, { configFiles }: FolderFiles): Promise<void> {
  const keys = configFiles.map(({ key }) => key);
  const files = [...readFiles(directory, keys).configs.values()].filter(canHoldReferences);
  await withSecretFiles(context, await findPasswordFiles(context, files), () => Promise.resolve());
}

function readExtraFiles(directory: string, { extraFiles = {} }: ImportResult): EarlierFiles {
  const read = (name: string): string | undefined => readIfExists(join(directory, importFolderName, name))?.toString();
  return new Map(Object.keys(extraFiles).map((name) => [name, read(name)]));
}

async function readLastImport(directory: string, command: Command): Promise<LastImport> {
  const formsPath = join(directory, formsName);
  const hasSameLayout = readLastCommand(directory) === formatCommand(command.name(), describeLayout(command));
  return {
    keys: keysInReport(readIfExists(join(directory, reportName))?.toString() ?? ''),
    forms: hasSameLayout && existsSync(formsPath) ? await readExport(formsPath, parseForms) : new Map(),
  };
}

/** Returns the configs as the folder has them now, where passwords may have been replaced with secrets. */
const readEditedConfigs = (directory: string, folder: FolderFiles, { configs }: ImportResult): ImportedConfig[] =>
  configs.flatMap((config, index) => {
    const file = folder.configFiles[index];
    const bytes = file && readIfExists(join(directory, file.name));
    if (!bytes) return [];
    if (folder.files.get(file.name)?.equals(bytes)) return config;
    try {
      return { ...config, content: parseConfigFile(file, bytes).value };
    } catch (error) {
      if (error instanceof FormatError) return config;
      throw error;
    }
  });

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
  const { written, removed, kept, merged, keptSecrets } = changes;
  const skippedCount = notes.filter(({ kind }) => kind === 'skipped').length;
  const outcome = `${formatCount(configs.length, 'config')}${skippedCount > 0 ? `, ${skippedCount} skipped` : ''}`;
  return [
    ...removed
      .filter((name) => !name.startsWith(importFolderName))
      .map((name) => `Removed ${join(directory, name)}: the import no longer produces it.`),
    ...kept.map((name) => `Kept your change to ${join(directory, name)}.`),
    ...merged.map((name) => `Merged the source's changes with yours in ${join(directory, name)}.`),
    ...keptSecrets.map(
      ({ file, pointer, name }) =>
        `Warning: ${join(directory, file)}${pointer && `#${pointer}`}: Kept the secret ${name}, which does not follow the source. ` +
        `If the value has changed there, run: cg secret set ${quoteForShell(name)}`,
    ),
    written.length + removed.length === 0
      ? `Nothing to change in ${directory} (${outcome}).`
      : `Imported into ${directory} (${outcome}). Read the report: ${join(directory, reportName)}`,
  ];
}
