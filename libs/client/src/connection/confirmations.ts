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
  confirm(key: string): Promise<void> {
    return this.#tryNodes(key, (node) => this.#confirmAt(node, key));
  }

  /** Like `confirm`, for all configs. */
  confirmAll(): Promise<void> {
    return this.#tryNodes('the configs', (node) => this.#confirmAllAt(node));
  }

  get #request(): ReadRequest {
    return { consistency: 'linearizable', timeoutMs, signal: this.signal, keepsProcessAlive: true };
  }

  async #tryNodes(subject: string, confirmAt: (node: URL) => Promise<void>): Promise<void> {
    const problems: string[] = [];
    for (const node of this.nodes.fromCurrent()) {
      try {
        return await confirmAt(node);
      } catch (error) {
        if (this.signal.aborted) throw new ConfigError('closed', 'The client is closed.', { cause: error });
        problems.push(error instanceof Error ? error.message : String(error));
      }
    }
    throw new ConfigError(
      'unconfirmed',
      `Could not confirm ${subject} with a quorum of nodes: ${problems.join('; ')}.`,
    );
  }

  async #confirmAt(node: URL, key: string): Promise<void> {
    const latest = await this.reads.readOne(node, key, this.#request).catch(ignoreNotFound);
    if (this.#isCurrent(key, latest)) return;
    // Read all values, because updating only one could expose half of a changeset.
    const indexBeforeRead = this.values.index;
    applyRead(this.values, await this.reads.readAll(node, this.#request), indexBeforeRead);
  }

  async #confirmAllAt(node: URL): Promise<void> {
    const indexBeforeRead = this.values.index;
    const latest = await this.reads.readAll(node, this.#request);
    const hasSameKeys = latest.configs.length === this.values.configs.size;
    if (hasSameKeys && latest.configs.every((config) => this.#isCurrent(config.key, config))) return;
    applyRead(this.values, latest, indexBeforeRead);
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
