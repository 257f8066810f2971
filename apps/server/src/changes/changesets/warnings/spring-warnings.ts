import { describeDuplicateProperties } from '@config-guardian/protocols';
import { parseStored } from '@config-guardian/values';

/** Spring reads `{"a.b":1}` and `{"a":{"b":2}}` as one property. Only names with `.` or `[` can collide like this. */
export const mayHaveDuplicateProperties = (content: string): boolean => /[.[][^".[]*":/.test(content);

export const findSpringWarnings = (config: { readonly key: string; readonly content: string }): readonly string[] =>
  describeDuplicateProperties(config.key, parseStored(config.content));
