import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Published } from './config-editing';
import { ConfigEditing } from './config-editing';
import type { Place } from './drafts';
import { draftOf, dropDraft } from './drafts';

/**
 * Opens a published config or schema for editing, using this tab's draft if there is one. An older draft keeps its base
 * version: publishing it on top of the current version would revert other users' changes.
 *
 * The session is created only once, so a newer version or a deletion never discards what the user is typing. To edit
 * something else, remount the component with a different React key.
 */
export function useOpening(
  place: Place,
  current: Published | undefined,
  readVersion: (version: number) => Promise<Published>,
  requested?: string,
) {
  const [draft, setDraft] = useState(() => draftOf(place));
  const [editing, setEditing] = useState<ConfigEditing>();
  const isOlder = draft !== undefined && current !== undefined && draft.baseVersion !== current.version;
  const { data, error, refetch } = useQuery({
    queryKey: ['begun', place.projectId, place.key, draft?.baseVersion],
    queryFn: () => readVersion(draft?.baseVersion ?? 1),
    enabled: editing === undefined && isOlder,
    staleTime: Infinity,
    // `readVersion` does its own retries.
    retry: false,
  });
  const begun = isOlder ? data : current;
  if (!editing && begun) setEditing(new ConfigEditing(place, begun, requested));
  const discardDraft = (): void => {
    dropDraft(place);
    setDraft(undefined);
  };
  return { editing, draft, error, retry: () => void refetch(), discardDraft };
}
