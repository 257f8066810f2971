import { queryOptions } from '@tanstack/react-query';
import { cheap, polled } from './freshness';
import { api, type ApiSchemas, dataOf } from './client';
import { filteredPagedQuery, queryClient } from './queries';
import type { AcceptQuery, IdempotencyHeader } from './retry-write';
import { sendRollback } from './send-rollback';

/** A change that is waiting for approval, for its scheduled time, or both. */
export type ChangeRequest = ApiSchemas['RequestDto'];
export type ChangeRequestDetail = ApiSchemas['RequestWithChangesDto'];
export type ChangeItem = ApiSchemas['ChangesetItemRequestDto'];
/** An `update` item may carry a `patch` besides its `content`. The patch is sent if the cluster accepts patches. */
export type ChangeRequestInput = ApiSchemas['CreateRequestDto'];
export type ChangeRequestState = ChangeRequest['state'];

const andEnvironments = { environments: 'true' } as const;
export const closedStates: readonly (ChangeRequestState | undefined)[] = ['published', 'ended', 'withdrawn'];

/** Whether the last approval should have published the change or started its rollout. The leader retries, or records why it failed. */
export const isPublicationOverdue = ({ state, publishAt, publishOnApproval, rollout }: ChangeRequest): boolean =>
  state === 'approved' && publishOnApproval === true && publishAt === null && !rollout;

/** The configs that get a new version when the change request is published. */
export const configsOf = ({
  items,
  rotation,
  projectIds,
}: ChangeRequestDetail): readonly Pick<ChangeItem, 'projectId' | 'key'>[] =>
  rotation ? projectIds.flatMap((projectId) => rotation.usedBy.map((key) => ({ projectId, key }))) : items;

/** The project's protection settings, which determine whether changes need approval. */
export const projectProtectionQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'protection'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/protection', { params: { path: { projectId } }, signal })),
  });

/** The change requests that need the user's attention, across all projects. */
export const waitingChangeRequestsQuery = () =>
  queryOptions({
    queryKey: ['requests', 'waiting'],
    queryFn: async ({ signal }) => {
      const query = { waitingFor: 'me' as const, limit: 200 };
      const { items } = await dataOf(api.GET('/v1/requests', { params: { query }, signal }));
      // A change request that has its approvals accepts more, but does not wait for them.
      return items.filter(
        ({ actions, approvals, approvalsNeeded }) =>
          !actions.includes('approve') || actions.includes('seen') || approvals.length < approvalsNeeded,
      );
    },
  });

/** The change requests that are not over, including running temporary changes. `key` limits them to one config. */
export const activeChangeRequestsQuery = (
  projectId: string | undefined,
  key?: string,
  { withEnvironments = false } = {},
) =>
  queryOptions({
    queryKey: ['requests', 'active', projectId, key, withEnvironments],
    queryFn: async ({ signal }) => {
      const query = { only: 'active' as const, limit: 200, ...(projectId && { projectId }), ...(key && { key }) };
      return (
        await dataOf(
          api.GET('/v1/requests', {
            params: { query: { ...query, ...(withEnvironments && projectId && andEnvironments) } },
            signal,
          }),
        )
      ).items;
    },
  });

export interface ChangeRequestFilter {
  readonly projectId?: string | undefined;
  readonly state?: ChangeRequestState | undefined;
}

export const changeRequestsQuery = ({ projectId, state }: ChangeRequestFilter) =>
  filteredPagedQuery(['requests', 'pages', { projectId, state }], (cursor, signal) => {
    const query = { limit: 50, cursor, ...(projectId && { projectId, ...andEnvironments }), ...(state && { state }) };
    return dataOf(api.GET('/v1/requests', { params: { query }, signal }));
  });

export const changeRequestQuery = (requestId: string) =>
  queryOptions({
    queryKey: ['request', requestId],
    ...cheap,
    // Its actions depend on the time, for example on whether a schedule is due.
    ...polled<ChangeRequestDetail>((data) => (closedStates.includes(data?.state) && !data?.isLive ? 'never' : 'slow')),
    queryFn: ({ signal }) => dataOf(api.GET('/v1/requests/{requestId}', { params: { path: { requestId } }, signal })),
  });

const maxPatchOperations = 1_000;

/**
 * Sends an item as its patch if it has a usable one, and otherwise as the whole content. A patch's `expectedVersion` is
 * checked only when the change request is saved, so later edits of other values do not void the change request.
 */
function asPatch(item: ChangeItem): ChangeItem {
  const { projectId, key, expectedVersion, patch = [] } = item;
  const isUsable = patch.length > 0 && patch.length <= maxPatchOperations;
  if (isUsable) return { projectId, key, operation: 'patch', expectedVersion, patch };
  return item.operation === 'patch' ? item : { ...item, patch: undefined };
}

const withPatches = (input: ChangeRequestInput): ChangeRequestInput => ({ ...input, items: input.items?.map(asPatch) });

export const openRequest = (
  input: ChangeRequestInput,
  header: IdempotencyHeader,
  query: AcceptQuery,
): Promise<ChangeRequestDetail> =>
  sendRollback(withPatches(input), (body) => dataOf(api.POST('/v1/requests', { params: { header, query }, body })));

export const editRequest = (
  { id: requestId, hash }: Pick<ChangeRequest, 'id' | 'hash'>,
  input: ChangeRequestInput,
  header: IdempotencyHeader,
  query: AcceptQuery,
): Promise<ChangeRequestDetail> =>
  dataOf(
    api.PUT('/v1/requests/{requestId}', {
      params: { path: { requestId }, header, query },
      body: { ...withPatches(input), hash },
    }),
  );

/**
 * An action on a change request, named after its route. `update` rebases the change request onto the current configs,
 * and `seen` acknowledges an emergency change.
 */
export type Decision = 'approve' | 'reject' | 'withdraw' | 'update' | 'publish' | 'seen';

interface DecisionInput {
  readonly decision: Decision;
  /** Hash of the version that the user reviewed. */
  readonly hash: string;
  readonly note?: string;
}

export function decideRequest(
  requestId: string,
  { decision, hash, note }: DecisionInput,
  header: IdempotencyHeader,
  query: AcceptQuery,
) {
  const params = { path: { requestId }, header };
  const noteField = note ? { note } : {};
  if (decision === 'seen') return dataOf(api.POST('/v1/requests/{requestId}/seen', { params, body: noteField }));
  const body = { hash, ...noteField };
  if (decision === 'publish')
    return dataOf(api.POST('/v1/requests/{requestId}/publish', { params: { ...params, query }, body }));
  return dataOf(api.POST(`/v1/requests/{requestId}/${decision}`, { params, body }));
}

/** Puts the response to a write in the cache, so that the change request's page shows it immediately. */
export function cacheRequest(changeRequest: ChangeRequestDetail): void {
  queryClient.setQueryData(changeRequestQuery(changeRequest.id).queryKey, changeRequest);
}
