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
export interface DiffPath {
  readonly parent: DiffPath | null;
  /** The field name or index in the old document, and in the new one. */
  readonly old: string;
  readonly new: string;
  /** Whether this segment is an array index rather than a field name. */
  readonly isIndex: boolean;
  /** The JSON size of both pointers. */
  readonly bytes: number;
}

/** A changed value: either replaced as a whole, or described by nested differences. */
export interface Difference {
  readonly kind: Change['kind'];
  readonly path: DiffPath | null;
  readonly before: JsonValue;
  readonly after: JsonValue;
  readonly nested: readonly Difference[] | undefined;
  /** The number of changes that this difference reports. */
  readonly changes: number;
  readonly bytes: number;
}

interface DiffOutput {
  readonly patch: PatchOperation[];
  readonly changes: Change[];
}

/**
 * The fixed size of one change in the output:
 * `{"op":"replace","path":"","value":},{"pointer":"","kind":"changed","before":,"after":},`
 */
const overheadBytes = 90;
/** The size that one array index adds to a change: `"positions":[1],` */
const positionBytes = 16;

/** Measures the differences before writing any, and reports fewer, coarser ones if they exceed the limits. */
export class DiffPlan {
  constructor(
    private readonly limits: DiffLimits,
    private readonly bytesOf: (value: JsonValue) => number,
  ) {}

  path(parent: DiffPath | null, oldToken: string | number, newToken: string | number): DiffPath {
    const tokens = oldToken === newToken ? [oldToken] : [oldToken, newToken];
    const tokenBytes = tokens.map(bytesOfToken);
    const isIndex = typeof oldToken === 'number';
    // The old and the new pointer each grow by a slash and a token.
    const bytes = (tokenBytes[0] ?? 0) + (tokenBytes.at(-1) ?? 0) + 2 + (isIndex ? positionBytes : 0);
    return { parent, old: String(oldToken), new: String(newToken), isIndex, bytes: (parent?.bytes ?? 0) + bytes };
  }

  /** Describes a value that is added, removed or replaced as a whole. */
  change(kind: Change['kind'], diffPath: DiffPath | null, before: JsonValue, after: JsonValue): Difference {
    // The new value appears twice: in the patch and in the change list.
    const values = (kind === 'added' ? 0 : this.bytesOf(before)) + (kind === 'removed' ? 0 : 2 * this.bytesOf(after));
    const bytes = overheadBytes + (diffPath?.bytes ?? 0) + values;
    return { kind, path: diffPath, before, after, nested: undefined, changes: 1, bytes };
  }

  /**
   * Reports the differences inside a value. While they exceed the limits, the children with the most changes are
   * collapsed into single replacements, and finally the value itself.
   */
  nested(diffPath: DiffPath | null, before: JsonValue, after: JsonValue, children: readonly Difference[]): Difference {
    let [changeCount, bytes] = [0, 0];
    for (const child of children) {
      changeCount += child.changes;
      bytes += child.bytes;
    }
    const exceedsLimits = (): boolean => changeCount > this.limits.maxChanges || bytes > this.limits.maxBytes;
    const wholeReplacement = this.change('changed', diffPath, before, after);
    if (!exceedsLimits()) return { ...wholeReplacement, nested: children, changes: changeCount, bytes };
    const collapsed = new Map<Difference, Difference>();
    for (const child of children.filter(({ nested }) => nested).sort((a, b) => b.changes - a.changes)) {
      const coarse = this.change('changed', child.path, child.before, child.after);
      if (coarse.changes >= child.changes && coarse.bytes >= child.bytes) continue;
      collapsed.set(child, coarse);
      changeCount += coarse.changes - child.changes;
      bytes += coarse.bytes - child.bytes;
      if (!exceedsLimits())
        return { ...wholeReplacement, nested: children.map((a) => collapsed.get(a) ?? a), changes: changeCount, bytes };
    }
    return wholeReplacement;
  }

  write({ kind, path: diffPath, before, after, nested }: Difference, output: DiffOutput): void {
    if (nested) {
      for (const child of nested) this.write(child, output);
      return;
    }
    const path = pointerTo(diffPath, 'new');
    if (kind === 'removed') {
      output.patch.push({ op: 'remove', path });
      output.changes.push({ pointer: pointerTo(diffPath, 'old'), ...positionsIn(diffPath), kind, before });
    } else {
      output.patch.push({ op: kind === 'added' ? 'add' : 'replace', path, value: after });
      const location = { pointer: path, ...positionsIn(diffPath), kind };
      output.changes.push(kind === 'added' ? { ...location, after } : { ...location, before, after });
    }
  }
}

/** The size of a token inside a JSON string, without the two quotes. */
const bytesOfToken = (token: string | number): number =>
  typeof token === 'number' ? String(token).length : utf8Length(JSON.stringify(escapeToken(token))) - 2;

/** Lists the positions in the pointer whose tokens are array indexes. */
function positionsIn(diffPath: DiffPath | null): Pick<Change, 'positions'> {
  const isIndexFlags: boolean[] = [];
  for (let segment = diffPath; segment; segment = segment.parent) isIndexFlags.push(segment.isIndex);
  const positions = isIndexFlags.reverse().flatMap((isIndex, position) => (isIndex ? [position] : []));
  return positions.length > 0 ? { positions } : {};
}

function pointerTo(diffPath: DiffPath | null, side: 'old' | 'new'): string {
  const tokens: string[] = [];
  for (let segment = diffPath; segment; segment = segment.parent) tokens.push(escapeToken(segment[side]));
  return tokens
    .map((token) => `/${token}`)
    .reverse()
    .join('');
}
