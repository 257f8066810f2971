// Reads shares from either end. A share is a link once its consumer has accepted it.
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import type { Pair, LinkEnd } from './pairs';
import { type ProjectTree, projectsOf } from './link-ends';

export type Share = ApiSchemas['ShareDto'] & { readonly owner: LinkEnd };
export type Link = ApiSchemas['LinkDto'] & { readonly consumer: LinkEnd };

/** A deleted consumer keeps its copy, and so must be found under the name that it had. */
export const consumerOf = ({ consumer, deletedConsumer }: Share): Share['consumer'] => deletedConsumer ?? consumer;

export const sharePath = (key: string, { owner, consumer }: Pair): string =>
  `/v1/projects/${owner.id}/shares/${encodeURIComponent(key)}/${consumer.id}`;

export const linkPath = (key: string, consumer: LinkEnd): string =>
  `/v1/projects/${consumer.id}/links/${encodeURIComponent(key)}`;

export const lacksRole = (error: unknown): boolean => error instanceof ApiError && error.code === 'project-not-found';

/** Returns undefined if the user has no role in the project. */
async function listIn<Item>(
  api: Api,
  { id }: LinkEnd,
  kind: 'shares' | 'links',
  key: string | undefined,
): Promise<readonly Item[] | undefined> {
  return api.list<Item>(`/v1/projects/${id}/${kind}`, { key }).catch((error: unknown) => {
    if (lacksRole(error)) return undefined;
    throw error;
  });
}

export interface Listing<Item> {
  readonly items: readonly Item[];
  /** The environments that could not be read. */
  readonly hidden: readonly LinkEnd[];
}

async function listInTree<Item>(
  tree: ProjectTree,
  list: (end: LinkEnd) => Promise<readonly Item[] | undefined>,
): Promise<Listing<Item>> {
  const items: Item[] = [];
  const hidden: LinkEnd[] = [];
  for (const end of projectsOf(tree)) {
    const listed = await list(end);
    if (!listed) hidden.push(end);
    for (const item of listed ?? []) items.push(item);
  }
  return { items, hidden };
}

export const listShares = ({ api }: Context, tree: ProjectTree, key: string | undefined): Promise<Listing<Share>> =>
  listInTree(tree, async (owner) =>
    (await listIn<ApiSchemas['ShareDto']>(api, owner, 'shares', key))?.map((share) => ({ ...share, owner })),
  );

export const listLinks = ({ api }: Context, tree: ProjectTree, key: string | undefined): Promise<Listing<Link>> =>
  listInTree(tree, async (consumer) =>
    (await listIn<ApiSchemas['LinkDto']>(api, consumer, 'links', key))?.map((link) => ({ ...link, consumer })),
  );

export const describeHidden = ({ hidden }: Listing<unknown>): readonly string[] =>
  hidden.map(({ label }) => `Skipped ${label}: you have no role there.`);

export type PairState = 'not-shared' | 'shared' | 'linked';

export interface PairStatus {
  readonly state: PairState;
  /** Whether the config must be shared again before the consumer can link it. */
  readonly needsRenewal: boolean;
}

/** Returns a lookup that lists each owner's shares once. Without a role in the owner, it asks the consumer. */
export function createStatusLookup(api: Api, key: string): (pair: Pair) => Promise<PairStatus> {
  const sharesByOwnerId = new Map<string, readonly ApiSchemas['ShareDto'][] | undefined>();
  return async ({ owner, consumer }) => {
    if (!sharesByOwnerId.has(owner.id)) sharesByOwnerId.set(owner.id, await listIn(api, owner, 'shares', key));
    const shares = sharesByOwnerId.get(owner.id);
    const links = shares ? undefined : await listIn<ApiSchemas['LinkDto']>(api, consumer, 'links', key);
    const share =
      shares?.find((listed) => listed.consumer.projectId === consumer.id) ??
      links?.find(({ source }) => source.projectId === owner.id);
    if (!share) return { state: 'not-shared', needsRenewal: false };
    return { state: share.isLinked ? 'linked' : 'shared', needsRenewal: share.needsRenewal === true };
  };
}

/** Returns false if the user cannot tell, because they have no role in the project. */
export const lacksConfig = (api: Api, key: string, { id }: LinkEnd): Promise<boolean> =>
  api.get(`/v1/projects/${id}/configs/${encodeURIComponent(key)}`).then(
    () => false,
    (error: unknown) => {
      if (!(error instanceof ApiError) || error.status === 401) throw error;
      return error.code === 'config-not-found';
    },
  );
