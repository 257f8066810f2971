/** The stored use of an API key, as the list of keys and the access review return it. */
export interface StoredKeyUse {
  readonly lastUsedOn?: string | null | undefined;
  readonly useRecordedSince?: string | null | undefined;
}

/** Describes when an API key was last used. It never says "never", because earlier releases stored no uses. */
export function formatLastUse(
  { lastUsedOn, useRecordedSince }: StoredKeyUse,
  formatDay = (day: string): string => day,
): string {
  if (lastUsedOn) return formatDay(lastUsedOn);
  return useRecordedSince ? `none recorded since ${formatDay(useRecordedSince)}` : 'not recorded';
}
