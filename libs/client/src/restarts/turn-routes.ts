import { type NodeRequests } from '../http/node-requests';
import type { Nodes } from '../http/nodes';
import type { ClientIdentity, ReportSender } from '../http/report-sender';
import type { ApiKey } from '../options/api-key';
import { limitKeys } from './pending-restarts';

/** `drain` means to stop taking traffic before the restart. `stopped` means that an earlier restart has failed. */
export type TurnResponse =
  | { readonly status: 'granted'; readonly drain: boolean }
  | { readonly status: 'waiting' | 'stopped' };

/** A node waits up to 25 s for a free turn before it responds. */
const askTimeoutMs = 35_000;

/**
 * Sends the two requests about a turn, which is the cluster's permission for `cg agent` to restart its service: the ask
 * for a turn, and the result of the restart.
 */
export class TurnRoutes {
  constructor(
    private readonly identity: ClientIdentity,
    private readonly requests: NodeRequests,
    private readonly nodes: Nodes,
    private readonly apiKey: ApiKey,
    private readonly sender: ReportSender,
  ) {}

  /** Tries each node once. Rejects with the last node's error. */
  async ask(fields: { readonly keys: readonly string[] }, signal: AbortSignal): Promise<TurnResponse> {
    const body = JSON.stringify({ ...this.identity, ...fields, keys: limitKeys(fields.keys) });
    const request = { method: 'POST', path: '/v1/watch/turns', body, successStatus: 200 } as const;
    let lastError: unknown;
    for (const node of this.nodes.fromCurrent())
      try {
        const apiKey = await this.apiKey.current();
        const response = await this.requests.request(node, apiKey, { ...request, timeoutMs: askTimeoutMs, signal });
        return parseTurnResponse(response.body);
      } catch (error) {
        lastError = error;
        if (signal.aborted) break;
      }
    throw lastError;
  }

  /** Resolves with whether a node has accepted the result. */
  async report(fields: object, signal: AbortSignal): Promise<boolean> {
    const buildReport = () => ({ fields, keepsProcessAlive: true });
    return (await this.sender.send('/v1/watch/turns/results', buildReport, signal)) !== undefined;
  }
}

function parseTurnResponse(body: string): TurnResponse {
  const { status, drain } = JSON.parse(body) as { readonly status?: unknown; readonly drain?: unknown };
  if (status === 'granted') return { status, drain: drain !== false };
  if (status === 'waiting' || status === 'stopped') return { status };
  throw new SyntaxError('the response has no known status');
}
