import type { IncomingMessage } from 'node:http';
import type { ApiKey } from './api-key';
import type { Clock } from './clock';
import type { StreamBlock } from './event-parser';
import { EventParser } from './event-parser';
import type { LiveValues } from './live-values';
import type { NodeRequests } from './node-requests';
import { silenceMs, watchSilence } from './node-requests';
import { parseChanges, parseConfig, parseProject } from './received-config';

/**
 * Why a stream has ended: the connection was closed, the node was silent for too long, its state is old because it has lost
 * the other nodes, or it sent invalid data.
 */
export type StreamEnd = 'ended' | 'silent' | 'outdated' | 'garbled';

/** A node with an older state has lost the connection to the others. */
const mostAgeMs = 15_000;

/** Receives changes from one node, starting at the present index. */
export class ChangeStream {
  readonly #path: string;

  constructor(
    private readonly requests: NodeRequests,
    private readonly apiKey: ApiKey,
    private readonly values: LiveValues,
    private readonly clock: Clock,
    keys: readonly string[] | null,
    /** Has the headers that identify this client. */
    private readonly caller: { readonly headers: Readonly<Record<string, string>> },
  ) {
    this.#path = keys === null ? '/v1/watch' : `/v1/watch?keys=${keys.join()}`;
  }

  /** Resolves with the reason when the stream ends. Rejects as `NodeRequests.open` does if it never began. */
  async follow(node: URL, signal: AbortSignal, onSign: () => void): Promise<StreamEnd> {
    const { values } = this;
    const apiKey = await this.apiKey.current();
    // The key may have been replaced by that of another project, where the index says nothing about these values. 0 requests
    // everything.
    const isSameProject = values.project === (await this.apiKey.project());
    // After a partial read, the values belong to no single index.
    const canResume = isSameProject && values.unavailable.length === 0;
    const response = await this.requests.open(node, apiKey, {
      path: this.#path,
      headers: { 'Last-Event-ID': canResume ? String(values.index) : '0', ...this.caller.headers },
      patienceMs: silenceMs,
      signal,
    });
    const project = await this.#projectOf(response);
    if (isSameProject) values.project = project;
    return new Promise((resolve) => {
      let end: StreamEnd | undefined;
      const stop = (why: StreamEnd): void => {
        end ??= why;
        response.destroy();
      };
      const silence = watchSilence(this.clock, () => stop('silent'));
      const parser = new EventParser((block) => {
        if (end !== undefined || signal.aborted) return;
        this.#handleBlock(block, project);
        if (Number(block.age) > mostAgeMs) stop('outdated');
      });
      response.on('data', (chunk: Buffer) => {
        silence.heard();
        onSign();
        try {
          parser.push(chunk);
        } catch {
          stop('garbled');
        }
      });
      response.on('error', () => undefined);
      response.once('close', () => {
        silence.stop();
        resolve(end ?? 'ended');
      });
    });
  }

  /** Older nodes do not tell it. */
  #projectOf({ headers }: IncomingMessage): Promise<string> {
    const [told = ''] = String(headers['x-config-scope'] ?? '').split('-');
    if (told !== '') this.apiKey.learnProject(told);
    return this.apiKey.project();
  }

  #handleBlock({ id, event, data, age }: StreamBlock, project: string): void {
    const index = Number(id);
    if (id !== undefined && !Number.isSafeInteger(index)) throw new SyntaxError(`not a log index: ${id}`);
    if (data !== undefined) this.#handleEvent(index, event, data, project);
    else if (id !== undefined) this.values.reach(index);
    if (age !== undefined) this.values.confirm(Number(age));
  }

  #handleEvent(index: number, event: string | undefined, data: string, project: string): void {
    switch (event) {
      case 'change':
        return this.values.change(index, [parseConfig(data)]);
      case 'changes':
        return this.values.change(index, parseChanges(data));
      case 'resync':
        return this.values.replace({ index, configs: parseProject(data), ageMs: 0, project });
      default:
        // An unknown event of a later release: its index is ignored too, because its meaning is unknown.
        return undefined;
    }
  }
}
