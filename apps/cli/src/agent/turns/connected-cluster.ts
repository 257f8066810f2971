import { createHash } from 'node:crypto';
import type { ServiceClient } from '../../../../../libs/client/src/connect';
import type { AgentSettings } from '../settings/agent-settings';
import type { TurnAsk, TurnCluster, TurnReply, TurnResult, TurnValues } from './turn-messages';

/** A node sends a heartbeat every ten seconds. The other five allow for a late one. */
const maxConnectedAgeMs = 15_000;

/**
 * Sends the requests about turns (permissions to restart) to the cluster. An agent may watch several projects, but only
 * the first gives turns, so the requests use that project's SDK client. turn-messages.ts describes the methods and the
 * messages.
 */
export class ConnectedCluster implements TurnCluster {
  /** A hash of the command line, by which the nodes recognize the instances that run the same program. */
  readonly #commandHash: string;

  constructor(
    { service, signals, reloadCommands }: AgentSettings,
    /** Returns undefined until the agent has connected, before which it sends no request. */
    private readonly getClient: () => ServiceClient | undefined,
  ) {
    const program = JSON.stringify([service, signals, reloadCommands]);
    this.#commandHash = createHash('sha256').update(program).digest('hex').slice(0, 16);
  }

  /** `ageMs` is the time since a node last confirmed that the values are current. */
  get isConnected(): boolean {
    const client = this.getClient();
    return client !== undefined && client.values.ageMs <= maxConnectedAgeMs;
  }

  ask({ dropsCandidate, ...ask }: TurnAsk, onReply: (reply: TurnReply) => void): () => void {
    const fields = { ...this.#toFields(ask), keys: ask.keys, ...(dropsCandidate && { dropsCandidate }) };
    const toReply = (error: Error): TurnReply => ({ status: 'error', reason: error.message });
    return runCancelable((signal) => this.getClient()?.turns.ask(fields, signal).catch(toReply), onReply);
  }

  report(result: TurnResult, onDone: (isDelivered: boolean) => void): () => void {
    return runCancelable((signal) => this.getClient()?.turns.report(this.#toFields(result), signal), onDone);
  }

  /** Builds the body of a request. `candidates` is optional in the protocol, and is omitted if there are none. */
  #toFields({ candidates, ...fields }: TurnValues): object {
    return { command: this.#commandHash, ...fields, ...(candidates.length > 0 && { candidates }) };
  }
}

/** Starts a request, and returns a function that cancels it. A canceled request does not call `onResult`. */
function runCancelable<T>(
  request: (signal: AbortSignal) => Promise<T> | undefined,
  onResult: (result: T) => void,
): () => void {
  const controller = new AbortController();
  void request(controller.signal)?.then((result) => {
    if (!controller.signal.aborted) onResult(result);
  });
  return () => controller.abort();
}
