/** The stored use of an API key, as the list of keys and the access review return it. */
export interface StoredKeyUse {
  readonly lastUsedOn?: string | null | undefined;
  readonly useRecordedSince?: string | null | undefined;
}

/** Describes when an API key was last used. It never says "never", because earlier releases stored no uses. */
export function formatLastUse({ lastUsedOn, useRecordedSince }: StoredKeyUse): string {
  if (lastUsedOn) return lastUsedOn;
  return useRecordedSince ? `none recorded since ${useRecordedSince}` : 'not recorded';
}
