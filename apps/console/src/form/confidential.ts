import type { Subschema } from './subschema';
import { followReference, keywordsOf, subschemaForValue } from './subschema';

/** Whether the schema marks the value as sensitive. */
export const isConfidential = (subschema: Subschema): boolean =>
  [subschema, followReference(subschema), subschemaForValue(subschema, '')].some((each) => {
    const { writeOnly, format } = keywordsOf(each);
    return writeOnly === true || format === 'password';
  });
