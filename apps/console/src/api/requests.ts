import { queryOptions } from '@tanstack/react-query';
import type { Shapes } from './client';
import { api, dataOf } from './client';
import type { persistently } from './persistent-write';
import { filteredPages, queries } from './queries';

/** A change that is waiting for approval, for its scheduled time, or both. */
export type ChangeRequest = Shapes['RequestDto'];
export type WholeRequest = Shapes['RequestWithChangesDto'];
export type WantedItem = Shapes['ChangesetItemRequestDto'];
export type RequestDraft = Shapes['CreateRequestDto'];
export type State = ChangeRequest['state'];

type Header = Parameters<Parameters<typeof persistently>[0]>[0];

/** There is no push notification when others open or approve a change request, so poll while the page is visible. */
const everyMs = 30_000;
const whileReadingMs = 15_000;
const closed: readonly (State | undefined)[] = ['published', 'ended', 'withdrawn'];

export const protection = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'protection'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/protection', { params: { path: { projectId } }, signal })),
  });

/** The change requests that need the user's attention, across all projects. */
export const waitingRequests = () =>
  queryOptions({
    queryKey: ['requests', 'waiting'],
    refetchInterval: everyMs,
    queryFn: async ({ signal }) => {
      const query = { waitingFor: 'me' as const, limit: 200 };
      return (await dataOf(api.GET('/v1/requests', { params: { query }, signal }))).items;
    },
  });

export interface RequestFilter {
  readonly projectId?: string | undefined;
  readonly state?: State | undefined;
}

export const requests = ({ projectId, state }: RequestFilter) =>
  filteredPages(['requests', 'pages', { projectId, state }], (cursor, signal) => {
    const query = { limit: 50, cursor, ...(projectId && { projectId }), ...(state && { state }) };
    return dataOf(api.GET('/v1/requests', { params: { query }, signal }));
  });

export const request = (requestId: string) =>
  queryOptions({
    queryKey: ['request', requestId],
    refetchInterval: ({ state: { data } }: { readonly state: { readonly data: WholeRequest | undefined } }) =>
      closed.includes(data?.state) ? false : whileReadingMs,
    queryFn: ({ signal }) => dataOf(api.GET('/v1/requests/{requestId}', { params: { path: { requestId } }, signal })),
  });

export const leaveRequest = (body: RequestDraft, header: Header): Promise<WholeRequest> =>
  dataOf(api.POST('/v1/requests', { params: { header }, body }));

export const editRequest = (requestId: string, body: RequestDraft, header: Header): Promise<WholeRequest> =>
  dataOf(api.PUT('/v1/requests/{requestId}', { params: { path: { requestId }, header }, body }));

export type Decision = 'approve' | 'reject' | 'withdraw' | 'update' | 'publish' | 'seen';

interface Decided {
  readonly decision: Decision;
  /** Hash of the version that the user reviewed. */
  readonly hash: string;
  readonly note?: string;
}

export function decideRequest(requestId: string, { decision, hash, note }: Decided, header: Header) {
  const params = { path: { requestId }, header };
  const why = note ? { note } : {};
  if (decision === 'withdraw' || decision === 'seen')
    return dataOf(api.POST(`/v1/requests/{requestId}/${decision}`, { params, body: why }));
  return dataOf(api.POST(`/v1/requests/{requestId}/${decision}`, { params, body: { hash, ...why } }));
}

/** Updates the change request in the cache, and invalidates the configs that it may have changed. */
export function spreadRequest(changed: WholeRequest): void {
  queries.setQueryData(request(changed.id).queryKey, changed);
  void queries.invalidateQueries({ queryKey: ['requests'] });
  if (changed.state === 'published')
    for (const projectId of changed.projectIds) void queries.invalidateQueries({ queryKey: ['project', projectId] });
}
