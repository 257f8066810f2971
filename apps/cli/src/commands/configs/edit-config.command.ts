import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  applyMergedEdits,
  formatOfFileName,
  isSameJsonValue,
  type JsonValue,
  mergeConcurrentEdits,
  mergeDocuments,
  mergeTextContents,
  pluralize,
  textOf,
} from '@config-guardian/values';
import type { Command } from 'commander';
import { ApiError } from '../../api/api-error';
import { confirm as askUser } from '../../terminal/prompt';
import { type Context, defineCommand, withContext } from '../shared/command';
import { type Signal, toShellExitCode, withSignalHandler } from '../../terminal/signals';
import { exitCodes, abortCommand } from '../../terminal/command-error';
import { hangingIndent, printMessage, terminalText, toLines } from '../../terminal/terminal-text';
import { fileFormats, readConfigFile } from '../../files/file-formats';
import { decodeFile } from '../../files/file-text';
import { readConfigBytes, readInput } from '../../files/input-file';
import { FormatError } from '../../files/file-format';
import { replaceFile } from '../../files/replace-file';
import { systemErrorReason } from '../../files/system-error';
import { remindToPromote } from '../shared/sibling-environments';
import type { Project } from '../../api/find-project';
import { type ChangeOptions, withChangeOptions } from '../change-requests/change-options';
import { applyOneOrOpenRequest } from '../change-requests/open-request';
import { yesOption } from '../shared/risky-changes';
import { warnAboutExposedValues } from '../secrets/reference-changes';
import { patchForEdit } from './config-patch';
import { requireKey } from '../../api/config-path';
import { configUrlPath, isShownAsPlainData, requireConfig, type StoredConfig } from '../shared/stored-config';
import { changesBetween, describeChanges } from '../shared/describe-changes';
import { findNewPasswords, offerSecrets } from '../secrets/offer-secrets';
import { findPasswordFields } from '../secrets/secret-fields';
import { withSecretFields } from '../secrets/store-secret-fields';

/** Why the edited text was rejected, and on which line. */
interface EditError {
  readonly message: string;
  readonly line?: number | undefined;
}

export const editCommand = (): Command =>
  withChangeOptions(
    defineCommand('edit', 'Edit a config in $VISUAL or $EDITOR', [
      'cg edit checkout',
      '# Edit a text config as it is',
      'cg edit nginx.conf',
      '# Edit as YAML, and open a change request',
      'cg edit checkout -o yaml --request',
    ]),
  )
    .argument('<key>', 'Config key')
    .addOption(yesOption())
    .addHelpText(
      'after',
      '\nUse -o yaml to edit as YAML. If the content is invalid, the editor reopens with the errors at the top.\n' +
        'A text config is edited as plain text, unless you use -o json or -o yaml.',
    )
    .action(
      withContext(async (context, key: string, options: ChangeOptions) => {
        const project = await context.currentProject();
        const original = await requireConfig(context.api, project, requireKey(key));
        const session = { context, project, original, options };
        const text = context.out.format === undefined ? editableText(original) : undefined;
        const file = await (text === undefined ? editValues(session) : editText(session, text));
        rmSync(join(file, '..'), { recursive: true });
      }),
    );

interface EditSession {
  readonly context: Context;
  readonly project: Project;
  readonly original: StoredConfig;
  readonly options: ChangeOptions;
}

/**
 * A string without a line break, such as a log level, is edited as JSON unless its key is a file name, because most
 * editors would append a newline to it.
 */
function editableText({ key, content, hasTemplates }: StoredConfig): string | undefined {
  const text = typeof content === 'string' || hasTemplates ? textOf(content) : undefined;
  return text?.includes('\n') || formatOfFileName(key) === 'text' ? text : undefined;
}

/** Edits the raw text, and returns the path of its file. Text has no comments, so errors are printed instead. */
async function editText(session: EditSession, text: string): Promise<string> {
  const { context, original } = session;
  const file = join(createTempFolder(), original.key.slice(-100));
  writeForEditor(file, text);
  for (;;) {
    await runEditor(context.env, file);
    const outcome = await collectEditErrors(file, async () => {
      const { value } = readConfigFile(file, readConfigBytes(file), 'text');
      const edited = typeof original.content === 'string' ? value : { $template: value };
      await saveEdit(session, edited);
    });
    if (outcome === 'done') return file;
    printMessage(outcome.map(({ message, line }) => (line ? `Line ${line}: ${message}` : message)));
    const keptHint = `Your edits are saved in ${file}`;
    const editsAgain = await askUser('Edit it again?').catch((error: unknown) => {
      printMessage(keptHint);
      throw error;
    });
    if (!editsAgain) abortCommand('differs', `Nothing was changed. ${keptHint}`);
  }
}

/** Edits the content as JSON or YAML, and returns the path of its file. */
async function editValues(session: EditSession): Promise<string> {
  const { context, project, original } = session;
  const { key } = original;
  const extension = context.out.format === 'yaml' ? 'yaml' : 'jsonc';
  const commentPrefix = extension === 'yaml' ? '#' : '//';
  const file = join(createTempFolder(), `${key.slice(0, 100)}.${extension}`);
  let body = fileFormats[extension].write(original.content);
  let errors: readonly EditError[] = [];
  for (;;) {
    const header = [
      `${key} in ${project.name}, version ${original.version}. Save and close the file to apply your changes.`,
    ];
    const headerHeight = header.length + errors.length;
    header.push(...errors.map(({ message, line }) => (line ? `Line ${line + headerHeight}: ${message}` : message)));
    writeForEditor(file, terminalText(header.map((line) => `${commentPrefix} ${line}`)) + body);
    await runEditor(context.env, file);
    const lines = decodeFile(await readInput(file)).text.split('\n');
    const firstBodyLine = lines.findIndex((line) => !line.startsWith(commentPrefix));
    const editedBody = lines.slice(Math.max(firstBodyLine, 0)).join('\n');
    if (editedBody === body && errors.length > 0)
      abortCommand('differs', [...header.slice(1), `Nothing was changed. Your edits are saved in ${file}`]);
    body = editedBody;
    const outcome = await collectEditErrors(file, () => saveValues(session, fileFormats[extension].read(editedBody)));
    if (outcome === 'done') return file;
    errors = outcome;
  }
}

async function saveValues(session: EditSession, value: JsonValue): Promise<void> {
  const { context, project, original } = session;
  const { key, content: before } = original;
  if (!(await offerSecrets(context, findNewPasswords({ key, before, after: value })))) return saveEdit(session, value);
  const write = { project, configPath: { key, tokens: [] }, value, fields: findPasswordFields(value, key, before) };
  await withSecretFields(context, write, (withReferences) => saveEdit(session, withReferences));
}

const advice = { 'placeholder-unresolved': 'To store a whole text as a template, use cg set --template.' };

async function saveEdit({ context, project, original, options }: EditSession, edited: JsonValue): Promise<void> {
  const { api, out } = context;
  const { note, emergency, confirm } = options;
  let current = original;
  let content = edited;
  for (;;) {
    if (isSameJsonValue(current.content, content)) return out.message('Nothing was changed.');
    try {
      const [{ key }, changes] = [original, { content, expectedVersion: current.version }];
      const config = { projectId: project.id, key };
      const update = { ...config, operation: 'update', ...changes } as const;
      const patch = patchForEdit(current.content, update);
      const change = { title: `Change ${key}`, note, item: update, patch, advice };
      const updatedConfig = await applyOneOrOpenRequest(context, options, change, (query) =>
        api.change<StoredConfig>('PUT', configUrlPath(project, key), { ...changes, note, emergency, confirm }, query),
      );
      if (!updatedConfig) return;
      const appliedChanges = changesBetween(current.content, content);
      out.message(
        hangingIndent([
          `Updated ${key} to version ${updatedConfig.version}.`,
          ...describeChanges(appliedChanges, { key, isPlainData: isShownAsPlainData(updatedConfig) }),
        ]),
      );
      warnAboutExposedValues(context, key, appliedChanges);
      return await remindToPromote({ api, out }, project, [original.key]);
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 'version-conflict') throw error;
      current = await requireConfig(api, project, original.key);
      content = mergeConcurrentChange(current, original, edited);
    }
  }
}

/** Merges the user's edits with a concurrent change. Fails if both changed the same field, or the same lines of a text. */
function mergeConcurrentChange(current: StoredConfig, original: StoredConfig, edited: JsonValue): JsonValue {
  const { key, version } = current;
  const abortWithConflict = (part: string): never =>
    abortCommand(
      'differs',
      `Nothing was changed: your edit conflicts with version ${version}, which also changed ${part}.`,
    );
  const sides = { base: original.content, ours: edited, theirs: current.content };
  const text = mergeTextContents(sides);
  if (text) {
    const lines = text.conflicts.map(({ line }) => line);
    if (lines.length === 0) return text.content;
    return abortWithConflict(`${pluralize(lines.length, 'line')} ${lines.join(', ')} of ${key}`);
  }
  const merged = mergeConcurrentEdits(sides);
  // Merging into a temporary list or added object would end its expiry, and the response does not say which those are.
  const { conflicts } = current.until ? mergeDocuments(sides, null) : merged;
  if (conflicts.length === 0) return applyMergedEdits(current.content, merged);
  return abortWithConflict(conflicts.map(({ pointer }) => `${key}${pointer && `#${pointer}`}`).join(', '));
}

function createTempFolder(): string {
  try {
    return mkdtempSync(join(tmpdir(), 'cg-edit-'));
  } catch (error) {
    return abortCommand(
      'failed',
      `Cannot write to ${tmpdir()}: ${systemErrorReason(error as Error)}. Set TMPDIR to another directory.`,
    );
  }
}

/** Replaces the file atomically, so that the user's edits survive a full disk. */
function writeForEditor(file: string, text: string): void {
  try {
    replaceFile(file, text, 0o600);
  } catch (error) {
    const hasEdits = existsSync(file);
    if (!hasEdits) rmSync(join(file, '..'), { recursive: true });
    const hint = hasEdits ? `Your edits are saved in ${file}` : 'Set TMPDIR to another directory.';
    abortCommand('failed', `${(error as Error).message} Nothing was changed. ${hint}`);
  }
}

/**
 * Returns the errors that the user can fix in the editor. For any other error, prints the path of the edited file and
 * rethrows.
 */
async function collectEditErrors(file: string, work: () => Promise<void>): Promise<'done' | readonly EditError[]> {
  try {
    await work();
    return 'done';
  } catch (error) {
    if (error instanceof FormatError) return toLines(error.lines).map((message) => ({ message, line: error.line }));
    if (error instanceof ApiError && error.isContentError && error.code !== 'version-conflict')
      return error.lines.map((message) => ({ message }));
    printMessage(`Your edits are saved in ${file}`);
    throw error;
  }
}

/** Opens the file in the user's editor. Fails if the editor exits with an error. */
async function runEditor(env: NodeJS.ProcessEnv, file: string): Promise<void> {
  const editor = env['VISUAL'] || env['EDITOR'] || 'vi';
  // EDITOR may contain arguments: `code --wait`.
  const child = spawn('sh', ['-c', `${editor} "$1"`, 'cg', file], { stdio: 'inherit' });
  // Ctrl-C is meant for the editor. The edited file is kept either way.
  const forwardSignal = (signal: Signal): void => void (signal === 'SIGTERM' && child.kill(signal));
  const [code, signal] = (await withSignalHandler(forwardSignal, () => once(child, 'close'))) as Parameters<
    typeof toShellExitCode
  >;
  const exitCode = toShellExitCode(code, signal);
  if (exitCode !== 0)
    abortCommand(
      exitCode === exitCodes.interrupted ? 'interrupted' : 'failed',
      `${exitCode === 127 ? 'Editor not found. Set EDITOR.' : 'The editor exited with an error.'} Nothing ` +
        `was changed. Your edits are saved in ${file}`,
    );
}
