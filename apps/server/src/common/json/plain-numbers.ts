import { reject } from '../problems/rejected';
import { isExactNumber, isJsonArray, isJsonObject, RawNumber } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { ErrorList } from '../problems/input-errors';
import { appendShortened } from './shortened-pointers';

/**
 * Numbers inside a `content` field keep their original text. Other numbers are API parameters such as
 * `expectedVersion`, where `3.0` means 3; they are converted, or rejected if JavaScript cannot represent them exactly.
 */
export function withPlainNumbers(body: JsonValue): JsonValue {
  const errors = new ErrorList();
  const convert = (value: JsonValue, pointer: string): JsonValue => {
    if (value instanceof RawNumber) {
      if (!isExactNumber(value.text))
        errors.add({ pointer, message: `${shorten(value.text)} cannot be represented exactly` });
      return Number(value.text);
    }
    if (isJsonArray(value)) return value.map((item, index) => convert(item, appendShortened(pointer, index)));
    if (!isJsonObject(value)) return value;
    const fields = value as Record<string, JsonValue>;
    for (const name of Object.keys(fields))
      if (name !== 'content') fields[name] = convert(fields[name] ?? null, appendShortened(pointer, name));
    return fields;
  };
  const result = convert(body, '');
  const errorList = errors.toArray();
  if (errorList.length > 0) reject('value-not-representable', { detail: errorList[0]?.message, errors: errorList });
  return result;
}

const shorten = (token: string): string => (token.length > 60 ? `${token.slice(0, 60)}...` : token);
