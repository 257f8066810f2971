import { terminalText } from './terminal-text';

describe('terminalText', () => {
  it('prints exactly one line per string', () => {
    expect(terminalText('a\nb')).toBe('a\\nb\n');
    expect(terminalText(['a\r', 'b\u2028\x85'])).toBe('a\\u000d\nb\\u2028\\u0085\n');
  });

  it('escapes ANSI sequences and bidirectional controls', () => {
    expect(terminalText('\x1b[31m\x9b\x7f\u202e\u2066\u200f')).toBe('\\u001b[31m\\u009b\\u007f\\u202e\\u2066\\u200f\n');
  });

  it.each([
    ['  ::error::x a has an older version', '  \\u003a:error::x a has an older version'],
    ['::add-mask x::a', '\\u003a:add-mask x::a'],
    ['web ##vso[task.complete]', 'web \\u0023#vso[task.complete]'],
    ['web ###[error]x ##teamcity[a]', 'web #\\u0023#[error]x \\u0023#teamcity[a]'],
  ])('escapes the command to a CI runner in %s', (line, escaped) => {
    expect(terminalText(line)).toBe(`${escaped}\n`);
  });

  it.each(['::1  fe80::2', 'use std::io::Read', '## Heading [1]'])('does not mistake %s for a command', (line) => {
    expect(terminalText(line)).toBe(`${line}\n`);
  });

  it('leaves non-Latin scripts, tabs and joined emoji unchanged', () => {
    const text = 'ü → 日本 שלום\t👩\u200d💻';
    expect(terminalText(text)).toBe(`${text}\n`);
  });
});
