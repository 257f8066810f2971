import { getOwnField, isJsonObject, isSameJsonValue, type MaybeJson, parseContent } from '@config-guardian/values';

/** An earlier change led from `original` to `candidate`, and a new one leads from `before` to `after`. */
type Contents = Readonly<Record<'original' | 'candidate' | 'before' | 'after', string | null>>;

/** Whether the new change sets or removes a value as the earlier one did. A list or text counts as one value. */
export const repeatsValue = ({ original, candidate, before, after }: Contents): boolean =>
  repeats([original, candidate, before, after].map(parseContent));

function repeats(values: readonly MaybeJson[]): boolean {
  const [original, candidate, before, after] = values;
  if (isSame(original, candidate) || isSame(before, after)) return false;
  if (!isJsonObject(original) || !isJsonObject(candidate)) return isSame(candidate, after);
  return Object.keys({ ...original, ...candidate }).some((name) =>
    repeats(values.map((value) => (isJsonObject(value) ? getOwnField(value, name) : undefined))),
  );
}

type LaterContents = Readonly<Record<'original' | 'candidate' | 'current', string | null>>;

/** Whether every value that an earlier change would have replaced has been replaced since, in each of its configs. */
export const hasSetAllFields = (configs: readonly LaterContents[]): boolean =>
  configs.every(({ original, candidate, current }) => hasSetAll([original, candidate, current].map(parseContent)));

function hasSetAll(values: readonly MaybeJson[]): boolean {
  const [original, candidate, current] = values;
  if (isSame(original, candidate)) return true;
  if (!isJsonObject(original) || !isJsonObject(candidate) || !isJsonObject(current)) return !isSame(original, current);
  return Object.keys({ ...original, ...candidate }).every((name) =>
    hasSetAll([original, candidate, current].map((value) => getOwnField(value, name))),
  );
}

const isSame = (a: MaybeJson, b: MaybeJson): boolean =>
  a === undefined || b === undefined ? a === b : isSameJsonValue(a, b);
