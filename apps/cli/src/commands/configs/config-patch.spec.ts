import { type JsonValue, tokensOf } from '@config-guardian/values';
import { patchForEdit, patchForSet } from './config-patch';
import { withValue } from '../../api/config-path';

const target = { projectId: 'shop', key: 'menu', expectedVersion: 3 };
const before = { on: false, limits: { min: 1, max: 2 }, hosts: ['a'] };

function set(pointer: string, value: JsonValue, includesUnchanged = false) {
  const tokens = tokensOf(pointer) ?? [];
  const content = withValue(before, { key: 'menu', tokens }, value);
  return patchForSet(before, { ...target, content }, { tokens, value, includesUnchanged });
}

it.each([
  ['/on', false, 'add'],
  ['/new', 1, 'add'],
  ['/hosts/0', 'b', 'replace'],
  ['/hosts/-', 'b', 'add'],
  ['/hosts', ['a'], 'add'],
  ['/limits', { $secret: 'limits' }, 'add'],
  ['', 1, 'replace'],
])('sets %j to %j with one %s, for any version', (path, value, op) => {
  expect(set(path, value)).toEqual({
    projectId: 'shop',
    key: 'menu',
    operation: 'patch',
    patch: [{ op, path, value }],
  });
});

it('patches an object value by value, and names its unchanged values on request', () => {
  const changed = { op: 'replace', path: '/limits/max', value: 5 };
  expect(set('/limits', { min: 1, max: 5 })).toMatchObject({ expectedVersion: 3, patch: [changed] });
  expect(set('/limits', { min: 1, max: 5 }, true)?.patch).toEqual([
    changed,
    { op: 'add', path: '/limits/min', value: 1 },
  ]);
});

it('has no patch for an edit of more than 1,000 values', () => {
  const filledWith = (value: number) => Object.fromEntries(Array.from({ length: 1_001 }, (_, n) => [`f${n}`, value]));
  expect(patchForEdit(filledWith(0), { ...target, content: filledWith(1) })).toBeUndefined();
});

it.each<[JsonValue, JsonValue]>([
  ['a\nb\n', 'a\nB\n'],
  [{ $template: 'a\nb\n' }, { $template: 'a\nB\n' }],
])('edits the text %j with one replacement for the version that was read', (text, value) => {
  const update = { ...target, content: value };
  const item = { ...target, operation: 'patch', patch: [{ op: 'replace', path: '', value }] };
  expect(patchForEdit(text, update)).toEqual(item);
  expect(patchForSet(text, update, { tokens: [], value, includesUnchanged: true })).toEqual(item);
});
