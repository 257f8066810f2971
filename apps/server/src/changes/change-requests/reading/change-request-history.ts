import { type EntityManager, In } from 'typeorm';
import { ChangesetItemEntity } from '../../changesets/tables/changeset-item.entity';
import type { VisibleProjects } from '../../changesets/visible-projects';
import { ConfigRevisionEntity } from '../../../content/configs/tables/config-revision.entity';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { ClosedRequestEntity } from '../../../content/pending-changes/closed-request.entity';
import { RequestEventEntity } from '../../../content/pending-changes/request-event.entity';
import { RequestItemEntity } from '../../../content/pending-changes/request-item.entity';
import { filterEventNote, withVisibleProblem } from './event-notes';
import { removalMarkOf } from '../../../content/configs/removed-versions.rules';

export interface StoredHistory {
  readonly items: readonly RequestItemEntity[];
  readonly events: readonly RequestEventEntity[];
  /** Null while the change request is active. */
  readonly closed: ClosedRequestEntity | null;
  /** The revisions that the items replace. */
  readonly replacedRevisions: readonly ConfigRevisionEntity[];
}

/** `active` is the row in the in-memory state, which a closed change request no longer has. */
export async function loadHistory(
  transaction: EntityManager,
  id: string,
  active: ChangeRequestEntity | undefined,
): Promise<StoredHistory> {
  const closed = active ? null : await transaction.findOneBy(ClosedRequestEntity, { id });
  const events = await transaction.find(RequestEventEntity, { where: { requestId: id }, order: { index: 'ASC' } });
  const changeRequest = closed ?? active;
  if (!changeRequest) return { items: [], events: [], closed, replacedRevisions: [] };
  if (changeRequest.rotation) return { items: [], events, closed, replacedRevisions: [] };
  const items =
    changeRequest.emergency === null
      ? await loadItems(transaction, changeRequest.contentIndex, events)
      : await loadEmergencyItems(transaction, changeRequest.openedIndex, events);
  const revisionKeys = items.map(({ projectId, key, expectedVersion: version }) => ({ projectId, key, version }));
  const replacedRevisions = items.length === 0 ? [] : await transaction.findBy(ConfigRevisionEntity, revisionKeys);
  return { items, events, closed, replacedRevisions };
}

/** The stored `content` of a patch item is only a preview. After publishing, this returns the content actually written. */
async function loadItems(
  transaction: EntityManager,
  contentIndex: number,
  events: readonly RequestEventEntity[],
): Promise<readonly RequestItemEntity[]> {
  const order = { place: 'ASC' } as const;
  const items = await transaction.find(RequestItemEntity, { where: { index: contentIndex }, order });
  const publication = events.find(({ type }) => type === 'published');
  if (!publication || !items.some(({ patch }) => patch)) return items;
  const applied = await transaction.find(ChangesetItemEntity, { where: { index: publication.index }, order });
  const revisions = await transaction.findBy(
    ConfigRevisionEntity,
    applied.map(({ projectId, key, version }) => ({ projectId, key, version })),
  );
  return items.map((item, position) => {
    const revision = revisions.find(({ projectId, key }) => projectId === item.projectId && key === item.key);
    const expectedVersion = applied[position]?.previousVersion;
    if (!item.patch || !revision || !expectedVersion) return item;
    const { content, hasTemplates = null } = revision;
    // The removal mark is set if retention or an erasure has removed the revision's content.
    return { ...item, expectedVersion, content, hasTemplates, ...removalMarkOf(revision) };
  });
}

/** Drops the events of hidden projects, and redacts the notes that may quote them. */
export async function withVisibleHistory(
  transaction: EntityManager,
  stored: StoredHistory,
  visibleProjects: VisibleProjects,
): Promise<StoredHistory> {
  if (visibleProjects === null) return stored;
  const events: RequestEventEntity[] = [];
  for (const event of stored.events)
    if (visibleProjects.has(event.projectId))
      events.push({ ...event, note: await filterEventNote(transaction, event, visibleProjects) });
  return {
    ...stored,
    events,
    closed: stored.closed && (await withVisibleProblem(transaction, stored.closed, visibleProjects)),
  };
}

/** An emergency change has no stored items, so they are reconstructed from the revisions that it created. */
async function loadEmergencyItems(
  transaction: EntityManager,
  index: number,
  events: readonly RequestEventEntity[],
): Promise<readonly RequestItemEntity[]> {
  const projectIds = [...new Set(events.map((event) => event.projectId))];
  const revisions = await transaction.find(ConfigRevisionEntity, {
    where: { projectId: In(projectIds), modIndex: index },
    order: { projectId: 'ASC', key: 'ASC' },
  });
  const submitted = await transaction.findBy(ChangesetItemEntity, { index });
  const places = new Map(submitted.map(({ projectId, key, place }) => [`${projectId}/${key}`, place]));
  const submittedPlaceOf = ({ projectId, key }: ConfigRevisionEntity): number =>
    places.get(`${projectId}/${key}`) ?? submitted.length;
  revisions.sort((a, b) => submittedPlaceOf(a) - submittedPlaceOf(b));
  return revisions.map((revision, place) => {
    const { projectId, key, operation, content, schemaId, targetVersion } = revision;
    const { version, baseVersion = null, hasTemplates = null } = revision;
    const copied = { projectId, key, operation, content, schemaId, targetVersion, baseVersion, hasTemplates };
    return { index, place, ...copied, expectedVersion: version - 1, ...removalMarkOf(revision) };
  });
}
