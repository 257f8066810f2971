import type { QueryKey } from '@tanstack/react-query';
import { api, dataOf } from '../api/client';
import { persistently } from '../api/persistent-write';
import { queries } from '../api/queries';
import type { RequestDraft } from '../api/requests';
import { tellDone } from '../ui/notices';
import { tellRefusal } from './asked';

interface TakeBack {
  /** The query keys to invalidate afterwards. */
  readonly changes: readonly QueryKey[];
  /** The success message. */
  readonly done: string;
  /** Builds a change request for the undo, in case it requires approval. */
  readonly wanted: (changesetId: string) => Promise<RequestDraft>;
}

/** Undoes changesets from a notification's Undo button. Newest first, because each builds on the previous ones. */
export async function takeBack(changesetIds: readonly string[], { changes, done, wanted }: TakeBack): Promise<void> {
  let current = '';
  try {
    for (const changesetId of changesetIds.toReversed()) {
      current = changesetId;
      await persistently((header) =>
        dataOf(
          api.POST('/v1/changesets/{changesetId}/revert', { params: { path: { changesetId }, header }, body: {} }),
        ),
      );
    }
    tellDone(done);
  } catch (error) {
    tellRefusal(error, () => wanted(current));
  } finally {
    for (const queryKey of changes) void queries.invalidateQueries({ queryKey });
  }
}
