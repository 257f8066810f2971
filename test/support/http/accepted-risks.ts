import { warningLevels } from '@config-guardian/values';

/** The query of a write that only sets up a test. Its content may be risky, such as empty or with a plain password. */
export const acceptingRisks = { accept: Object.keys(warningLevels).join(',') } as const;
