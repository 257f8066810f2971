import { type MembershipChange, nodeOf } from '@config-guardian/raft';
import type { Clock } from '../clock';
import { LogError } from '../replicated-log';
import { PeerError, type Transport } from '../transport/transport';
import type { LeaderView } from './leader-view';

/** Requests to the leader other than proposals. */
export type LeaderRequest =
  | { readonly method: 'change-membership'; readonly change: MembershipChange }
  | { readonly method: 'transfer-leadership'; readonly to: string | null };

export interface LeaderRequestContext {
  readonly view: LeaderView;
  readonly clock: Clock;
  readonly transport: Pick<Transport, 'request'> | undefined;
  /** Executes the request on this node, which is the leader. */
  readonly serve: (request: LeaderRequest, deadlineMs: number) => Promise<void>;
}

const RETRY_DELAY_MS = 50;

/** Sends a request to the leader, which may be this node. Waits for a leader if there is none. */
export async function sendToLeader(
  context: LeaderRequestContext,
  request: LeaderRequest,
  deadlineMs: number,
): Promise<void> {
  const { view, clock, transport, serve } = context;
  for (;;) {
    try {
      if (view.leads) return await serve(request, deadlineMs);
      if (view.leader !== null && transport !== undefined)
        return await send(context, nodeOf(view.leader), request, deadlineMs);
    } catch (error) {
      if (!(error instanceof LogError) || error.code !== 'no-leader') throw error;
    }
    if (clock.monotonic() + RETRY_DELAY_MS >= deadlineMs)
      throw new LogError('no-leader', 'No leader accepted the request in time.');
    await new Promise<void>((resolve) => clock.after(RETRY_DELAY_MS, resolve));
  }
}

async function send(
  { clock, transport }: LeaderRequestContext,
  to: string,
  request: LeaderRequest,
  deadlineMs: number,
): Promise<void> {
  const timeoutMs = Math.max(1, deadlineMs - clock.monotonic());
  const body = Buffer.from(JSON.stringify({ ...request, timeoutMs }));
  try {
    await transport!.request(to, request.method, body, { timeoutMs });
  } catch (error) {
    throw error instanceof PeerError ? toLogError(error) : error;
  }
}

function toLogError({ code, message }: PeerError): LogError {
  if (code === 'no-leader' || code === 'unreachable') return new LogError('no-leader', message);
  if (code.startsWith(REFUSED_CODE_PREFIX))
    return new LogError('refused', message, code.slice(REFUSED_CODE_PREFIX.length) as LogError['reason']);
  return new LogError('outcome-unknown', message);
}

/** The prefix of the peer error code for a rejected request. The reason for the rejection follows it. */
const REFUSED_CODE_PREFIX = 'refused:';

/** Converts an error on the leader to the error returned to the requesting node. */
export function asPeerError(error: unknown): PeerError {
  if (!(error instanceof LogError)) return new PeerError('failed', String(error));
  return new PeerError(
    error.code === 'refused' ? `${REFUSED_CODE_PREFIX}${error.reason ?? ''}` : error.code,
    error.message,
  );
}

export function decodeRequest(
  method: LeaderRequest['method'],
  body: Uint8Array,
): { readonly request: LeaderRequest; readonly timeoutMs: number } {
  const fields = JSON.parse(Buffer.from(body).toString()) as Record<string, unknown>;
  const timeoutMs = Number(fields.timeoutMs);
  if (!(timeoutMs > 0 && timeoutMs < 2 ** 31)) throw new PeerError('malformed', 'The request has no valid timeout.');
  if (method === 'transfer-leadership') {
    const to = fields.to;
    if (to !== null && typeof to !== 'string')
      throw new PeerError('malformed', 'The request has no valid target node.');
    return { request: { method, to }, timeoutMs };
  }
  if (!isMembershipChange(fields.change))
    throw new PeerError('malformed', 'The request is not a valid membership change.');
  return { request: { method, change: fields.change }, timeoutMs };
}

function isMembershipChange(value: unknown): value is MembershipChange {
  const change = value as { type?: unknown; changes?: unknown; transition?: unknown } | null;
  if (change?.type !== 'change' || !Array.isArray(change.changes)) return false;
  if (!['auto', 'joint'].includes(String(change.transition))) return false;
  return change.changes.every((item: { type?: unknown; member?: unknown } | null) => {
    const isKnownType = ['add-voter', 'add-learner', 'remove'].includes(String(item?.type));
    return isKnownType && typeof item?.member === 'string' && item.member !== '';
  });
}
