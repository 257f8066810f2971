import { terminalText } from '../command-line/terminal-text';
import { changesBetween, describeChanges } from './describe-changes';

it('prints one line per change and escapes control characters in names and values', () => {
  const changes = changesBetween({ port: 1 }, { port: 2, '\u001b[2J\n': 'right\u202eleft' });
  expect(terminalText(describeChanges(changes))).toBe('/port 1 → 2\n/\\u001b[2J\\n + "right\\u202eleft"\n');
});

it('shows where two long values differ', () => {
  const url = (host: string): string => `postgres://app@db/orders?${'option=1&'.repeat(30)}host=${host}`;
  const [line] = describeChanges(changesBetween(url('db.internal'), url('db.example')));
  expect(line).toMatch(/host=db\.internal" → .*host=db\.example"$/);
});
