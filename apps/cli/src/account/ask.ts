import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { stop } from '../command-line/stopped';
import { escapeControls } from '../command-line/terminal-text';

interface Question {
  /** The flag that supplies the value when there is no terminal. */
  readonly option: string;
  /** Hides the input. */
  readonly isSecret?: true;
}

/** Lines that are pasted together arrive within this interval. */
const pasteMs = 50;

/** Prompts for one line on the terminal. */
export async function ask(question: string, { option, isSecret }: Question): Promise<string> {
  if (process.stdin.isTTY !== true)
    stop('failed', `Cannot prompt without a terminal. Pass the ${question.toLowerCase()} with ${option}.`);
  const output = new Writable({
    write(chunk, _encoding, done) {
      if (!isSecret) process.stderr.write(chunk);
      done();
    },
  });
  const lines = createInterface({ input: process.stdin, output, terminal: true });
  // The terminal echoes input until readline takes over, so print the prompt only after that.
  const prompt = `${escapeControls(question)}: `;
  if (isSecret) process.stderr.write(prompt);
  const given = new AbortController();
  lines.once('SIGINT', () => given.abort('interrupted'));
  // Ctrl-D.
  lines.once('close', () => given.abort('failed'));
  const more: string[] = [];
  lines.on('line', (line) => void more.push(line));
  try {
    const answer = await lines.question(isSecret ? '' : prompt, { signal: given.signal });
    if (!isSecret) return answer;
    // The input is hidden, so the user would not notice if a pasted multi-line key were cut after its first line.
    await wait(pasteMs);
    if (more.length === 0 && lines.line === '') return answer;
  } catch {
    return stop(given.signal.reason === 'interrupted' ? 'interrupted' : 'failed', ['', 'Nothing was changed.']);
  } finally {
    if (isSecret) process.stderr.write('\n');
    lines.close();
  }
  return stop(
    'failed',
    `This prompt accepts only one line, so nothing was changed. Use ${option} for multi-line input.`,
  );
}

/** Asks a yes/no question. Returns false if there is no terminal. */
export async function agrees(question: string): Promise<boolean> {
  if (process.stdin.isTTY !== true) return false;
  return /^y(?:es)?$/i.test((await ask(`${question} (y/n)`, { option: '--yes' })).trim());
}

/** Reads the first line of standard input. */
export async function readLine(): Promise<string> {
  return (await text(process.stdin)).replace(/^\ufeff/, '').split(/\r?\n/)[0] ?? '';
}
