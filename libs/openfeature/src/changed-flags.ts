import { isDeepStrictEqual } from 'node:util';
import type { ConfigChange } from '@config-guardian/client';
import { isContainer, escapeToken, valueAt } from './flag-path';

/** Lists every flag whose value has changed: the config itself and each differing path, in both naming forms. */
export function findChangedFlags({ key, before, after }: ConfigChange): readonly string[] {
  const changed = [{ pointer: '', before, after }];
  // The loop also visits the entries that it adds.
  for (const entry of changed) {
    const fields = new Set([entry.before, entry.after].filter(isContainer).flatMap(Object.keys));
    for (const field of fields) {
      const [oldValue, newValue] = [valueAt(entry.before, [field]), valueAt(entry.after, [field])];
      const pointer = `${entry.pointer}/${escapeToken(field)}`;
      if (!isDeepStrictEqual(oldValue, newValue)) changed.push({ pointer, before: oldValue, after: newValue });
    }
  }
  return changed.flatMap(({ pointer }) => (pointer === '' ? key : [`${key}#${pointer}`, key + pointer]));
}
