import type { EntityManager } from 'typeorm';
import type { ClosedRequestEntity } from './core/closed-request.entity';
import type { RequestEventEntity } from './core/request-event.entity';
import type { VisibleProjects } from '../changesets/visible-projects';
import { inCurrentWording } from '../common/problems/released-messages';

type EventWithNote = Pick<RequestEventEntity, 'requestId' | 'index' | 'note'> & { readonly type: string };

interface ItemName {
  readonly projectId: string;
  readonly key: string;
}

/** Selects the items that a change request had at a log index. */
const itemsAtIndexSql = `SELECT project_id AS "projectId", key FROM request_items WHERE index = (
    SELECT max(index) FROM request_events WHERE request_id = $1 AND index <= $2 AND type IN ('opened', 'edited')
  ) ORDER BY place`;

const redactedNote = 'The reason concerns a project that you cannot see.';
const keptKeysPrefix = 'Changed since, and left as it is: ';
const itemError = /^\/items\/(\d+)/;
const alreadyTemporary = /^(\S+) has a value that ends already/;
/** Matches failures of the change request as a whole, such as missing approvals. */
const generalFailure = /^(It|Its|The token) /;
/** The recorded responses in `test/released` require this event note to keep its stored wording. */
const missedSchedule = /^It was to be published at /;

/**
 * Filters an event's note for a caller who can see only some projects. When a change request fails or expires, the
 * server stores one note for all of its projects, which may quote keys and values from any of them. Stored notes are
 * immutable, so they are filtered on read.
 */
export async function visibleNote(
  transaction: EntityManager,
  event: EventWithNote,
  visible: VisibleProjects,
): Promise<string | null> {
  const { requestId, index, type, note } = event;
  if (note === null || visible === null) return note;
  // A change request that could not be published immediately is withdrawn with the error as its note.
  const isGenerated = type === 'failed' || type === 'ended' || (type === 'withdrawn' && alreadyTemporary.test(note));
  if (!isGenerated) return note;
  return filterNote(note, await transaction.query<ItemName[]>(itemsAtIndexSql, [requestId, index]), visible);
}

/** Redacts any note that cannot be attributed to a visible project. */
export function filterNote(note: string, items: readonly ItemName[], visible: ReadonlySet<string>): string | null {
  const hiddenItems = items.filter(({ projectId }) => !visible.has(projectId));
  if (hiddenItems.length === 0) return note;
  // Notes do not qualify keys with their project, so a key that also exists in a hidden project is ambiguous.
  const isVisibleKey = (key: string): boolean => hiddenItems.every((item) => item.key !== key);
  if (note.startsWith(keptKeysPrefix)) {
    const keys = note.slice(keptKeysPrefix.length).split(', ').filter(isVisibleKey);
    return keys.length === 0 ? null : keptKeysPrefix + keys.join(', ');
  }
  const [, position] = itemError.exec(note) ?? [];
  if (position !== undefined) return visible.has(items[Number(position)]?.projectId ?? '') ? note : redactedNote;
  const [, key] = alreadyTemporary.exec(note) ?? [];
  return (key === undefined ? generalFailure.test(note) : isVisibleKey(key)) ? note : redactedNote;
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
  return note !== null && isGenerated && !missedSchedule.test(note) ? inCurrentWording(note) : note;
}

/** Like `rewordEventNote`, for a closed change request. The `problem` of a withdrawn one may be a user's note. */
export const rewordProblem = ({ state, problem }: Pick<ClosedRequestEntity, 'state' | 'problem'>): string | null =>
  problem === null || state === 'withdrawn' ? problem : inCurrentWording(problem);

/** The `problem` of a closed change request is the note of its last event. */
export async function withVisibleProblem(
  transaction: EntityManager,
  changeRequest: ClosedRequestEntity,
  visible: VisibleProjects,
): Promise<ClosedRequestEntity> {
  const { id: requestId, modIndex: index, state, problem: note } = changeRequest;
  // A published change request keeps the error of an earlier failed attempt.
  const type = state === 'published' ? 'failed' : state;
  return { ...changeRequest, problem: await visibleNote(transaction, { requestId, index, type, note }, visible) };
}
