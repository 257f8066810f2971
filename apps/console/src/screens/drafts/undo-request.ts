import type { ApiSchemas } from '../../api/client';
import { changeset, queryClient, revision } from '../../api/queries';
import type { RequestDraft, ChangeItem } from '../../api/change-requests';
import { shortTitle } from '../../publishing/request-notices';

type Item = ApiSchemas['ChangesetDto']['items'][number];

/** The item that returns one config to its state before the changeset. */
async function buildInverseItem({ projectId, key, operation, version, previousVersion }: Item): Promise<ChangeItem> {
  const target = { projectId, key, expectedVersion: version };
  if (previousVersion === null || operation === 'create') return { ...target, operation: 'delete' };
  const { content, schemaId } = await queryClient.fetchQuery(revision(projectId, key, previousVersion));
  return { ...target, operation: operation === 'delete' ? 'create' : 'update', schemaId, content };
}

/** Builds a change request that undoes a changeset. */
export async function buildUndoRequest(
  changesetId: string,
  { title, note }: { readonly title: string; readonly note: string },
): Promise<RequestDraft> {
  const { items } = await queryClient.fetchQuery(changeset(changesetId));
  return { title: shortTitle(title), note: note || null, items: await Promise.all(items.map(buildInverseItem)) };
}
