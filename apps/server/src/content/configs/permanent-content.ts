import { applyInverse, type Inverse, jsonText, type MaybeJson, moveLines, parseStored } from '@config-guardian/values';
import { defineJobs } from '../../common/threads/jobs';

export interface TemporaryContent {
  readonly content: string;
  /** The serialized inverses of the config's temporary changes, in order of expiry. */
  readonly inverses: readonly string[];
}

/** Returns the content with the original values in place of temporary ones, or null if the config itself is temporary. */
export function permanentContentOf({ content, inverses }: TemporaryContent): string | null {
  const current = parseStored(content);
  const permanent = inverses.reduce<MaybeJson>(
    (value, inverse) => applyInverse(moveLines(parseStored(inverse) as Inverse, current, value), value),
    current,
  );
  return permanent === undefined ? null : jsonText(permanent);
}

export const listJobs = defineJobs(__filename, { permanentContentOf }, { maxWaiting: 64 });
