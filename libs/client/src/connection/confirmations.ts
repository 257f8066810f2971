import { ConfigError } from '../common/config-error';
import { applyRead } from './connection';
import type { LiveValues } from '../values/live-values';
import { NodeResponseError } from '../http/node-requests';
import type { Nodes } from '../http/nodes';
import type { ReceivedConfig } from '../values/received-config';
import type { ProjectReads, ReadRequest } from './project-reads';

const timeoutMs = 5_000;

/** Uses linearizable reads to confirm that a value is still current. */
export class Confirmations {
  constructor(
    private readonly reads: ProjectReads,
    private readonly nodes: Nodes,
    private readonly values: LiveValues,
    private readonly signal: AbortSignal,
  ) {}

  /** Resolves once the values are at least as recent as the call. Rejects with `unconfirmed` otherwise. */
  async confirm(key: string): Promise<void> {
    const problems: string[] = [];
    for (const node of this.nodes.fromCurrent()) {
      try {
        return await this.#confirmAt(node, key);
      } catch (error) {
        if (this.signal.aborted) throw new ConfigError('closed', 'The client is closed.', { cause: error });
        problems.push(error instanceof Error ? error.message : String(error));
      }
    }
    throw new ConfigError('unconfirmed', `Could not confirm ${key} with a quorum of nodes: ${problems.join('; ')}.`);
  }

  async #confirmAt(node: URL, key: string): Promise<void> {
    const request: ReadRequest = {
      consistency: 'linearizable',
      timeoutMs,
      signal: this.signal,
      keepsProcessAlive: true,
    };
    const latest = await this.reads.readOne(node, key, request).catch(ignoreNotFound);
    if (this.#isCurrent(key, latest)) return;
    // Read all values, because updating only one could expose half of a changeset.
    const indexBeforeRead = this.values.index;
    applyRead(this.values, await this.reads.readAll(node, request), indexBeforeRead);
  }

  #isCurrent(key: string, latest: ReceivedConfig | undefined): boolean {
    const current = this.values.configs.get(key);
    return current?.version === latest?.version && current?.text === (latest?.text ?? undefined);
  }
}

function ignoreNotFound(error: unknown): undefined {
  if (error instanceof NodeResponseError && error.code === 'config-not-found') return undefined;
  throw error;
}
