import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Api } from '../../../api/api';
import { ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import type { ChangeRequest } from '../../change-requests/change-request';
import { GitFolder } from '../git/git-folder';
import { PulledVersions } from './pulled-versions';

type PublishedItems = readonly ApiSchemas['ChangesetItemDto'][];

export const awaitsPublication = ({ state }: Pick<ChangeRequest, 'state'>): boolean =>
  state === 'open' || state === 'approved';

/** A temporary change is `ended` after its expiry. If the expiry failed, only `isLive` shows that it was published. */
export const wasPublished = ({ state, isLive }: Pick<ChangeRequest, 'state' | 'isLive'>): boolean =>
  state === 'published' || state === 'ended' || isLive;

/** The first pull creates its directory, so only the parent can tell at which commit the files are received. */
async function findFutureHead(directory: string): Promise<string | undefined> {
  if (existsSync(directory)) return undefined;
  const parent = await GitFolder.open(dirname(directory), () => undefined);
  return parent instanceof GitFolder ? parent.head : undefined;
}

/**
 * Reads the record of what each file is based on, and updates it for the change requests that were published since the
 * last run. Otherwise their edits would look like changes that someone else made on the server.
 */
export async function readPulledVersions(
  api: Api,
  { directory, project, git, branch }: { directory: string; project: { id: string }; git?: GitFolder; branch: string },
): Promise<PulledVersions> {
  const pulledVersions = new PulledVersions(directory, project.id, git?.head ?? (await findFutureHead(directory)));
  for (const id of pulledVersions.requestIdsOf(branch)) {
    const items = await fetchOutcome(api, id).catch((error: unknown) => {
      // The change request was lost in a restore from a backup.
      if (error instanceof ApiError && error.status === 404) return [];
      throw error;
    });
    if (items === 'pending') continue;
    const projectItems = items.filter((item) => item.projectId === project.id);
    pulledVersions.closeRequest(id, projectItems);
  }
  return pulledVersions;
}

/** Returns what a change request has changed, even if that has expired since, or `pending` if it can still be published. */
async function fetchOutcome(api: Api, id: string): Promise<PublishedItems | 'pending'> {
  const { state, isLive, reopenedAs } = await api.get<ChangeRequest>(`/v1/requests/${id}`);
  // Reopening withdraws a change request and creates a copy with a new ID.
  if (state === 'withdrawn') return reopenedAs === undefined ? [] : fetchOutcome(api, reopenedAs);
  if (!wasPublished({ state, isLive })) return 'pending';
  return (await api.get<ApiSchemas['ChangesetDto']>(`/v1/changesets/${id}`)).items;
}
