import { describeDuplicateProperties } from '@config-guardian/protocols';
import { parseStored } from '@config-guardian/values';

/** Fields share a Spring property only through a name with a dot or a bracket, so most contents need no parsing. */
export const hasFlatNames = (content: string): boolean => /[.[][^".[]*":/.test(content);

export const findSpringWarnings = ({
  key,
  content,
}: {
  readonly key: string;
  readonly content: string;
}): readonly string[] => describeDuplicateProperties(key, parseStored(content));
