import { resourceKey, type SpringRequest } from '@config-guardian/protocols';
import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { listsEtag } from '../../common/http/etag';
import { reject } from '../../common/problems/rejected';
import { requireConfig } from '../../content/configs/config.rules';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type ApiKeyGrant, PermittedConfigs, requirePermitted } from '../../access/projects/api-key-grant';
import { shortHash } from '../../access/projects/project-fingerprint';
import type { LargeResponse } from './large-response';
import { type CachedResponse, type Representation, ResponseCache, toSpringTarget } from './response-cache';
import { type ProjectRevision, ProjectRevisions } from './project-revisions';
import { projectChunks, type ProjectHead } from './project-json';
import { ServedConfigs } from './served-configs';
import type { Audience, WatchedKeys } from './watch/event-frames';

/**
 * A selection is a read of specific config keys. Responses are cached for this many selections, which is enough
 * because most instances of a service request the same keys.
 */
const maxCachedSelections = 1_000;

/** The ETag of a selection also depends on its keys, so that a client that requests more keys does not get a 304. */
const etagOf = ({ index }: Pick<ProjectRevision, 'index'>, selection?: readonly string[]): string =>
  selection === undefined ? `"${index}"` : `"${index}.${shortHash(selection.join())}"`;

/** Config keys cannot contain spaces, so the configs of a limited API key never collide with a list of keys. */
const selectionIdOf = (projectId: string, keys: WatchedKeys): readonly string[] =>
  keys instanceof PermittedConfigs
    ? [projectId, `permitted ${keys.patterns.join()}`]
    : [projectId, ...[...(keys ?? [])].sort()];

/** Builds read API responses synchronously from the current state. */
@Injectable()
export class ReadService {
  /** One object per selection and revision, because `ResponseCache` looks up responses by object identity. */
  readonly #selections = new LRUCache<string, object>({ max: maxCachedSelections });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly revisions: ProjectRevisions,
    private readonly cache: ResponseCache,
    private readonly servedConfigs: ServedConfigs,
  ) {}

  config(projectId: string, key: string, representation: Representation): CachedResponse {
    const config = requireConfig(this.consensus.state, projectId, key);
    return (
      this.cache.config(this.servedConfigs.resolve(config), representation) ??
      reject('config-not-text', `The content of ${key} is not text. Read it without format=text.`)
    );
  }

  /** Throws a `SpringError` if the protocol rejects the request. */
  spring(grant: ApiKeyGrant, request: SpringRequest): CachedResponse {
    const { projectId } = grant;
    requirePermitted(grant, request.names.concat(request.resource?.path ?? []).map(resourceKey));
    const table = this.consensus.state.of(configs);
    return this.cache.spring(projectId, toSpringTarget(request), (key) => {
      const config = table.get(projectId, key);
      // The cache repeats every lookup, so this also guards a response that was built for another API key.
      if (config) requirePermitted(grant, [key]);
      return config && this.servedConfigs.resolve(config);
    });
  }

  project(projectId: string, ifNoneMatch?: string): CachedResponse | LargeResponse {
    return this.cachedProject(projectId, ifNoneMatch) ?? this.#projectResponse(projectId);
  }

  /** Returns the response with all configs if it is cached, or if the client's ETag matches and no body is needed. */
  cachedProject(projectId: string, ifNoneMatch?: string): CachedResponse | undefined {
    const revision = this.revisions.of(projectId);
    const cached = this.cache.cachedProject(revision);
    if (cached) return cached;
    const etag = etagOf(revision);
    return listsEtag(ifNoneMatch, etag) ? this.cache.withoutBody(etag) : undefined;
  }

  /** Returns the configs with these keys, omitting any that do not exist. */
  selection(projectId: string, keys: WatchedKeys, ifNoneMatch?: string): CachedResponse | LargeResponse {
    const revision = this.revisions.of(projectId);
    return this.#selectionResponse(
      { index: revision.index },
      selectionIdOf(projectId, keys),
      () => this.#resolvedRows(projectId, keys),
      ifNoneMatch,
    );
  }

  /**
   * Returns a response with the configs that this node can decrypt and the keys of the configs that it cannot. Returns
   * undefined if every config can be decrypted. Clients must opt in, because older clients would treat an omitted
   * config as deleted.
   */
  partial(projectId: string, keys: WatchedKeys, ifNoneMatch?: string): CachedResponse | LargeResponse | undefined {
    const stored = this.#storedRows(projectId, keys);
    const resolved = stored.map((row) => this.servedConfigs.tryResolve(row));
    const unavailable = stored.filter((_row, n) => !resolved[n]).map(({ key }) => key);
    if (unavailable.length === 0) return undefined;
    // Config keys cannot contain spaces, so this never collides with a complete selection.
    const selectionId = [...selectionIdOf(projectId, keys), `without ${shortHash(unavailable.join())}`];
    const head = { index: this.revisions.of(projectId).index, unavailable };
    return this.#selectionResponse(head, selectionId, () => resolved.filter((row) => row !== undefined), ifNoneMatch);
  }

  #selectionResponse(
    head: ProjectHead,
    selectionId: readonly string[],
    rows: () => readonly ConfigEntity[],
    ifNoneMatch?: string,
  ): CachedResponse | LargeResponse {
    const etag = etagOf(head, selectionId);
    if (listsEtag(ifNoneMatch, etag)) return this.cache.withoutBody(etag);
    const lookupKey = [head.index, ...selectionId].join();
    const cacheKey = this.#selections.get(lookupKey) ?? {};
    this.#selections.set(lookupKey, cacheKey);
    return this.cache.project(cacheKey, etag, head, rows);
  }

  /** Rejects if this node lacks an encryption key needed to resolve the secrets in these configs. */
  requireSecrets(projectId: string, keys: WatchedKeys): void {
    this.servedConfigs.requireResolvable(projectId, () => this.#storedRows(projectId, keys));
  }

  /** Returns the JSON for the given configs, or for all of them, in chunks. Users get secret references unresolved. */
  projectChunks(projectId: string, keys: WatchedKeys, audience: Audience): Iterable<Buffer> {
    const head = { index: this.revisions.of(projectId).index };
    if (audience === 'users') return projectChunks(head, this.#storedRows(projectId, keys));
    if (keys === null) {
      const response = this.#projectResponse(projectId);
      return 'body' in response ? [response.body] : response.text();
    }
    return projectChunks(head, this.#resolvedRows(projectId, keys));
  }

  #storedRows(projectId: string, keys: WatchedKeys): readonly ConfigEntity[] {
    const table = this.consensus.state.of(configs);
    if (keys === null) return [...table.list('byProject', [projectId])];
    if (keys instanceof PermittedConfigs) return [...keys.select(table, projectId)];
    return [...keys].sort().flatMap((key) => table.get(projectId, key) ?? []);
  }

  #resolvedRows(projectId: string, keys: WatchedKeys): readonly ConfigEntity[] {
    return this.#storedRows(projectId, keys).map((row) => this.servedConfigs.resolve(row));
  }

  #projectResponse(projectId: string): CachedResponse | LargeResponse {
    const revision = this.revisions.of(projectId);
    const rows = (): readonly ConfigEntity[] => this.#resolvedRows(projectId, null);
    return this.cache.project(revision, etagOf(revision), { index: revision.index }, rows);
  }
}
