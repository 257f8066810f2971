import { type Api, isId } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import type { ChangeRequest, ChangeRequestDetails } from './change-request';

const pendingStates: readonly ChangeRequest['state'][] = ['open', 'approved', 'rejected', 'failed'];

/** Lists open change requests, running temporary changes and unacknowledged emergency changes, newest first. */
export async function listPending(api: Api, projectId?: string): Promise<readonly ChangeRequest[]> {
  const active = await api.list<ChangeRequest>('/v1/requests', { projectId, only: 'active' });
  return active.filter(({ state, isLive, isSeen }) => pendingStates.includes(state) || isLive || !isSeen);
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
      `Change request "${idOrPrefix}" was not found. Run \`cg requests\` to list the open and scheduled ones.`,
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
