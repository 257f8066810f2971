import { useMemo, useState, useSyncExternalStore } from 'react';
import { login } from '../../api/login';

/** Unpublished text and the version it is based on. */
export interface Draft {
  readonly projectId: string;
  readonly key: string;
  readonly baseVersion: number;
  readonly text: string;
}

/**
 * Identifies a draft. Schemas and new configs use a placeholder as the project ID, so they are not listed among any
 * project's drafts.
 */
export type DraftKey = Pick<Draft, 'projectId' | 'key'>;

const storageKeyPrefix = 'draft ';
const storageKeyOf = ({ projectId, key }: DraftKey): string => `${storageKeyPrefix}${projectId} ${key}`;
const listeners = new Set<() => void>();
let cachedDrafts: readonly Draft[] | undefined;
let isReloading = false;

function hasSignedOut(): boolean {
  const state = login.state.get();
  return state.status === 'signedOut' && !state.lastUser;
}

/** Makes the browser ask before it leaves the page. It cannot tell a reload from closing the tab. */
export function confirmLeaving(event: BeforeUnloadEvent): void {
  if (!isReloading && !hasSignedOut()) event.preventDefault();
}

/** Reloads without asking, because the tab keeps its drafts. `viaUrl` must redirect back to the console. */
export function reloadPage(viaUrl?: string): void {
  isReloading = true;
  if (viaUrl === undefined) location.reload();
  else location.replace(viaUrl);
}

/**
 * Saves a draft for this tab. It survives a reload and session expiry, but not signing out or closing the tab. Returns
 * false if the draft is too large.
 */
export function saveDraft(draft: Draft): boolean {
  // The editor saves once more as it unmounts after a sign-out. That must not recreate the draft.
  if (hasSignedOut()) return true;
  try {
    sessionStorage.setItem(storageKeyOf(draft), JSON.stringify(draft));
    return true;
  } catch {
    sessionStorage.removeItem(storageKeyOf(draft));
    return false;
  } finally {
    notifyListeners();
  }
}

export function deleteDraft(draftKey: DraftKey): void {
  if (sessionStorage.getItem(storageKeyOf(draftKey)) === null) return;
  sessionStorage.removeItem(storageKeyOf(draftKey));
  notifyListeners();
}

export function draftOf(draftKey: DraftKey): Draft | undefined {
  return readDraft(storageKeyOf(draftKey));
}

/** Returns the drafts of these projects, in the order of the IDs. */
export function useDrafts(...projectIds: readonly string[]): readonly Draft[] {
  const all = useSyncExternalStore(subscribe, allDrafts);
  const ids = projectIds.join();
  return useMemo(() => ids.split(',').flatMap((id) => all.filter(({ projectId }) => projectId === id)), [all, ids]);
}

/** Whether this tab has any unpublished edits. */
export const hasDrafts = (): boolean => allDrafts().length > 0;

/** State for a text field of a create form, saved as a draft. */
export function useDraftText(draftKey: DraftKey): readonly [text: string, change: (next: string) => void] {
  const [text, setText] = useState(() => draftOf(draftKey)?.text ?? '');
  const change = (next: string): void => {
    setText(next);
    if (next === '') deleteDraft(draftKey);
    else saveDraft({ ...draftKey, baseVersion: 0, text: next });
  };
  return [text, change];
}

function readDraft(storageKey: string): Draft | undefined {
  const text = sessionStorage.getItem(storageKey);
  return text === null ? undefined : (JSON.parse(text) as Draft);
}

function allDrafts(): readonly Draft[] {
  const storageKeys = Object.keys(sessionStorage).filter((storageKey) => storageKey.startsWith(storageKeyPrefix));
  return (cachedDrafts ??= storageKeys.sort().flatMap((storageKey) => readDraft(storageKey) ?? []));
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function notifyListeners(): void {
  cachedDrafts = undefined;
  for (const listener of listeners) listener();
}
