import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { stop } from '../command-line/stopped';
import { escapeControls } from '../command-line/terminal-text';

interface Question {
  /** The option that gives the answer where there is no terminal. */
  readonly option: string;
  /** Do not show what is typed. */
  readonly isSecret?: true;
}

/** Lines that are pasted together arrive within this time. */
const pasteMs = 50;

/** Asks on the terminal. */
export async function ask(question: string, { option, isSecret }: Question): Promise<string> {
  if (process.stdin.isTTY !== true)
    stop('failed', `There is no terminal to ask on: give the ${question.toLowerCase()} with ${option}.`);
  const output = new Writable({
    write(chunk, _encoding, done) {
      if (!isSecret) process.stderr.write(chunk);
      done();
    },
  });
  const lines = createInterface({ input: process.stdin, output, terminal: true });
  // The terminal echoes what is typed until readline has taken over, so the question comes after that.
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
    // Nobody would see that only the first line of a key was taken.
    await wait(pasteMs);
    if (more.length === 0 && lines.line === '') return answer;
  } catch {
    return stop(given.signal.reason === 'interrupted' ? 'interrupted' : 'failed', ['', 'Nothing was changed.']);
  } finally {
    if (isSecret) process.stderr.write('\n');
    lines.close();
  }
  return stop('failed', `These were several lines, and one can be typed here. Nothing was changed. Use ${option}.`);
}

/** Whether the caller says yes on the terminal. Without one, nobody does. */
export async function agrees(question: string): Promise<boolean> {
  if (process.stdin.isTTY !== true) return false;
  return /^y(?:es)?$/i.test((await ask(`${question} (y/n)`, { option: '--yes' })).trim());
}

/** The first line of standard input. */
export async function readLine(): Promise<string> {
  return (await text(process.stdin)).replace(/^\ufeff/, '').split(/\r?\n/)[0] ?? '';
}
