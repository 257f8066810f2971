import type { Rules } from './field-rules';
import { followReference, schemaIn, rulesForValue } from './field-rules';

/** Whether the schema marks the value as sensitive. */
export const isConfidential = (rules: Rules): boolean =>
  [rules, followReference(rules), rulesForValue(rules, '')].some((each) => {
    const { writeOnly, format } = schemaIn(each);
    return writeOnly === true || format === 'password';
  });
