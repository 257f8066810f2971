import type { EntityManager } from 'typeorm';
import type { ClosedRequestEntity } from '../../content/write-gate/tables/closed-request.entity';
import type { RequestEventEntity } from '../../content/write-gate/tables/request-event.entity';
import type { VisibleProjects } from '../changesets/visible-projects';
import { deletedProjectProblem } from '../../content/write-gate/change-request.rules';
import {
  inCurrentWording,
  noteInCurrentWording,
  parseEventNote,
  unrevertedKeysPrefix,
} from '../../common/problems/released-messages';
import type { ConfigName } from '../../common/config-name';

type EventWithNote = Pick<RequestEventEntity, 'requestId' | 'index' | 'note'> & { readonly type: string };

/** Selects the items that a change request had at a log index. */
const itemsAtIndexSql = `SELECT project_id AS "projectId", key FROM request_items WHERE index = (
    SELECT max(index) FROM request_events WHERE request_id = $1 AND index <= $2 AND type IN ('opened', 'edited')
  ) ORDER BY place`;

const redactedNote = 'The reason concerns a project that you cannot see.';

/**
 * Filters an event's note for a caller who can see only some projects. When a change request fails or expires, the
 * server stores one note for all of its projects, which may quote keys and values from any of them. Stored notes are
 * immutable, so they are filtered on read.
 */
export async function filterEventNote(
  transaction: EntityManager,
  event: EventWithNote,
  visibleProjects: VisibleProjects,
): Promise<string | null> {
  const { requestId, index, type, note } = event;
  if (note === null || visibleProjects === null) return note;
  // A change request that could not be published immediately is withdrawn with the error as its note.
  const isGenerated =
    type === 'failed' ||
    type === 'ended' ||
    (type === 'withdrawn' && parseEventNote(note).kind === 'already-temporary');
  if (!isGenerated) return note;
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
    case 'item-error':
      return visibleProjects.has(items[parsed.position]?.projectId ?? '') ? note : redactedNote;
    case 'already-temporary':
      return isVisibleKey(parsed.key) ? note : redactedNote;
    case 'request-failure':
      return note;
    case 'unknown':
      return redactedNote;
  }
}

/**
 * Returns an event's note in the current wording if the server wrote it. Call this after filtering, because
 * `filterNote` matches the stored text.
 */
export function rewordEventNote({
  type,
  actorId,
  note,
}: Pick<RequestEventEntity, 'type' | 'actorId' | 'note'>): string | null {
  // If a withdrawal has an actor, that user may have typed the note.
  const isGenerated = type === 'failed' || type === 'ended' || (type === 'withdrawn' && actorId === null);
  return note !== null && isGenerated ? noteInCurrentWording(note) : note;
}

/** Like `rewordEventNote`, for the `problem` of a closed change request. After a withdrawal, that may be a user's note. */
export function rewordProblem({ state, problem }: Pick<ClosedRequestEntity, 'state' | 'problem'>): string | null {
  // A published change request still stores the error of an earlier attempt, which belongs only in its events.
  if (problem === null || state === 'published') return null;
  return state === 'withdrawn' ? problem : inCurrentWording(problem);
}

/** Filters the `problem` of a closed change request, which is a copy of an event's note. */
export async function withVisibleProblem(
  transaction: EntityManager,
  changeRequest: ClosedRequestEntity,
  visibleProjects: VisibleProjects,
): Promise<ClosedRequestEntity> {
  const { id: requestId, modIndex: index, state: type, problem: note } = changeRequest;
  // A published change request shows no problem, so there is nothing to filter.
  if (type === 'published') return { ...changeRequest, problem: null };
  return {
    ...changeRequest,
    problem: await filterEventNote(transaction, { requestId, index, type, note }, visibleProjects),
  };
}
