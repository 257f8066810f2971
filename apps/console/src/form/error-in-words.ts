import type { Shapes } from '../api/client';
import { placeOf } from '../ui/change-list';
import { patternInWords } from './pattern-in-words';

const kinds: Readonly<Record<string, string>> = {
  integer: 'an integer',
  number: 'a number',
  string: 'text',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
  null: 'null',
};

type ContentError = Pick<Shapes['ContentErrorDto'], 'message' | 'types' | 'pattern'>;
type PlacedError = ContentError & Pick<Shapes['InputErrorDto'], 'keyword' | 'missing'> & { readonly pointer: string };

/** Rewords a validation error in plain language, e.g. "must be an integer". */
export function errorInWords({ message, types, pattern }: ContentError): string {
  if (types) return `must be ${types.map((type) => kinds[type] ?? type).join(' or ')}`;
  const words = pattern === undefined ? undefined : patternInWords(pattern);
  return words === undefined ? message : `must be ${words}`;
}

/** Like `formatContentError`, but with the path: `retry › max must be an integer`. */
export function placedErrorInWords(error: PlacedError): string {
  const { pointer, keyword, missing } = error;
  const isMissing = keyword === 'required' && missing !== undefined;
  const words = isMissing ? `is missing the required field ${JSON.stringify(missing)}` : errorInWords(error);
  return `${pointer === '' ? 'The value' : placeOf(pointer)} ${words}`;
}
