import type { Compared } from '../../api/comparison';
import { changesBetween } from '../../json/json-changes';
import { kindOf, parseJson } from '../../json/json-tree';

/** A value of a config on both sides, as JSON. A missing text stands for no value. */
export interface SideBySide {
  readonly pointer: string;
  /** Which parts of the pointer are positions in lists. */
  readonly positions?: readonly number[] | undefined;
  readonly left?: string | undefined;
  readonly right?: string | undefined;
}

const nothing = parseJson('{}').root;

/** Of a config that only one side has, each member is a value of its own, which is easier to read. */
export function valuesOf({ changes }: Pick<Compared, 'changes'>): readonly SideBySide[] {
  const [only] = changes;
  const [left, right] = [only?.before?.text, only?.after?.text];
  if (changes.length === 1 && only?.pointer === '' && (left === undefined) !== (right === undefined)) {
    const whole = parseJson(left ?? right ?? '').root;
    if (nothing && whole && kindOf(whole) === 'object')
      return changesBetween(nothing, whole).map(({ after, ...place }) =>
        left === undefined ? { ...place, right: after } : { ...place, left: after },
      );
  }
  return changes.map(({ pointer, positions, before, after }) => ({
    ...{ pointer, positions },
    ...{ left: before?.text, right: after?.text },
  }));
}

type Side = Compared['left'];

/**
 * Whether a value is known to belong to this place alone: a promotion neither takes it along nor changes it. Combined
 * overrides do not say which values they are.
 */
export const isOwn = (side: Side, pointer: string): boolean =>
  side?.ownValuesCombined === undefined &&
  (side?.ownValues?.some((own) => `${pointer}/`.startsWith(`${own}/`)) ?? false);

/** Whether a promotion from left to right would bring anything. */
export function canArrive({ left, right, changes }: Compared): boolean {
  if (!left) return right?.baseVersion !== undefined && right.ownValues?.length === 0;
  if (right && left.schema.id !== right.schema.id) return true;
  return changes.some(({ pointer }) => !isOwn(left, pointer) && !isOwn(right, pointer));
}
