import { closeSync, openSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { decodeDocument } from '@config-guardian/values/formats';
import { setTimeout as wait } from 'node:timers/promises';
import { ReadStream } from 'node:tty';
import { abortCommand } from './command-error';
import { inputLimits, readStandardInput } from './input-limit';
import { escapeControls, printMessage } from './terminal-text';

interface PromptOptions {
  /** The flag that supplies the value when there is no terminal. */
  readonly option: string;
  /** Hides the input. */
  readonly isSecret?: true;
  readonly input?: ReadStream;
}

/** Lines that are pasted together arrive within this interval. */
const pasteWindowMs = 50;
const terminalPath = '/dev/tty';

/** Prompts for one line on the terminal. */
export async function promptFor(
  label: string,
  { option, isSecret, input = process.stdin }: PromptOptions,
): Promise<string> {
  if (input.isTTY !== true)
    abortCommand('failed', `Cannot prompt without a terminal. Pass the ${label.toLowerCase()} with ${option}.`);
  const output = new Writable({
    write(chunk, _encoding, done) {
      if (!isSecret) process.stderr.write(chunk);
      done();
    },
  });
  const readline = createInterface({ input, output, terminal: true });
  // The terminal echoes input until readline takes over, so print the prompt only after that.
  const prompt = `${escapeControls(label)}: `;
  if (isSecret) process.stderr.write(prompt);
  const cancellation = new AbortController();
  readline.once('SIGINT', () => cancellation.abort('interrupted'));
  // Ctrl-D.
  readline.once('close', () => cancellation.abort('failed'));
  const extraLines: string[] = [];
  readline.on('line', (line) => void extraLines.push(line));
  try {
    const answer = await readline.question(isSecret ? '' : prompt, { signal: cancellation.signal });
    if (!isSecret) return answer;
    // The input is hidden, so the user would not notice if a pasted multi-line key were cut after its first line.
    await wait(pasteWindowMs);
    if (extraLines.length === 0 && readline.line === '') return answer;
  } catch {
    return abortCommand(cancellation.signal.reason === 'interrupted' ? 'interrupted' : 'failed', [
      '',
      'Nothing was changed.',
    ]);
  } finally {
    if (isSecret) process.stderr.write('\n');
    readline.close();
  }
  return abortCommand(
    'failed',
    `This prompt accepts only one line, so nothing was changed. Use ${option} for multi-line input.`,
  );
}

/** Asks a yes/no question. Returns false if there is no terminal. */
export async function confirm(label: string, input: ReadStream = process.stdin): Promise<boolean> {
  if (input.isTTY !== true) return false;
  return /^y(?:es)?$/i.test((await promptFor(`${label} (y/n)`, { option: '--yes', input })).trim());
}

/** Whether a user can answer questions, even if standard input has supplied a value. */
export function isInteractive(): boolean {
  // Some CI systems give their jobs a terminal.
  if (process.stderr.isTTY !== true || process.env['CI']) return false;
  if (!process.stdin.readableEnded) return process.stdin.isTTY === true;
  try {
    closeSync(openSync(terminalPath, 'r'));
    return true;
  } catch {
    return false;
  }
}

/** Asks a yes/no question, even if standard input has supplied a value. Requires `isInteractive()`. */
export async function confirmOnTerminal(label: string): Promise<boolean> {
  if (!process.stdin.readableEnded) return confirm(label);
  const terminal = new ReadStream(openSync(terminalPath, 'r'));
  return confirm(label, terminal).finally(() => terminal.destroy());
}

/** Describes an irreversible step and asks for confirmation. Without a terminal, fails and points to `--yes`. */
export async function requireConfirmation(question: string, description: readonly string[]): Promise<void> {
  if (process.stdin.isTTY !== true) abortCommand('failed', [...description, 'Add --yes to confirm.']);
  printMessage(description);
  if (!(await confirm(question))) abortCommand('failed', 'Nothing was changed.');
}

/** Reads the first line of standard input. */
export async function readLine(): Promise<string> {
  const bytes = await readStandardInput(inputLimits.value);
  if (!bytes) abortCommand('failed', `Standard input ${inputLimits.value.problem}`);
  try {
    return decodeDocument(bytes).text.split(/\r?\n/)[0] ?? '';
  } catch {
    return abortCommand('failed', 'Standard input is not valid UTF-8 text. Convert it to UTF-8.');
  }
}
