import type { Activity } from '../../api/activity';
import { JsonText } from '../../json/json-text';
import { previewChanges } from './change-preview';

const change = (pointer: string, kind: string, before?: string, after?: string) => ({
  pointer,
  kind,
  isCut: false,
  ...(before !== undefined && { before: new JsonText(before) }),
  ...(after !== undefined && { after: new JsonText(after) }),
});
const item = (key: string, ...changes: readonly object[]) => ({ key, changes }) as unknown as Activity['items'][number];

describe('previewChanges', () => {
  it('shows exact old and new values, and a placeholder for long ones', () => {
    const items = [
      item('app', change('/a', 'changed', '1.0', '2'), change('/b', 'added'), change('/c', 'removed', '3')),
    ];
    expect(previewChanges({ items, configs: 1 })).toEqual([
      { pointer: '/a', before: '1.0', after: '2' },
      { pointer: '/b', after: '(a long value)' },
      { pointer: '/c', before: '3' },
    ]);
  });

  it('prefixes the key if several configs changed, and omits the content of a new config', () => {
    const items = [
      item('app', change('/a', 'added', undefined, '1')),
      item('new', change('', 'added', undefined, '{}')),
    ];
    expect(previewChanges({ items, configs: 2 })).toEqual([{ pointer: '/app/a', after: '1' }]);
  });
});
