import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { EditSession, type PublishedVersion } from './edit-session';
import { deleteDraft, draftIdOf, draftOf, type StoredDraftKey } from './drafts';

/**
 * Opens a published config or schema for editing, using this tab's draft if there is one. An older draft keeps its base
 * version: publishing it on top of the current version would revert other users' changes.
 *
 * The session is created only once, so a newer version or a deletion never discards what the user is typing. To edit
 * something else, remount the component with a different React key.
 */
export function useEditSession(
  draftKey: StoredDraftKey,
  current: PublishedVersion | undefined,
  readVersion: (version: number) => Promise<PublishedVersion>,
) {
  const [draft, setDraft] = useState(() => draftOf(draftKey));
  const [editSession, setEditSession] = useState<EditSession>();
  const isBehind = draft !== undefined && current !== undefined && draft.baseVersion !== current.version;
  const { data, error, refetch } = useQuery({
    queryKey: ['draft base', draftIdOf(draftKey), draft?.baseVersion],
    queryFn: () => readVersion(draft?.baseVersion ?? 1),
    enabled: editSession === undefined && isBehind,
    staleTime: Infinity,
    // `readVersion` does its own retries.
    retry: false,
  });
  const initial = isBehind ? data : current;
  if (!editSession && initial) setEditSession(new EditSession(draftKey, initial));
  const discardDraft = (): void => {
    deleteDraft(draftKey);
    setDraft(undefined);
  };
  return { editSession, draft, error, retry: () => void refetch(), discardDraft };
}
