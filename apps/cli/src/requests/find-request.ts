import type { Api } from '../api/api';
import { isId } from '../api/api';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import type { ChangeRequest, WholeRequest } from './request';

const waitingStates = ['open', 'approved', 'rejected', 'failed'] as const;

/** Lists pending change requests and emergency changes that the user has not acknowledged, newest first. */
export async function listWaiting(api: Api, projectId?: string): Promise<readonly ChangeRequest[]> {
  const queries = [...waitingStates.map((state) => ({ state })), { waitingFor: 'me' }];
  const lists = queries.map((query) => api.list<ChangeRequest>('/v1/requests', { projectId, ...query }));
  const found = new Map((await Promise.all(lists)).flat().map((request) => [request.id, request]));
  return [...found.values()].sort((one, other) => (one.createdAt > other.createdAt ? -1 : 1));
}

/** Finds a change request by ID or ID prefix. Pending ones take precedence, because decisions apply to them. */
export async function findRequest(api: Api, given: string): Promise<WholeRequest> {
  if (isId(given)) return api.get(`/v1/requests/${given}`);
  const isMeant = ({ id }: ChangeRequest): boolean => given !== '' && id.startsWith(given.toLowerCase());
  const waiting = (await listWaiting(api)).filter(isMeant);
  const found = waiting.length > 0 ? waiting : (await api.list<ChangeRequest>('/v1/requests')).filter(isMeant);
  const [only, other] = found;
  if (!only)
    return stop('failed', `Change request "${given}" was not found. Run \`cg requests\` to list the pending ones.`);
  if (other)
    stop(
      'failed',
      hangingIndent([`Several change requests start with ${given}:`, ...found.map((one) => `${one.id} ${one.title}`)]),
    );
  return api.get(`/v1/requests/${only.id}`);
}
