import { useState, useSyncExternalStore } from 'react';
import { login } from '../api/login';

/** An unpublished text, and the version that it is based on. */
export interface Draft {
  readonly projectId: string;
  readonly key: string;
  readonly baseVersion: number;
  readonly text: string;
}

/**
 * The key of a draft. Schemas and new configs have other texts in place of the project id, so they do not belong to the
 * drafts of any project.
 */
export type Place = Pick<Draft, 'projectId' | 'key'>;

const prefix = 'draft ';
const nameOf = ({ projectId, key }: Place): string => `${prefix}${projectId} ${key}`;
const listeners = new Set<() => void>();
let kept: readonly Draft[] | undefined;

/**
 * Stores a draft for this tab. It survives a reload and the end of a login, but not a sign-out or the closing
 * of the tab. Returns false if it is too large.
 */
export function keepDraft(draft: Draft): boolean {
  const state = login.state.get();
  // After a sign-out, the closing editor saves once more. That must not bring the draft back.
  if (state.is === 'out' && !state.lastUser) return true;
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

/** Whether anything in this tab is edited and not published. */
export const isAnythingEdited = (): boolean => allDrafts().length > 0;

/** The text of one field, for something that is not created yet. */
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
