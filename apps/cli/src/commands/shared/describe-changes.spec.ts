import type { JsonValue } from '@config-guardian/values';
import { terminalText } from '../../terminal/terminal-text';
import { changesBetween, describeChanges, describePreviewedChange } from './describe-changes';

it('prints one line per change and escapes control characters in names and values', () => {
  const changes = changesBetween({ port: 1 }, { port: 2, '\u001b[2J\n': 'right\u202eleft' });
  expect(terminalText(describeChanges(changes, { key: 'app' }))).toBe(
    '/port 1 → 2\n/\\u001b[2J\\n + "right\\u202eleft"\n',
  );
});

it('shows where two long values differ', () => {
  const url = (host: string): string => `postgres://app@db/orders?${'option=1&'.repeat(30)}host=${host}`;
  const [line] = describeChanges(changesBetween(url('db.internal'), url('db.example')), { key: 'app' });
  expect(line).toMatch(/host=db\.internal" → .*host=db\.example"$/);
});

it('masks the preview of a config that is itself a password', () => {
  const change = { pointer: '', kind: 'changed', isCut: false, before: 'k3Jx9Qm2', after: 'p8Zt4Lw7' } as const;
  expect(describePreviewedChange(change, { key: 'db-password' })).toEqual(['"********" → "********"']);
  const hunks = [{ beforeLine: 1, afterLine: 1, lines: ['-k3Jx9Qm2\n', '+p8Zt4Lw7\n'], isCut: false }];
  expect(describePreviewedChange({ ...change, hunks }, { key: 'db-password' }).slice(1)).toEqual([
    '-********',
    '+********',
  ]);
});

describe('multiline text', () => {
  const diff = (before: JsonValue, after: JsonValue): string =>
    terminalText(describeChanges(changesBetween(before, after), { key: 'app' }));

  it('prints a unified diff with three lines of context', () => {
    expect(diff('1\n2\n3\n4\n5\n6\n', '1\n2\n3\n4\nfive\n6\n')).toBe('@@ -2,5 +2,5 @@\n 2\n 3\n 4\n-5\n+five\n 6\n');
  });

  it('names the path of a text inside an object, and says that it was added', () => {
    expect(diff({}, { ca: 'a\n' })).toBe('/ca (added)\n  @@ -0,0 +1,1 @@\n  +a\n');
  });

  it.each([
    ['line endings', 'a\n', 'a\r\n', '-a\n+a\\u000d\n'],
    ['the last newline', 'a\n', 'a', '-a\n+a\n\\ No newline at end of file\n'],
    ['the byte-order mark', 'a\n', '\ufeffa\n', '-a\n+\\ufeffa\n'],
    ['a control character', 'a\n', '\u001b[2Ja\n', '-a\n+\\u001b[2Ja\n'],
  ])('shows a change of only %s', (_name, before, after, lines) => {
    expect(diff(before, after)).toBe(`@@ -1,1 +1,1 @@\n${lines}`);
  });

  it('mentions CRLF once if all lines end with it', () => {
    expect(diff('a\r\n', 'b\r\n')).toBe('@@ -1,1 +1,1 @@ CRLF\n-a\n+b\n');
  });

  it('heads the diff of two templates with the path of the template', () => {
    const [before, after] = [{ $template: 'a\n' }, { $template: 'b\n' }];
    expect(diff(before, after)).toBe('(template)\n@@ -1,1 +1,1 @@\n-a\n+b\n');
    expect(diff({ ca: before }, { ca: after })).toMatch(/^\/ca \(template\)\n {2}@@/);
  });

  it('reports that the same text becomes a template', () => {
    expect(diff('{{secret a}}\n', { $template: '{{secret a}}\n' })).toBe('(plain text becomes a template)\n');
  });
});

it('shows plain $template data in a preview as data', () => {
  const hunks = [{ beforeLine: 1, afterLine: 1, lines: ['+a\n'] }];
  const added = { pointer: '/body', kind: 'added', after: { $template: 'a\n' }, isCut: false, hunks } as const;
  expect(describePreviewedChange(added, { key: 'app', isPlainData: true })).toEqual(['/body + {"$template":"a\\n"}']);
  const changed = { pointer: '/body/$template', kind: 'changed', isCut: true, hunks } as const;
  expect(describePreviewedChange(changed, { key: 'app', isPlainData: true })[0]).toBe('/body/$template');
});
