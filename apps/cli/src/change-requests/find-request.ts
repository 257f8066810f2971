import type { Api } from '../api/api';
import { isId } from '../api/api';
import { stop } from '../command-line/command-error';
import { hangingIndent } from '../command-line/terminal-text';
import type { ChangeRequest, ChangeRequestDetails } from './request';

const pendingStates = ['open', 'approved', 'rejected', 'failed'] as const;

/** Lists pending change requests and emergency changes that the user has not acknowledged, newest first. */
export async function listPending(api: Api, projectId?: string): Promise<readonly ChangeRequest[]> {
  const queries = [...pendingStates.map((state) => ({ state })), { waitingFor: 'me' }];
  const lists = queries.map((query) => api.list<ChangeRequest>('/v1/requests', { projectId, ...query }));
  const found = new Map((await Promise.all(lists)).flat().map((request) => [request.id, request]));
  return [...found.values()].sort((request, other) => (request.createdAt > other.createdAt ? -1 : 1));
}

/** Finds a change request by ID or ID prefix. Pending ones take precedence, because decisions apply to them. */
export async function findRequest(api: Api, idOrPrefix: string): Promise<ChangeRequestDetails> {
  if (isId(idOrPrefix)) return api.get(`/v1/requests/${idOrPrefix}`);
  const matches = ({ id }: ChangeRequest): boolean => idOrPrefix !== '' && id.startsWith(idOrPrefix.toLowerCase());
  const pending = (await listPending(api)).filter(matches);
  const found = pending.length > 0 ? pending : (await api.list<ChangeRequest>('/v1/requests')).filter(matches);
  const [only, other] = found;
  if (!only)
    return stop(
      'failed',
      `Change request "${idOrPrefix}" was not found. Run \`cg requests\` to list the pending ones.`,
    );
  if (other)
    stop(
      'failed',
      hangingIndent([
        `Several change requests start with ${idOrPrefix}:`,
        ...found.map((request) => `${request.id} ${request.title}`),
      ]),
    );
  return api.get(`/v1/requests/${only.id}`);
}
