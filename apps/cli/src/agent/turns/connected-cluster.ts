import { createHash } from 'node:crypto';
import type { ServiceClient } from '../../../../../libs/client/src/connect';
import type { AgentSettings } from '../settings/agent-settings';
import type { TurnAsk, TurnCluster, TurnReply, TurnResult, TurnValues } from './turn-messages';

/** Nodes confirm the values every ten seconds. */
const maxConnectedAgeMs = 15_000;

/** The cluster of the agent's first project. */
export class ConnectedCluster implements TurnCluster {
  readonly #command: string;

  constructor(
    { service, signals, reloadCommands }: AgentSettings,
    /** Returns undefined until the agent has connected, before which it sends no request. */
    private readonly getClient: () => ServiceClient | undefined,
  ) {
    const program = JSON.stringify([service, signals, reloadCommands]);
    this.#command = createHash('sha256').update(program).digest('hex').slice(0, 16);
  }

  get acceptsTurns(): boolean {
    return this.getClient()?.turns.isAccepted ?? true;
  }

  get isConnected(): boolean {
    return (this.getClient()?.values.ageMs ?? Infinity) <= maxConnectedAgeMs;
  }

  ask({ dropsCandidate, ...ask }: TurnAsk, onReply: (reply: TurnReply) => void): () => void {
    const fields = { ...this.#toFields(ask), keys: ask.keys, ...(dropsCandidate && { dropsCandidate }) };
    const toReply = (error: Error): TurnReply => ({ status: 'error', reason: error.message });
    return runCancelable((signal) => this.getClient()?.turns.ask(fields, signal).catch(toReply), onReply);
  }

  report(result: TurnResult, onDone: (isDelivered: boolean) => void): () => void {
    return runCancelable((signal) => this.getClient()?.turns.report(this.#toFields(result), signal), onDone);
  }

  #toFields({ candidates, ...fields }: TurnValues): object {
    return { command: this.#command, ...fields, ...(candidates.length > 0 && { candidates }) };
  }
}

function runCancelable<T>(
  request: (signal: AbortSignal) => Promise<T> | undefined,
  onResult: (result: T) => void,
): () => void {
  const controller = new AbortController();
  void request(controller.signal)?.then((result) => (controller.signal.aborted ? undefined : onResult(result)));
  return () => controller.abort();
}
