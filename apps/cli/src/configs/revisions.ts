import type { JsonValue } from '@config-guardian/values';
import type { Api } from '../api/api';
import { ApiError } from '../api/api-error';
import type { Project } from '../projects/find-project';
import { configUrlPath } from './stored-config';

export interface Revision {
  readonly version: number;
  readonly operation: string;
  readonly createdAt: string;
  /** Older nodes do not send it. */
  readonly createdByName?: string | null;
  readonly schemaId: string;
  readonly schemaName?: string | null;
  readonly schemaVersion: number;
  readonly note: string | null;
  /** Present only if requested. Null for a deletion. */
  readonly content?: JsonValue;
}

interface RevisionQuery {
  /** The page size. */
  readonly page?: number;
  readonly content: boolean;
}

/** Yields all versions of a config, newest first, even if it is deleted. Yields nothing if it never existed. */
export async function* listRevisions(
  api: Api,
  project: Pick<Project, 'id'>,
  key: string,
  { page: limit = 200, content }: RevisionQuery,
): AsyncGenerator<Revision, void> {
  let cursor: string | undefined;
  do {
    const query = { content: content ? undefined : false, limit, cursor };
    const page = await api
      .get<{ items: readonly Revision[]; nextCursor: string | null }>(`${configUrlPath(project, key)}/revisions`, query)
      .catch((error: unknown) => {
        if (error instanceof ApiError && error.code === 'config-not-found') return { items: [], nextCursor: null };
        throw error;
      });
    yield* page.items;
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
}
