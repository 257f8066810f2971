import type { Api } from '../../api/api';
import { isId } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import type { ChangeRequest, ChangeRequestDetails } from './change-request';

const pendingStates: readonly ChangeRequest['state'][] = ['open', 'approved', 'rejected', 'failed'];

/** Lists pending change requests, running temporary changes and unacknowledged emergency changes, newest first. */
export async function listPending(api: Api, projectId?: string): Promise<readonly ChangeRequest[]> {
  try {
    const active = await api.list<ChangeRequest>('/v1/requests', { projectId, only: 'active' });
    return active.filter(({ state, isLive, isSeen }) => pendingStates.includes(state) || isLive || !isSeen);
  } catch (error) {
    if (error instanceof ApiError && error.code === 'validation-failed') return listByState(api, projectId);
    throw error;
  }
}

/** Older servers do not know `only`. */
async function listByState(api: Api, projectId?: string): Promise<readonly ChangeRequest[]> {
  const queries = [...pendingStates.map((state) => ({ state })), { waitingFor: 'me' }];
  const lists = queries.map((query) => api.list<ChangeRequest>('/v1/requests', { projectId, ...query }));
  const requestsById = new Map((await Promise.all(lists)).flat().map((request) => [request.id, request]));
  return [...requestsById.values()].sort((request, other) => (request.createdAt > other.createdAt ? -1 : 1));
}

/**
 * Finds a change request by ID or ID prefix. Pending change requests take precedence, because only they can be
 * decided.
 */
export async function findRequest(api: Api, idOrPrefix: string): Promise<ChangeRequestDetails> {
  if (isId(idOrPrefix)) return api.get(`/v1/requests/${idOrPrefix}`);
  const hasPrefix = ({ id }: ChangeRequest): boolean => idOrPrefix !== '' && id.startsWith(idOrPrefix.toLowerCase());
  const pending = (await listPending(api)).filter(hasPrefix);
  const candidates = pending.length > 0 ? pending : (await api.list<ChangeRequest>('/v1/requests')).filter(hasPrefix);
  const [match, secondMatch] = candidates;
  if (!match)
    return abortCommand(
      'failed',
      `Change request "${idOrPrefix}" was not found. Run \`cg requests\` to list the pending ones.`,
    );
  if (secondMatch)
    abortCommand(
      'failed',
      hangingIndent([
        `Several change requests start with ${idOrPrefix}:`,
        ...candidates.map((request) => `${request.id} ${request.title}`),
      ]),
    );
  return api.get(`/v1/requests/${match.id}`);
}
