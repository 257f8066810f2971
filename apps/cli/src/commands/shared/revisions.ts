import type { ApiSchemas, Page } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { Project } from '../../api/find-project';
import { configUrlPath } from './stored-config';

/** One version of a config. `content` is present only if requested, and is null for a deletion. */
export type Revision = ApiSchemas['RevisionItemDto'];

interface RevisionQuery {
  /** The page size. */
  readonly pageSize?: number;
  readonly content: boolean;
}

/** Yields all versions of a config, newest first, even if it is deleted. Yields nothing if it never existed. */
export async function* listRevisions(
  api: Api,
  project: Pick<Project, 'id'>,
  key: string,
  { pageSize: limit = 200, content }: RevisionQuery,
): AsyncGenerator<Revision, void> {
  let cursor: string | undefined;
  do {
    const query = { content: content ? undefined : false, limit, cursor };
    const page = await api
      .get<Page<Revision>>(`${configUrlPath(project, key)}/revisions`, query)
      .catch((error: unknown) => {
        if (error instanceof ApiError && error.code === 'config-not-found') return { items: [], nextCursor: null };
        throw error;
      });
    yield* page.items;
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
}

const maxRecentRevisions = 50;

/** Returns the latest versions that still have their content, newest first. */
export async function fetchRecentRevisions(api: Api, project: Project, key: string): Promise<readonly Revision[]> {
  const revisions: Revision[] = [];
  for await (const revision of listRevisions(api, project, key, { pageSize: maxRecentRevisions, content: true }))
    if (revisions.push(revision) === maxRecentRevisions) break;
  return revisions.filter(({ contentRemoved }) => !contentRemoved);
}
