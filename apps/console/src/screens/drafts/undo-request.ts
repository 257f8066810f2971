import type { ApiSchemas } from '../../api/client';
import { changesetQuery, queryClient, revisionQuery } from '../../api/queries';
import type { ChangeRequestInput, ChangeItem } from '../../api/change-requests';
import { truncateTitle } from '../../publishing/request-notices';

type Item = ApiSchemas['ChangesetDto']['items'][number];

/** The item that returns one config to its state before the changeset. */
async function buildInverseItem({ projectId, key, operation, version, previousVersion }: Item): Promise<ChangeItem> {
  const target = { projectId, key, expectedVersion: version };
  if (previousVersion === null || operation === 'create') return { ...target, operation: 'delete' };
  const { content, schemaId } = await queryClient.fetchQuery(revisionQuery(projectId, key, previousVersion));
  return { ...target, operation: operation === 'delete' ? 'create' : 'update', schemaId, content };
}

/** Builds a change request that undoes a changeset. */
export async function buildUndoRequest(
  changesetId: string,
  { title, note }: { readonly title: string; readonly note: string },
): Promise<ChangeRequestInput> {
  const { items } = await queryClient.fetchQuery(changesetQuery(changesetId));
  return { title: truncateTitle(title), note: note || null, items: await Promise.all(items.map(buildInverseItem)) };
}
