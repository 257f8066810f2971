import { useState, useSyncExternalStore } from 'react';
import { login } from '../api/login';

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
export type Place = Pick<Draft, 'projectId' | 'key'>;

const prefix = 'draft ';
const nameOf = ({ projectId, key }: Place): string => `${prefix}${projectId} ${key}`;
const listeners = new Set<() => void>();
let kept: readonly Draft[] | undefined;

/**
 * Saves a draft for this tab. It survives a reload and session expiry, but not signing out or closing the tab. Returns
 * false if the draft is too large.
 */
export function keepDraft(draft: Draft): boolean {
  const state = login.state.get();
  // The editor saves once more as it unmounts after a sign-out. That must not recreate the draft.
  if (state.is === 'signedOut' && !state.lastUser) return true;
  try {
    sessionStorage.setItem(nameOf(draft), JSON.stringify(draft));
    return true;
  } catch {
    sessionStorage.removeItem(nameOf(draft));
    return false;
  } finally {
    announceChange();
  }
}

export function dropDraft(place: Place): void {
  if (sessionStorage.getItem(nameOf(place)) === null) return;
  sessionStorage.removeItem(nameOf(place));
  announceChange();
}

export function draftOf(place: Place): Draft | undefined {
  return read(nameOf(place));
}

export function useDrafts(projectId: string): readonly Draft[] {
  const all = useSyncExternalStore(subscribe, allDrafts);
  return all.filter((draft) => draft.projectId === projectId);
}

/** Whether this tab has any unpublished edits. */
export const isAnythingEdited = (): boolean => allDrafts().length > 0;

/** State for a text field of a create form, saved as a draft. */
export function useKeptText(place: Place): readonly [text: string, change: (next: string) => void] {
  const [text, setText] = useState(() => draftOf(place)?.text ?? '');
  const change = (next: string): void => {
    setText(next);
    if (next === '') dropDraft(place);
    else keepDraft({ ...place, baseVersion: 0, text: next });
  };
  return [text, change];
}

function read(name: string): Draft | undefined {
  const text = sessionStorage.getItem(name);
  return text === null ? undefined : (JSON.parse(text) as Draft);
}

function allDrafts(): readonly Draft[] {
  const names = Object.keys(sessionStorage).filter((name) => name.startsWith(prefix));
  return (kept ??= names.sort().flatMap((name) => read(name) ?? []));
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function announceChange(): void {
  kept = undefined;
  for (const listener of listeners) listener();
}
