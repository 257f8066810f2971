import {
  type JsonValue,
  MalformedJson,
  parseJson,
  type ParseLimits,
  UnrepresentableJson,
} from '@config-guardian/values';
import { describeErrors, reject } from '../problems/rejected';

/** `parseJson` for client input. Throws `malformed-json` or `value-not-representable`. */
export function parseReceived(text: string, limits: ParseLimits): JsonValue {
  try {
    return parseJson(text, limits);
  } catch (error) {
    if (error instanceof MalformedJson) reject('malformed-json', error.message);
    if (error instanceof UnrepresentableJson)
      reject('value-not-representable', { detail: describeErrors(error.problems), errors: error.problems });
    throw error;
  }
}
