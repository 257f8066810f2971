import { api, dataOf } from '../../api/client';
import { messageOf } from '../../api/problem';
import { retryWrite } from '../../api/retry-write';

export interface ShareTarget {
  readonly sourceProjectId: string;
  readonly consumerId: string;
  readonly consumerName: string;
  /** Whether the user is an admin of the consumer. */
  readonly canLink: boolean;
}

export interface ShareOutcome {
  readonly consumerName: string;
  readonly state: 'linked' | 'shared' | 'failed';
  /** The reason why the next step failed. */
  readonly reason?: string;
}

export async function linkConfig(key: string, consumerId: string, sourceProjectId: string): Promise<void> {
  const path = { projectId: consumerId, key };
  await retryWrite((header) =>
    dataOf(api.PUT('/v1/projects/{projectId}/links/{key}', { params: { path, header }, body: { sourceProjectId } })),
  );
}

/** Shares a config, and links it too if the user may. It never throws, so that one consumer does not stop the others. */
export async function shareAndLink(key: string, target: ShareTarget): Promise<ShareOutcome> {
  const { sourceProjectId, consumerId, consumerName, canLink } = target;
  try {
    const path = { projectId: sourceProjectId, key, consumerId };
    const { isLinked } = await retryWrite((header) =>
      dataOf(api.PUT('/v1/projects/{projectId}/shares/{key}/{consumerId}', { params: { path, header } })),
    );
    if (isLinked) return { consumerName, state: 'linked' };
  } catch (error) {
    return { consumerName, state: 'failed', reason: messageOf(error) };
  }
  if (!canLink) return { consumerName, state: 'shared' };
  try {
    await linkConfig(key, consumerId, sourceProjectId);
    return { consumerName, state: 'linked' };
  } catch (error) {
    return { consumerName, state: 'shared', reason: messageOf(error) };
  }
}
