import {
  capWarnings,
  findFlagRisks,
  findLostContent,
  findReferencesWithoutSecrets,
  findSecretRisks,
  findValueRisks,
  type HaltedConfig,
  isRepeat,
  parseContent,
} from '@config-guardian/values';
import { defineJobs } from '../../../common/threads/jobs';
import { parseWrite, type WriteTexts } from './write-texts';

export type HaltedTexts = Readonly<Record<keyof HaltedConfig, string | null>>;

const parseHalted = ({ original, candidate, before, after }: HaltedTexts): HaltedConfig => ({
  original: parseContent(original),
  candidate: parseContent(candidate),
  before: parseContent(before),
  after: parseContent(after),
});

/** These checks have their own thread, so that they cannot delay the jobs that writes depend on. */
export const riskJobs = defineJobs(
  __filename,
  {
    findLostContent: (write: WriteTexts) => findLostContent(parseWrite(write)),
    findValueRisks: (write: WriteTexts & { readonly isStored: boolean }) => findValueRisks(parseWrite(write), write),
    findReferencesWithoutSecrets: (write: WriteTexts) => findReferencesWithoutSecrets(parseWrite(write)),
    findFlagRisks: (write: WriteTexts) => findFlagRisks(parseWrite(write)),
    findSecretRisks: (write: WriteTexts & { readonly usedSecrets: readonly string[] }) =>
      capWarnings(findSecretRisks(parseWrite(write), new Set(write.usedSecrets))),
    isRepeat: (configs: readonly HaltedTexts[]) => isRepeat(configs.map(parseHalted)),
  },
  {
    maxWaiting: 64,
    separatesLargeInputs: true,
    ownerOf: (input: WriteTexts | readonly HaltedTexts[]) => ('projectId' in input ? input.projectId : undefined),
  },
);
