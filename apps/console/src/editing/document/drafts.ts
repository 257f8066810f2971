import { useMemo, useSyncExternalStore } from 'react';
import { login } from '../../api/login';

/*
 * Every stored draft is listed on the Drafts screen, with a link to its form and a button that discards it. A form that
 * has no key below stores nothing, so its input ends when it closes.
 */

/** Identifies the draft of an existing config. */
export interface DraftKey {
  readonly kind?: undefined;
  readonly projectId: string;
  readonly key: string;
}

export type StoredDraftKey =
  | DraftKey
  | { readonly kind: 'new-config'; readonly projectId: string }
  | { readonly kind: 'schema'; readonly schemaId: string }
  | { readonly kind: 'new-schema' };

/** The inputs of a create form other than its JSON text. `origin` names content that the user did not type. */
export type DraftFields = Readonly<Partial<Record<'key' | 'schemaId' | 'name' | 'description' | 'origin', string>>>;

/** Unpublished text and the version it is based on. */
export interface DraftContent {
  readonly baseVersion: number;
  readonly text: string;
  readonly fields?: DraftFields;
}

/** The draft of an existing config. */
export type Draft = DraftKey & DraftContent;
export type StoredDraft = StoredDraftKey & DraftContent;

export function draftIdOf(draftKey: StoredDraftKey): string {
  if (draftKey.kind === undefined) return `${draftKey.projectId} ${draftKey.key}`;
  if (draftKey.kind === 'new-schema') return draftKey.kind;
  return `${draftKey.kind} ${draftKey.kind === 'schema' ? draftKey.schemaId : draftKey.projectId}`;
}

const storageKeyPrefix = 'draft ';
const storageKeyOf = (draftKey: StoredDraftKey): string => storageKeyPrefix + draftIdOf(draftKey);
const listeners = new Set<() => void>();
let cachedDrafts: readonly StoredDraft[] | undefined;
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
export function saveDraft(draft: StoredDraft): boolean {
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

export function deleteDraft(draftKey: StoredDraftKey): void {
  if (sessionStorage.getItem(storageKeyOf(draftKey)) === null) return;
  sessionStorage.removeItem(storageKeyOf(draftKey));
  notifyListeners();
}

export function draftOf<Key extends StoredDraftKey>(draftKey: Key): (Key & DraftContent) | undefined {
  return readDraft(storageKeyOf(draftKey)) as (Key & DraftContent) | undefined;
}

export const useAllDrafts = (): readonly StoredDraft[] => useSyncExternalStore(subscribe, allDrafts);

/** Returns the drafts of these projects' existing configs, in the order of the IDs. */
export function useDrafts(...projectIds: readonly string[]): readonly Draft[] {
  const all = useAllDrafts();
  const ids = projectIds.join();
  return useMemo(() => {
    const configDrafts = all.filter((draft) => draft.kind === undefined);
    return ids.split(',').flatMap((id) => configDrafts.filter(({ projectId }) => projectId === id));
  }, [all, ids]);
}

/** Whether this tab has any unpublished edits. */
export const hasDrafts = (): boolean => allDrafts().length > 0;

function readDraft(storageKey: string): StoredDraft | undefined {
  const text = sessionStorage.getItem(storageKey);
  return text === null ? undefined : (JSON.parse(text) as StoredDraft);
}

function allDrafts(): readonly StoredDraft[] {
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
