import type { ApiKey } from '../options/api-key';
import type { NodeRequests } from './node-requests';
import type { Nodes } from './nodes';

export interface ClientIdentity {
  readonly app: string;
  readonly instance: string;
  readonly client: string;
}

interface Report<Fields> {
  readonly fields: Fields;
  readonly keepsProcessAlive?: boolean;
}

const timeoutMs = 2_000;

/** Sends the reports that any node accepts. */
export class ReportSender {
  /** The node that accepted the last report. Trying it first avoids waiting for an unresponsive node every time. */
  #lastNode: URL | undefined;

  constructor(
    private readonly identity: ClientIdentity,
    private readonly requests: NodeRequests,
    private readonly nodes: Nodes,
    private readonly apiKey: ApiKey,
  ) {}

  /** Tries each node once, with a newly built report. Resolves with the fields that a node accepted, if one did. */
  async send<Fields extends object>(
    path: string,
    buildReport: () => Report<Fields>,
    signal: AbortSignal,
  ): Promise<Fields | undefined> {
    for (const node of new Set([this.#lastNode ?? this.nodes.current, ...this.nodes.fromCurrent()]))
      try {
        const apiKey = await this.apiKey.current();
        if (signal.aborted) return undefined;
        const { fields, keepsProcessAlive = false } = buildReport();
        const body = JSON.stringify({ ...this.identity, ...fields });
        await this.requests.request(node, apiKey, { method: 'POST', path, body, timeoutMs, signal, keepsProcessAlive });
        this.#lastNode = node;
        return fields;
      } catch {
        // Try the next node.
      }
    return undefined;
  }
}
