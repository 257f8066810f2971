import { utf8Length } from './utf8-length';
import type { Change, PatchOperation } from './json-patch';
import { escapeToken } from '../json/json-pointer';
import type { JsonValue } from '../json/json-value';

export interface DiffLimits {
  readonly maxChanges: number;
  /** The combined JSON size of the patch and the change list. */
  readonly maxBytes: number;
}

/** A value's path in the old and the new document. Pointers are built only for the changes that are reported. */
export interface Place {
  readonly parent: Place | null;
  readonly old: string;
  readonly now: string;
  /** Whether this segment is an array index rather than a field name. */
  readonly isPosition: boolean;
  /** The JSON size of both pointers. */
  readonly bytes: number;
}

/** A changed value: either replaced as a whole, or described by nested differences. */
export interface Difference {
  readonly kind: Change['kind'];
  readonly place: Place | null;
  readonly before: JsonValue;
  readonly after: JsonValue;
  readonly within: readonly Difference[] | undefined;
  readonly changes: number;
  readonly bytes: number;
}

interface Lists {
  readonly patch: PatchOperation[];
  readonly changes: Change[];
}

/** `{"op":"replace","path":"","value":},{"pointer":"","kind":"changed","before":,"after":},` */
const bytesOfFrame = 90;
/** `"positions":[1],` */
const bytesOfPosition = 16;

/** Measures the differences before writing any, and reports fewer, coarser ones if they exceed the limits. */
export class DiffPlan {
  constructor(
    private readonly limits: DiffLimits,
    private readonly bytesOf: (value: JsonValue) => number,
  ) {}

  place(parent: Place | null, old: string | number, now: string | number): Place {
    const tokens = old === now ? [old] : [old, now];
    const own = tokens.map((token) =>
      typeof token === 'number' ? String(token).length : utf8Length(JSON.stringify(escapeToken(token))) - 2,
    );
    const isPosition = typeof old === 'number';
    const bytes = (own[0] ?? 0) + (own.at(-1) ?? 0) + 2 + (isPosition ? bytesOfPosition : 0);
    return { parent, old: String(old), now: String(now), isPosition, bytes: (parent?.bytes ?? 0) + bytes };
  }

  change(kind: Change['kind'], place: Place | null, before: JsonValue, after: JsonValue): Difference {
    const values = (kind === 'added' ? 0 : this.bytesOf(before)) + (kind === 'removed' ? 0 : 2 * this.bytesOf(after));
    const bytes = bytesOfFrame + (place?.bytes ?? 0) + values;
    return { kind, place, before, after, within: undefined, changes: 1, bytes };
  }

  /**
   * Reports the differences inside a value. While they exceed the limits, the children with the most changes are
   * collapsed into single replacements, and finally the value itself.
   */
  within(place: Place | null, before: JsonValue, after: JsonValue, found: readonly Difference[]): Difference {
    let [changes, bytes] = [0, 0];
    for (const each of found) {
      changes += each.changes;
      bytes += each.bytes;
    }
    const exceeds = (): boolean => changes > this.limits.maxChanges || bytes > this.limits.maxBytes;
    const whole = this.change('changed', place, before, after);
    if (!exceeds()) return { ...whole, within: found, changes, bytes };
    const told = new Map<Difference, Difference>();
    for (const each of found.filter(({ within }) => within).sort((one, other) => other.changes - one.changes)) {
      const coarse = this.change('changed', each.place, each.before, each.after);
      if (coarse.changes >= each.changes && coarse.bytes >= each.bytes) continue;
      told.set(each, coarse);
      changes += coarse.changes - each.changes;
      bytes += coarse.bytes - each.bytes;
      if (!exceeds()) return { ...whole, within: found.map((one) => told.get(one) ?? one), changes, bytes };
    }
    return whole;
  }

  write({ kind, place, before, after, within }: Difference, lists: Lists): void {
    if (within) {
      for (const each of within) this.write(each, lists);
      return;
    }
    const path = pointerTo(place, 'now');
    if (kind === 'removed') {
      lists.patch.push({ op: 'remove', path });
      lists.changes.push({ pointer: pointerTo(place, 'old'), ...positionsIn(place), kind, before });
    } else {
      lists.patch.push({ op: kind === 'added' ? 'add' : 'replace', path, value: after });
      const about = { pointer: path, ...positionsIn(place), kind };
      lists.changes.push(kind === 'added' ? { ...about, after } : { ...about, before, after });
    }
  }
}

function positionsIn(place: Place | null): Pick<Change, 'positions'> {
  const parts: boolean[] = [];
  for (let at = place; at; at = at.parent) parts.push(at.isPosition);
  const positions = parts.reverse().flatMap((isPosition, part) => (isPosition ? [part] : []));
  return positions.length > 0 ? { positions } : {};
}

function pointerTo(place: Place | null, side: 'old' | 'now'): string {
  const tokens: string[] = [];
  for (let at = place; at; at = at.parent) tokens.push(escapeToken(at[side]));
  return tokens
    .map((token) => `/${token}`)
    .reverse()
    .join('');
}
