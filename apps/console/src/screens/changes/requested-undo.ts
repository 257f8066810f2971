import type { Shapes } from '../../api/client';
import { changeset, queries, revision } from '../../api/queries';
import type { RequestDraft, WantedItem } from '../../api/requests';
import { shortTitle } from '../../publishing/asked';

type Item = Shapes['ChangesetDto']['items'][number];

/** The item that returns one config to its state before the changeset. */
async function undone({ projectId, key, operation, version, previousVersion }: Item): Promise<WantedItem> {
  const place = { projectId, key, expectedVersion: version };
  if (previousVersion === null || operation === 'create') return { ...place, operation: 'delete' };
  const { content, schemaId } = await queries.fetchQuery(revision(projectId, key, previousVersion));
  return { ...place, operation: operation === 'delete' ? 'create' : 'update', schemaId, content };
}

/** Builds a change request that undoes a changeset. */
export async function requestedUndo(
  changesetId: string,
  { title, note }: { readonly title: string; readonly note: string },
): Promise<RequestDraft> {
  const { items } = await queries.fetchQuery(changeset(changesetId));
  return { title: shortTitle(title), note: note || null, items: await Promise.all(items.map(undone)) };
}
