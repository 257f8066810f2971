import type { Api } from '../../../api/api';
import type { ApiSchemas } from '../../../api/api-schemas';
import type { Project } from '../../../api/find-project';
import { type Revision, listRevisions } from '../../shared/revisions';

export type ConfigWrite = Pick<Revision, 'version' | 'note' | 'createdAt'>;

/** A few configs have a much shorter history than their project. */
const maxSingleLookups = 20;

/**
 * Reads the versions of a project's configs that `cg apply` may have written. It always sends changesets, so one list of
 * the project's changesets can replace a request for each config.
 */
export class ConfigWrites {
  readonly #writesByKey = new Map<string, ConfigWrite[]>();
  /** Each page is requested once, although configs are looked up concurrently. */
  readonly #pages = new Map<string | undefined, Promise<string | null>>();
  #lookupCount = 0;

  constructor(
    private readonly api: Api,
    private readonly project: Project,
  ) {}

  /** Yields the config's versions, newest first. It may omit those that no changeset wrote. */
  async *list(key: string): AsyncGenerator<ConfigWrite, void> {
    this.#lookupCount += 1;
    if (this.#lookupCount <= maxSingleLookups)
      return yield* listRevisions(this.api, this.project, key, { pageSize: 50, content: false });
    let yieldedCount = 0;
    for (let cursor: string | null | undefined; cursor !== null;) {
      cursor = await this.#loadPage(cursor);
      const writes = this.#writesByKey.get(key)?.slice(yieldedCount) ?? [];
      yieldedCount += writes.length;
      yield* writes;
      // Nothing precedes the first version.
      if (writes.at(-1)?.version === 1) return;
    }
  }

  /** Returns the cursor of the next page. */
  #loadPage(cursor: string | undefined): Promise<string | null> {
    const page = this.#pages.get(cursor) ?? this.#fetchPage(cursor);
    this.#pages.set(cursor, page);
    return page;
  }

  async #fetchPage(cursor: string | undefined): Promise<string | null> {
    const query = { projectId: this.project.id, limit: 200, cursor };
    const page = await this.api.get<ApiSchemas['PageOfChangesetDto']>('/v1/changesets', query);
    for (const { note, createdAt, items } of page.items)
      for (const { projectId, key, version, previousVersion } of items) {
        if (projectId !== this.project.id || version === previousVersion) continue;
        const writes = this.#writesByKey.get(key) ?? [];
        writes.push({ version, note, createdAt });
        this.#writesByKey.set(key, writes);
      }
    return page.nextCursor;
  }
}
