import { execFileSync } from 'node:child_process';
import { itUnless, withoutTools } from '../../../../test/support/runner/skip-reasons';
import { quoteForShell } from './shell-quoting';
import { terminalText } from './terminal-text';

it.each(['web#/port', "o'neil@example.com", '$(id) `id` "x"', '\\', '~', '*', '-x', ''])(
  'quotes %j so that a shell reads it as one literal word',
  (text) => expect(execFileSync('sh', ['-c', `printf %s ${quoteForShell(text)}`, 'sh']).toString()).toBe(text),
);

itUnless(withoutTools('bash'), 'preserves control characters when printed and pasted into bash', () => {
  const text = "two\nlines \x1b[2J o'neil \\n";
  expect(execFileSync('bash', ['-c', terminalText(`printf %s ${quoteForShell(text)}`)]).toString()).toBe(text);
});

it('does not quote a plain word', () => {
  expect(quoteForShell('ada@example.com')).toBe('ada@example.com');
});
