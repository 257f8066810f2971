import type { QueryKey } from '@tanstack/react-query';
import { api, dataOf } from '../api/client';
import { retryWrite } from '../api/retry-write';
import { queryClient } from '../api/queries';
import type { ChangeRequestInput } from '../api/change-requests';
import { notifySuccess } from '../ui/notices';
import { notifyRejection } from './request-notices';

interface UndoOptions {
  /** The query keys to invalidate afterwards. */
  readonly queryKeys: readonly QueryKey[];
  /** The success message. */
  readonly successMessage: string;
  /** Builds a change request for the undo, in case it requires approval. */
  readonly buildRequest: (changesetId: string) => Promise<ChangeRequestInput>;
}

/** Undoes changesets from a notification's Undo button. Newest first, because each builds on the previous ones. */
export async function undoChangesets(
  changesetIds: readonly string[],
  { queryKeys, successMessage, buildRequest }: UndoOptions,
): Promise<void> {
  let currentChangesetId = '';
  try {
    for (const changesetId of changesetIds.toReversed()) {
      currentChangesetId = changesetId;
      await retryWrite((header) =>
        dataOf(
          api.POST('/v1/changesets/{changesetId}/revert', { params: { path: { changesetId }, header }, body: {} }),
        ),
      );
    }
    notifySuccess(successMessage);
  } catch (error) {
    notifyRejection(error, () => buildRequest(currentChangesetId));
  } finally {
    for (const queryKey of queryKeys) void queryClient.invalidateQueries({ queryKey });
  }
}
