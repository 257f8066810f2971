import { describeDuplicateProperties } from '@config-guardian/protocols';
import {
  capWarnings,
  createWarning,
  findContentHints,
  findEmptying,
  findSecretRisks,
  isRepeat,
  parseContent,
  parseStored,
} from '@config-guardian/values';
import type { ContentWrite, HaltedConfig, Warning } from '@config-guardian/values';
import type { ConfigName } from '../../../common/config-name';
import { defineJobs } from '../../../common/threads/jobs';

interface WriteTexts extends ConfigName {
  readonly before: string | null;
  readonly after: string | null;
}

export type HaltedTexts = Readonly<Record<keyof HaltedConfig, string | null>>;

const parseWrite = ({ projectId, key, before, after }: WriteTexts): ContentWrite => ({
  projectId,
  key,
  before: parseContent(before),
  after: parseContent(after) ?? null,
});

/** Two fields can be one Spring property only if a name has `.`, `[`, `-`, `_` or an uppercase letter. */
export const mayHaveDuplicateProperties = (content: string): boolean => /[.[A-Z_-][^".[A-Z_-]*":/.test(content);

function findHints(texts: WriteTexts): readonly Warning[] {
  const write = parseWrite(texts);
  const duplicates = describeDuplicateProperties(write.key, write.after).map((message) =>
    createWarning('spring-property-duplicated', write, message),
  );
  return capWarnings([...findContentHints(write), ...duplicates]);
}

const parseHalted = ({ original, candidate, before, after }: HaltedTexts): HaltedConfig => ({
  original: parseContent(original),
  candidate: parseContent(candidate),
  before: parseContent(before),
  after: parseContent(after),
});

/** These checks have their own thread, so that they cannot delay the jobs that writes depend on. */
export const warningJobs = defineJobs(
  __filename,
  {
    findEmptying: (write: WriteTexts) => findEmptying(parseWrite(write)),
    findSecretRisks: (write: WriteTexts & { readonly usedSecrets: readonly string[] }) =>
      capWarnings(findSecretRisks(parseWrite(write), new Set(write.usedSecrets))),
    findHints,
    findSpringWarnings: ({ key, content }: Readonly<Record<'key' | 'content', string>>) =>
      describeDuplicateProperties(key, parseStored(content)),
    isRepeat: (configs: readonly HaltedTexts[]) => isRepeat(configs.map(parseHalted)),
  },
  { maxWaiting: 64 },
);
