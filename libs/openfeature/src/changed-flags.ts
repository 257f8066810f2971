import { isDeepStrictEqual } from 'node:util';
import type { ConfigChange } from '@config-guardian/client';
import { isContainer, tokenOf, valueAt } from './flag-place';

/** Lists every flag whose value has changed: the config itself and each differing path, in both naming forms. */
export function findChangedFlags({ key, before, after }: ConfigChange): readonly string[] {
  const changed = [{ pointer: '', before, after }];
  // The loop also visits the entries that it adds.
  for (const one of changed) {
    const members = new Set([one.before, one.after].filter(isContainer).flatMap(Object.keys));
    for (const member of members) {
      const [was, is] = [valueAt(one.before, [member]), valueAt(one.after, [member])];
      const pointer = `${one.pointer}/${tokenOf(member)}`;
      if (!isDeepStrictEqual(was, is)) changed.push({ pointer, before: was, after: is });
    }
  }
  return changed.flatMap(({ pointer }) => (pointer === '' ? key : [`${key}#${pointer}`, key + pointer]));
}
