import type { EntityManager } from 'typeorm';
import type { ClosedRequestEntity } from '../../../content/pending-changes/closed-request.entity';
import type { RequestEventEntity } from '../../../content/pending-changes/request-event.entity';
import type { VisibleProjects } from '../../changesets/visible-projects';
import { deletedProjectProblem } from '../../../content/write-gate/change-request.rules';
import {
  inCurrentWording,
  noteInCurrentWording,
  parseEventNote,
  unrevertedKeysPrefix,
} from '../../../common/problems/released-messages';
import type { ConfigName } from '../../../common/config-name';

// Prepares the notes of a change request's events for display, in two steps whose order matters:
// 1. Filter. The server stores one note for all projects, so a note may quote configs that the caller cannot see.
// 2. Reword. The server stores its notes in the frozen wording of earlier releases. Users' notes stay as typed.

type EventWithNote = Pick<RequestEventEntity, 'requestId' | 'index' | 'note'> & { readonly type: string };

/** Selects the items that change request $1 had at log index $2. */
const itemsAtIndexSql = `SELECT project_id AS "projectId", key FROM request_items WHERE index = (
    SELECT max(index) FROM request_events WHERE request_id = $1 AND index <= $2 AND type IN ('opened', 'edited')
  ) ORDER BY place`;

const redactedNote = 'The reason concerns a project that you cannot see.';

/** `visibleProjects` is null if the caller can see all projects. The event type `ended` is an expiry. */
export async function filterEventNote(
  transaction: EntityManager,
  event: EventWithNote,
  visibleProjects: VisibleProjects,
): Promise<string | null> {
  const { requestId, index, type, note } = event;
  if (note === null || visibleProjects === null) return note;
  // Users write most withdrawal notes. The exception is the error that a config already has a temporary change.
  const isWithdrawalError = type === 'withdrawn' && parseEventNote(note).kind === 'already-temporary';
  const mayQuoteConfigs = type === 'failed' || type === 'ended' || isWithdrawalError;
  if (!mayQuoteConfigs) return note;
  return filterNote(note, await transaction.query<ConfigName[]>(itemsAtIndexSql, [requestId, index]), visibleProjects);
}

/** Redacts any note that cannot be attributed to a visible project. */
export function filterNote(
  note: string,
  items: readonly ConfigName[],
  visibleProjects: ReadonlySet<string>,
): string | null {
  const hiddenItems = items.filter(({ projectId }) => !visibleProjects.has(projectId));
  if (hiddenItems.length === 0 || note === deletedProjectProblem) return note;
  // Notes do not qualify keys with their project, so a key that also exists in a hidden project is ambiguous.
  const isVisibleKey = (key: string): boolean => hiddenItems.every((item) => item.key !== key);
  const parsed = parseEventNote(note);
  switch (parsed.kind) {
    case 'unreverted-keys': {
      const keys = parsed.keys.filter(isVisibleKey);
      return keys.length === 0 ? null : unrevertedKeysPrefix + keys.join(', ');
    }
    case 'item-error': {
      const item = items[parsed.position];
      return item && visibleProjects.has(item.projectId) ? note : redactedNote;
    }
    case 'already-temporary':
      return isVisibleKey(parsed.key) ? note : redactedNote;
    case 'request-failure': // Concerns the change request as a whole, and quotes no config.
      return note;
    case 'unknown':
      return redactedNote;
  }
}

export function rewordEventNote(event: Pick<RequestEventEntity, 'type' | 'actorId' | 'note'>): string | null {
  const { type, actorId, note } = event;
  // If a withdrawal has an actor, that user may have typed the note.
  const isGenerated = type === 'failed' || type === 'ended' || (type === 'withdrawn' && actorId === null);
  return note !== null && isGenerated ? noteInCurrentWording(note) : note;
}

/** A closed change request's `problem` is a copy of its closing note, which a user may have typed when withdrawing. */
export function rewordProblem({ state, problem }: Pick<ClosedRequestEntity, 'state' | 'problem'>): string | null {
  // A published change request still stores the error of an earlier attempt, which belongs only in its events.
  if (problem === null || state === 'published') return null;
  return state === 'withdrawn' ? problem : inCurrentWording(problem);
}

/** Filters the `problem` of a closed change request as the note of its closing event. */
export async function withVisibleProblem(
  transaction: EntityManager,
  changeRequest: ClosedRequestEntity,
  visibleProjects: VisibleProjects,
): Promise<ClosedRequestEntity> {
  const { id, modIndex, state, problem } = changeRequest;
  if (state === 'published') return { ...changeRequest, problem: null };
  const closingEvent = { requestId: id, index: modIndex, type: state, note: problem };
  return { ...changeRequest, problem: await filterEventNote(transaction, closingEvent, visibleProjects) };
}
