import type { Compared } from '../../api/comparison';
import { changesBetween } from '../../json/json-changes';
import { kindOf, parseJson } from '../../json/json-tree';
import { resolvesToString } from '../../json/secret-references';

/** One value of a config on both sides, as JSON. `left` or `right` is undefined if the value is not set on that side. */
export interface ComparedValue {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[] | undefined;
  readonly left?: string | undefined;
  readonly right?: string | undefined;
}

const emptyObject = parseJson('{}').root;

/** The differing values. A config that exists on only one side is listed field by field, which is easier to read. */
export function listDifferingValues({ changes }: Pick<Compared, 'changes'>): readonly ComparedValue[] {
  const [firstChange] = changes;
  const [left, right] = [firstChange?.before?.text, firstChange?.after?.text];
  if (changes.length === 1 && firstChange?.pointer === '' && (left === undefined) !== (right === undefined)) {
    const content = parseJson(left ?? right ?? '').root;
    if (emptyObject && content && kindOf(content) === 'object' && !resolvesToString(content))
      return changesBetween(emptyObject, content).map(({ after, ...location }) =>
        left === undefined ? { ...location, right: after } : { ...location, left: after },
      );
  }
  return changes.map(({ pointer, positions, before, after }) => ({
    pointer,
    positions,
    left: before?.text,
    right: after?.text,
  }));
}

/** A rollback has nothing to write to such a config, because it does not restore the values of secrets. */
export const differsOnlyInSecrets = ({ changedSecrets, changes, left, right }: Compared): boolean =>
  changedSecrets !== undefined && changes.length === 0 && left?.schema.id === right?.schema.id;
