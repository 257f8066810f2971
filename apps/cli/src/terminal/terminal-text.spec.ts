import { terminalText } from './terminal-text';

describe('terminalText', () => {
  it('prints exactly one line per string', () => {
    expect(terminalText('a\nb')).toBe('a\\nb\n');
    expect(terminalText(['a\r', 'b\u2028\x85'])).toBe('a\\u000d\nb\\u2028\\u0085\n');
  });

  it('escapes ANSI sequences and bidirectional controls', () => {
    expect(terminalText('\x1b[31m\x9b\x7f\u202e\u2066\u200f')).toBe('\\u001b[31m\\u009b\\u007f\\u202e\\u2066\\u200f\n');
  });

  it('leaves non-Latin scripts, tabs and joined emoji unchanged', () => {
    const text = 'ü → 日本 שלום\t👩\u200d💻';
    expect(terminalText(text)).toBe(`${text}\n`);
  });
});
