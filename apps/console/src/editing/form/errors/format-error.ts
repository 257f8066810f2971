import type { ApiSchemas } from '../../../api/client';
import { formatPointer } from '../../../json/pointer-labels';
import { describePattern } from '../../schema/describe-pattern';

const typeNames: Readonly<Record<string, string>> = {
  integer: 'an integer',
  number: 'a number',
  string: 'text',
  boolean: 'true or false',
  array: 'a list',
  object: 'an object',
  null: 'null',
};

type ContentError = Pick<ApiSchemas['ContentErrorDto'], 'message' | 'types' | 'pattern'>;
type ErrorWithPath = ContentError &
  Pick<ApiSchemas['InputErrorDto'], 'keyword' | 'missing'> & { readonly pointer: string };

/** Rewords a validation error in plain language, e.g. "must be an integer". */
export function formatContentError({ message, types, pattern }: ContentError): string {
  if (types) return `must be ${types.map((type) => typeNames[type] ?? type).join(' or ')}`;
  const description = pattern === undefined ? undefined : describePattern(pattern);
  return description === undefined ? message : `must be ${description}`;
}

/** Like `formatContentError`, but with the path: `retry › max must be an integer`. */
export function formatErrorWithPath(error: ErrorWithPath): string {
  const { pointer, keyword, missing } = error;
  const isMissing = keyword === 'required' && missing !== undefined;
  const description = isMissing
    ? `is missing the required field ${JSON.stringify(missing)}`
    : formatContentError(error);
  return `${pointer === '' ? 'The value' : formatPointer(pointer)} ${description}`;
}
