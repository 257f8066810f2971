import { JsonText } from '../../json/json-text';
import { groupEqualChanges, type RequestedItem } from './change-groups';

const [oldValue, newValue] = ['1', '9007199254740992'];
const schema = { id: 's', name: 'service', version: 1 };
const change = (before: string, after: string, pointer = '/limit') =>
  ({
    pointer,
    kind: 'changed',
    before: new JsonText(before),
    after: new JsonText(after),
  }) as RequestedItem['changes'][number];
const item = (key: string, fields: Partial<RequestedItem> = {}): RequestedItem => ({
  projectId: 'shop',
  key,
  operation: 'update',
  expectedVersion: 1,
  currentVersion: 1,
  previousSchema: schema,
  schema,
  content: new JsonText(`{"name":"${key}","limit":${newValue}}`),
  changes: [change(oldValue, newValue)],
  errors: [],
  ...fields,
});
const groupedKeys = (...items: RequestedItem[]) => groupEqualChanges(items).map((group) => group.map(({ key }) => key));

it('groups the same edit of configs with other projects, versions and schemas', () => {
  const other = { ...schema, id: 'other' };
  const fields = { projectId: 'mail', expectedVersion: 7, currentVersion: 7, previousSchema: other, schema: other };
  expect(groupedKeys(item('a'), item('b', fields))).toEqual([['a', 'b']]);
});

it.each<[string, Partial<RequestedItem>]>([
  ['a new value that rounds to the same number', { changes: [change(oldValue, '9007199254740993')] }],
  ['another old value', { changes: [change('2', newValue)] }],
  ['another path', { changes: [change(oldValue, newValue, '/max')] }],
  ['an additional change', { changes: [change(oldValue, newValue), change('false', 'true', '/debug')] }],
  ['a patch operation without a diff', { patch: [{ op: 'replace', path: '/debug', value: new JsonText('true') }] }],
  ['a new schema', { schema: { ...schema, id: 'other' } }],
  ['another operation', { operation: 'rollback' }],
  ['an error', { errors: [{ pointer: '/items/1/content/limit', message: 'is too high' }] }],
  ['a newer version', { currentVersion: 2 }],
])('lists a config with %s separately, and first', (_name, fields) => {
  expect(groupedKeys(item('a'), item('odd', fields), item('b'))).toEqual([['odd'], ['a', 'b']]);
});
