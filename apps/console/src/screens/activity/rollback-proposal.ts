import { api, type ApiSchemas, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import type { Proposal } from '../drafts/publish-items';

export interface RollbackTarget {
  readonly projectId: string;
  /** Either this or `lastGood` is required. */
  readonly at?: string;
  readonly lastGood?: true;
  /** Selects one of the changes at that time. */
  readonly index?: number;
  /** Undefined for all configs. */
  readonly keys?: readonly string[] | undefined;
}

const maxKeysPerRequest = 1_000;
const maxChangesetItems = 200;

/** Each response holds one changeset, in the order of the keys, so the next one continues after its last item. */
async function fetchParts(
  { projectId, at, lastGood, index, keys }: RollbackTarget,
  skipRemoved?: true,
): Promise<readonly Proposal[]> {
  const parts: Proposal[] = [];
  const fetchPart = async (range: Pick<ApiSchemas['RestoreDto'], 'keys' | 'after'>): Promise<string | undefined> => {
    const body = { ...(index === undefined ? { at, lastGood } : { index }), ...range, skipRemoved };
    const part = await dataOf(
      api.POST('/v1/projects/{projectId}/restorations', { params: { path: { projectId } }, body }),
    );
    parts.push(part);
    return part.hasMore ? part.items.at(-1)?.key : undefined;
  };
  if (!keys) for (let after = await fetchPart({}); after !== undefined;) after = await fetchPart({ after });
  else
    for (let start = 0; start < keys.length;) {
      const lastKey = await fetchPart({ keys: keys.slice(start, start + maxKeysPerRequest) });
      start = lastKey === undefined ? start + maxKeysPerRequest : keys.indexOf(lastKey) + 1;
    }
  return parts;
}

const fetchAvailableParts = (target: RollbackTarget): Promise<readonly Proposal[]> =>
  fetchParts(target).catch((error: unknown) => {
    if (!hasCode(error, 'version-gone')) throw error;
    // This is only a preview. `PublishItems` asks before it leaves a config out.
    return fetchParts(target, true);
  });

/** Proposes the rollbacks of different configs together, as one changeset if they fit. */
export async function proposeRollback(targets: readonly RollbackTarget[]): Promise<Proposal> {
  const parts = (await Promise.all(targets.map(fetchAvailableParts))).flat();
  const items = parts.flatMap((part) => part.items);
  const fitsInOne = items.length <= maxChangesetItems && !parts.some(({ hasMore }) => hasMore);
  const changedSecrets = [...new Set(parts.flatMap((part) => part.changedSecrets ?? []))];
  return {
    items,
    preview: parts.flatMap(({ preview }) => preview),
    hasMore: false,
    isRollback: true,
    batches: fitsInOne ? [items] : parts.map((part) => part.items),
    worseApps: parts.flatMap((part) => part.worseApps ?? []),
    changedSecrets,
    secretDetails: parts.flatMap((part) => part.secretDetails ?? []),
    linkedConfigs: parts.flatMap((part) => part.linkedConfigs ?? []),
    skippedKeys: [...new Set(parts.flatMap((part) => part.skippedKeys ?? []))],
  };
}
