import {
  applyInverse,
  followBase,
  moveLines,
  parseContent,
  parseInverse,
  rebaseInverse,
  serializeOrNull,
} from '@config-guardian/values';
import { inExpiryOrder } from '../write-gate/temporary-values.rules';
import type { OwnershipFields } from '../write-gate/value-ownership.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { type BaseVersionField, baseVersionOf } from './config-base.rules';
import { configs } from './tables/configs.table';

export interface PlannedWrite extends BaseVersionField {
  readonly projectId: string;
  readonly key: string;
  readonly planned?: Pick<OwnershipFields, 'releases'> | undefined;
}

/** Yields the content that each running temporary change of the config would restore after a write, in order of expiry. */
export async function* contentsAfterExpiries(
  state: StateView,
  write: PlannedWrite,
  newContent: string,
  readBase: (version: number | null) => Promise<string | null>,
): AsyncGenerator<{ readonly requestId: string; readonly content: string }> {
  const rows = inExpiryOrder(state, write).filter(({ requestId }) => requestId !== write.planned?.releases);
  if (rows.length === 0) return;
  const before = parseContent(state.of(configs).get(write.projectId, write.key)?.content);
  const after = parseContent(newContent);
  const baseVersion = write.baseVersion === undefined ? baseVersionOf(state, write) : write.baseVersion;
  let value = after;
  for (const row of rows) {
    let remaining = moveLines(rebaseInverse(parseInverse(row.inverse), before, after).remaining, after, value);
    if (!remaining) continue;
    if (baseVersion !== row.baseVersion && baseVersion !== row.promotedVersion)
      remaining = followBase(
        remaining,
        parseContent(await readBase(row.baseVersion)),
        parseContent(await readBase(baseVersion)),
        value,
      );
    value = applyInverse(remaining, value);
    const content = serializeOrNull(value);
    if (content !== null) yield { requestId: row.requestId, content };
  }
}
