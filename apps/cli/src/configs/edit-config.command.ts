import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isSameJsonValue, mergeDocuments } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Command } from 'commander';
import { Refusal } from '../api/refusal';
import type { Context } from '../command-line/command';
import { aCommand, running } from '../command-line/command';
import type { Signal } from '../command-line/signals';
import { shellCode, handlingSignals } from '../command-line/signals';
import { exitCodes, stop } from '../command-line/stopped';
import { hangingIndent, printMessage, terminalText, toLines } from '../command-line/terminal-text';
import { fileFormats } from '../files/extensions';
import { decodeFile } from '../files/file-text';
import { Mistake } from '../files/file-format';
import { replaceFile } from '../files/replace-file';
import { reasonOf } from '../files/system-error';
import { tellUnpromoted } from '../environments/sibling-environments';
import type { Project } from '../projects/find-project';
import type { Agreement } from '../requests/agreement-options';
import { takesAgreement } from '../requests/agreement-options';
import { changeOneOrRequest } from '../requests/leave-request';
import { tellReplacedTexts } from '../secrets/replaced-texts';
import { requireKey } from './config-place';
import type { StoredConfig } from './stored-config';
import { pathOf, requireConfig } from './stored-config';
import { changesBetween, describeChanges } from './describe-changes';

/** Why the edited text was rejected, and on which line. */
interface Reason {
  readonly message: string;
  readonly line?: number | undefined;
}

export const editCommand = (): Command =>
  takesAgreement(
    aCommand('edit', 'Edit a config in $VISUAL or $EDITOR', [
      'cg edit checkout',
      '# Edit as YAML, and open a change request',
      'cg edit checkout -o yaml --request',
    ]),
  )
    .argument('<key>', 'Config key')
    .addHelpText(
      'after',
      '\nUse -o yaml to edit as YAML. If the content is invalid, the editor reopens with the errors at the top.',
    )
    .action(
      running(async (context, key: string, options: Agreement) => {
        const { api, out, variables } = context;
        const project = await context.chosenProject();
        const held = await requireConfig(api, project, requireKey(key));
        const extension = out.format === 'yaml' ? 'yaml' : 'jsonc';
        const remark = extension === 'yaml' ? '#' : '//';
        const file = join(temporaryFolder(), `${key.slice(0, 100)}.${extension}`);
        let body = fileFormats[extension].write(held.content);
        let reasons: readonly Reason[] = [];
        for (;;) {
          const head = [
            `${key} in ${project.name}, version ${held.version}. Save and close the file to apply your changes.`,
          ];
          const height = head.length + reasons.length;
          head.push(...reasons.map(({ message, line }) => (line ? `Line ${line + height}: ${message}` : message)));
          const shown = terminalText(head.map((line) => `${remark} ${line}`)) + body;
          writeForEditor(file, shown);
          const code = await openEditor(variables, file);
          const { text } = decodeFile(readFileSync(file));
          if (code !== 0)
            stop(
              code === exitCodes.interrupted ? 'interrupted' : 'failed',
              `${code === 127 ? 'Editor not found. Set EDITOR.' : 'The editor exited with an error.'} Nothing ` +
                `was changed. Your edits are saved in ${file}`,
            );
          const lines = text.split('\n');
          const first = lines.findIndex((line) => !line.startsWith(remark));
          const saved = lines.slice(Math.max(first, 0)).join('\n');
          if (saved === body && reasons.length > 0)
            stop('differs', [...head.slice(1), `Nothing was changed. Your edits are saved in ${file}`]);
          body = saved;
          const outcome = await trying(file, () => change(context, project, { held, extension, body, options }));
          if (outcome === 'done') return rmSync(join(file, '..'), { recursive: true });
          reasons = outcome;
        }
      }),
    );

interface Edited {
  readonly held: StoredConfig;
  readonly extension: 'jsonc' | 'yaml';
  readonly body: string;
  readonly options: Agreement;
}

async function change(context: Context, project: Project, { held, extension, body, options }: Edited): Promise<void> {
  const { api, out } = context;
  const { note, emergency } = options;
  const edited = fileFormats[extension].read(body);
  for (let [now, content] = [held, edited]; ;) {
    if (isSameJsonValue(now.content, content)) return out.tell('Nothing was changed.');
    try {
      const [{ key }, changes] = [held, { content, expectedVersion: now.version }];
      const item = () => ({ projectId: project.id, key, operation: 'update', ...changes }) as const;
      const changed = await changeOneOrRequest(context, options, { title: `Change ${key}`, note, item }, () =>
        api.change<StoredConfig>('PUT', pathOf(project, key), { ...changes, note, emergency }),
      );
      if (!changed) return;
      const made = changesBetween(now.content, content);
      out.tell(hangingIndent([`Updated ${key} to version ${changed.version}.`, ...describeChanges(made)]));
      tellReplacedTexts(context, key, made);
      return await tellUnpromoted({ api, out }, project, [held.key]);
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== 'version-conflict') throw error;
      now = await requireConfig(api, project, held.key);
      content = withChangesOf(now, held, edited);
    }
  }
}

/** Merges the user's edits with a concurrent change. Fails if both changed the same field. */
function withChangesOf(now: StoredConfig, before: StoredConfig, edited: JsonValue): JsonValue {
  const { content = null, kept } = mergeDocuments(before.content, now.content, edited);
  if (kept.length === 0) return content;
  const places = kept.map(({ pointer }) => `${now.key}${pointer && `#${pointer}`}`).join(', ');
  return stop(
    'differs',
    `Nothing was changed: your edit conflicts with version ${now.version}, which also changed ${places}.`,
  );
}

function temporaryFolder(): string {
  try {
    return mkdtempSync(join(tmpdir(), 'cg-edit-'));
  } catch (error) {
    return stop('failed', `Cannot write to ${tmpdir()}: ${reasonOf(error as Error)}. Set TMPDIR to another directory.`);
  }
}

/** Replaces the file atomically, so that the user's edits survive a full disk. */
function writeForEditor(file: string, text: string): void {
  try {
    replaceFile(file, text, 0o600);
  } catch (error) {
    const isBegun = existsSync(file);
    if (!isBegun) rmSync(join(file, '..'), { recursive: true });
    const place = isBegun ? `Your edits are saved in ${file}` : 'Set TMPDIR to another directory.';
    stop('failed', `${(error as Error).message} Nothing was changed. ${place}`);
  }
}

/**
 * Returns the errors that the user can fix in the editor. For any other error, prints the path of the edited file and
 * rethrows.
 */
async function trying(file: string, work: () => Promise<void>): Promise<'done' | readonly Reason[]> {
  try {
    await work();
    return 'done';
  } catch (error) {
    if (error instanceof Mistake) return toLines(error.lines).map((message) => ({ message, line: error.line }));
    if (error instanceof Refusal && error.isOfContent && error.code !== 'version-conflict')
      return error.lines.map((message) => ({ message }));
    printMessage(`Your edits are saved in ${file}`);
    throw error;
  }
}

/** Resolves with the editor's exit code. */
async function openEditor(variables: NodeJS.ProcessEnv, file: string): Promise<number> {
  const editor = variables['VISUAL'] || variables['EDITOR'] || 'vi';
  // EDITOR may contain arguments: `code --wait`.
  const child = spawn('sh', ['-c', `${editor} "$1"`, 'cg', file], { stdio: 'inherit' });
  // Ctrl-C is meant for the editor. The edited file is kept either way.
  const forwardSignal = (signal: Signal): void => void (signal === 'SIGTERM' && child.kill(signal));
  const [code, signal] = (await handlingSignals(forwardSignal, () => once(child, 'close'))) as Parameters<
    typeof shellCode
  >;
  return shellCode(code, signal);
}
