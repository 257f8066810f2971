import { type ContentWrite, parseContent } from '@config-guardian/values';
import type { ConfigName } from '../../../common/config-name';

/** A write as it is sent to a thread, with its contents as canonical JSON. */
export interface WriteTexts extends ConfigName {
  readonly before: string | null;
  readonly after: string | null;
}

export const parseWrite = ({ projectId, key, before, after }: WriteTexts): ContentWrite => ({
  projectId,
  key,
  before: parseContent(before),
  after: parseContent(after) ?? null,
});
