import type { ChangeRequestDetail } from '../../api/change-requests';
import { isSchemaChanged } from '../../ui/change-list';

export type RequestedItem = ChangeRequestDetail['items'][number];
export type ChangeGroup = readonly [RequestedItem, ...RequestedItem[]];

/** Everything that a reviewer decides on, except the config's name. Values are compared as text, and in full. */
function signatureOf(item: RequestedItem): string {
  const { operation, changes, patch, previousSchema, schema, errors } = item;
  return JSON.stringify([
    operation,
    item.contentRemoved,
    item.isPlainData,
    item.expectedVersion === item.currentVersion,
    operation !== 'delete' &&
      changes.map(({ pointer, positions, before, after }) => [pointer, positions, before?.text, after?.text]),
    patch?.map(({ op, path, value }) => [op, path, value?.text]),
    (previousSchema === null || isSchemaChanged(previousSchema, schema)) && [previousSchema, schema],
    errors.map(({ pointer, message }) => [pointer?.replace(/^\/items\/\d+/, ''), message]),
  ]);
}

/** Groups the items that make the same change. The smallest groups come first, so that exceptions are read first. */
export function groupEqualChanges(items: readonly RequestedItem[]): readonly ChangeGroup[] {
  const groups = new Map<string, ChangeGroup>();
  for (const item of items) {
    const signature = signatureOf(item);
    const group = groups.get(signature);
    groups.set(signature, group ? [...group, item] : [item]);
  }
  return [...groups.values()].sort((a, b) => a.length - b.length);
}
