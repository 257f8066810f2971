// Lists the fields that could be promoted from the right side of a comparison (the source) to the left (the target).
import {
  appendToken,
  type FieldMarks,
  fieldOf,
  hasFields,
  isJsonArray,
  jsonText,
  type MaybeJson,
  mergesByLines,
  parseContent,
  StructuralIds,
} from '@config-guardian/values';
import { defineJobs } from '../../common/threads/jobs';
import { permanentContentOf, type TemporaryContent } from '../../content/configs/permanent-content';
import { hasConstructs, templatesIn } from '../../content/secret-values/templates';

/** All contents are canonical JSON. */
export interface FieldSide {
  readonly content: string | null;
  /** The content without overrides, or null if the whole config is an override. */
  readonly base: string | null;
  /** True if the caller has no role in the base project. `base` then equals `content`. */
  readonly isBaseHidden?: boolean;
  readonly baseVersion: number | null;
  readonly hasTemplates: boolean;
  /** Null if the whole config is temporary. */
  readonly temporary: TemporaryContent | null;
}

interface FieldsJob {
  readonly left: FieldSide;
  readonly right: FieldSide;
  readonly maxBytes: number;
}

/** Returns the fields as JSON text, and the number of those that exceed `maxBytes`. */
export function listFields({ left, right, maxBytes }: FieldsJob): { readonly text: string; readonly omitted: number } {
  const ids = new StructuralIds();
  const isRightBehind = (right.baseVersion ?? Infinity) < (left.baseVersion ?? 0);
  const fields: string[] = [];
  let [bytes, count] = [0, 0];
  const visit = (values: readonly MaybeJson[], pointer: string): void => {
    const [before, after, leftBase, rightBase, permanent] = values;
    if (ids.isSame(before, after)) return;
    if (hasFields(before) && hasFields(after)) {
      for (const name of new Set([...Object.keys(before), ...Object.keys(after)])) {
        const children = values.map((value) => fieldOf(value, name));
        visit(children, appendToken(pointer, name));
      }
      return;
    }
    count += 1;
    if (bytes > maxBytes) return;
    const isLeftOverride = left.base === null || !ids.isSame(before, leftBase);
    const isRightOverride = right.base === null || !ids.isSame(after, rightBase);
    // An ordinary write takes a new `$template` for a template only if it has a placeholder.
    const changesKind = templatesIn(jsonText(after ?? null)).some((text) => hasConstructs(text) !== right.hasTemplates);
    const risk = findRisk({ left, right }, before, { isLeftOverride, isRightOverride });
    const marks: FieldMarks = {
      isOlder: isRightBehind && !isRightOverride,
      isLeftOverride,
      isRightOverride,
      ...(risk && { risk }),
      ...(changesKind && { obstacle: 'template' }),
      ...((permanentText === null || !ids.isSame(after, permanent)) && { obstacle: 'temporary' }),
    };
    const kind = before === undefined ? 'added' : after === undefined ? 'removed' : 'changed';
    const field = jsonText({ pointer, kind, before, after, ...marks });
    bytes += Buffer.byteLength(field) + 1;
    if (bytes <= maxBytes) fields.push(field);
  };
  const permanentText = right.temporary && permanentContentOf(right.temporary);
  visit([left.content, right.content, left.base, right.base, permanentText].map(parseContent), '');
  return { text: `[${fields.join()}]`, omitted: count - fields.length };
}

function findRisk(
  { left, right }: Pick<FieldsJob, 'left' | 'right'>,
  before: MaybeJson,
  { isLeftOverride, isRightOverride }: Pick<FieldMarks, 'isLeftOverride' | 'isRightOverride'>,
): FieldMarks['risk'] {
  const hasParts = isJsonArray(before) || mergesByLines(before);
  // On the same base version, a difference can only come from an override.
  if (left.isBaseHidden) return hasParts || left.baseVersion !== right.baseVersion ? 'unknown-overrides' : undefined;
  if (isLeftOverride) return hasParts ? 'replaces-override' : undefined;
  const followsBase = left.baseVersion !== null;
  return followsBase && !isRightOverride ? 'stops-following' : undefined;
}

export const fieldJobs = defineJobs(__filename, { listFields });
