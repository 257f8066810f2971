import { describeDuplicateProperties } from '@config-guardian/protocols';
import { createWarning, findMisspelledFields, parseStored, type Warning } from '@config-guardian/values';
import { defineJobs } from '../../../common/threads/jobs';
import { parseWrite, type WriteTexts } from './write-texts';

/** Two fields can be one Spring property only if a name has `.`, `[`, `-`, `_` or an uppercase letter. */
export const mayHaveDuplicateProperties = (content: string): boolean => /[.[A-Z_-][^".[A-Z_-]*":/.test(content);

function findHints(texts: WriteTexts): readonly Warning[] {
  const write = parseWrite(texts);
  const duplicates = mayHaveDuplicateProperties(texts.after ?? '')
    ? describeDuplicateProperties(write.key, write.after)
    : [];
  return [
    ...findMisspelledFields(write),
    ...duplicates.map((message) => createWarning('spring-property-duplicated', write, message)),
  ];
}

/** Hints have their own thread, so that they never delay the checks for risks. */
export const hintJobs = defineJobs(
  __filename,
  {
    findHints,
    findSpringWarnings: ({ key, content }: Readonly<Record<'key' | 'content', string>>) =>
      describeDuplicateProperties(key, parseStored(content)),
  },
  { maxWaiting: 64, separatesLargeInputs: true },
);
