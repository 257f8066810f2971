import { execFileSync } from 'node:child_process';
import { shellWord } from './shell-word';
import { terminalText } from './terminal-text';

it.each(['web#/port', "o'neil@example.com", '$(id) `id` "x"', '\\', '~', '*', '-x', ''])(
  '%j is one word, which a shell takes as it is',
  (text) => expect(execFileSync('sh', ['-c', `printf %s ${shellWord(text)}`, 'sh']).toString()).toBe(text),
);

it('keeps control characters through printing and pasting into bash', () => {
  const text = "two\nlines \x1b[2J o'neil \\n";
  expect(execFileSync('bash', ['-c', terminalText(`printf %s ${shellWord(text)}`)]).toString()).toBe(text);
});

it('leaves a plain word without quotes', () => {
  expect(shellWord('ada@example.com')).toBe('ada@example.com');
});
