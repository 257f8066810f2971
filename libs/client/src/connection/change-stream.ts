import type { IncomingMessage } from 'node:http';
import type { ApiKey } from '../options/api-key';
import type { CandidateFeed } from '../rollouts/candidate-feed';
import type { Clock } from '../common/clock';
import { EventParser, type StreamBlock } from '../http/event-parser';
import type { HealthFeed } from './health-feed';
import type { LiveValues } from '../values/live-values';
import { idleTimeoutMs, type NodeRequests, startIdleTimer } from '../http/node-requests';
import { parseChanges, parseConfig, parseProject } from '../values/received-config';

/**
 * Why a stream ended: the connection was closed (`ended`), the node sent nothing for too long (`silent`), the node is
 * partitioned and its state is stale (`outdated`), or the node sent invalid data (`garbled`).
 */
export type StreamEnd = 'ended' | 'silent' | 'outdated' | 'garbled';

/** A node whose state is older than this has lost contact with the cluster. */
const maxNodeAgeMs = 15_000;

/** Streams changes from one node, starting at the current index. */
export class ChangeStream {
  readonly #path: string;

  constructor(
    private readonly requests: NodeRequests,
    private readonly apiKey: ApiKey,
    private readonly values: LiveValues,
    private readonly clock: Clock,
    keys: readonly string[] | null,
    /** Returns the headers that describe this client. */
    private readonly describeClient: () => Readonly<Record<string, string>>,
    /** Both feeds are undefined if this client does not take part in rollouts. */
    private readonly candidates: CandidateFeed | undefined,
    private readonly health: HealthFeed | undefined,
  ) {
    this.#path = keys === null ? '/v1/watch' : `/v1/watch?keys=${keys.join()}`;
  }

  /** Resolves with the reason once the stream ends. If it cannot be opened, rejects like `NodeRequests.open`. */
  async watch(node: URL, signal: AbortSignal, onActivity: () => void): Promise<StreamEnd> {
    try {
      return await this.#watch(node, signal, onActivity);
    } finally {
      this.candidates?.onStreamEnded();
    }
  }

  async #watch(node: URL, signal: AbortSignal, onActivity: () => void): Promise<StreamEnd> {
    const { values } = this;
    const apiKey = await this.apiKey.current();
    // The API key may now belong to another project, for which the current index is meaningless. Index 0 requests a
    // full snapshot.
    const isSameProject = values.project === (await this.apiKey.project());
    // After a partial read, the values do not correspond to any single index.
    const canResume = isSameProject && values.unavailable.length === 0;
    const response = await this.requests.open(node, apiKey, {
      path: this.#path,
      headers: {
        'Last-Event-ID': canResume ? String(values.index) : '0',
        ...this.describeClient(),
        ...(this.candidates && { 'X-Config-Rollouts': '1' }),
        ...this.health?.headers,
      },
      timeoutMs: idleTimeoutMs,
      signal,
    });
    this.health?.onStreamOpened();
    const project = await this.#projectOf(response);
    if (isSameProject) values.project = project;
    return new Promise((resolve) => {
      let end: StreamEnd | undefined;
      const stop = (reason: StreamEnd): void => {
        end ??= reason;
        response.destroy();
      };
      const idleTimer = startIdleTimer(this.clock, () => stop('silent'));
      const parser = new EventParser((block) => {
        if (end !== undefined || signal.aborted) return;
        this.#handleBlock(block, project);
        if (Number(block.age) > maxNodeAgeMs) stop('outdated');
      });
      response.on('data', (chunk: Buffer) => {
        idleTimer.reset();
        onActivity();
        try {
          parser.push(chunk);
        } catch {
          stop('garbled');
        }
      });
      response.on('error', () => undefined);
      response.once('close', () => {
        idleTimer.stop();
        resolve(end ?? 'ended');
      });
    });
  }

  /** Returns the project that the node reports. If a proxy has removed the header, the API key identifies it. */
  #projectOf({ headers }: IncomingMessage): Promise<string> {
    const [reported = ''] = String(headers['x-config-scope'] ?? '').split('-');
    if (reported !== '') this.apiKey.recordProject(reported);
    return this.apiKey.project();
  }

  #handleBlock({ id, event, data, age }: StreamBlock, project: string): void {
    const index = Number(id);
    if (id !== undefined && !Number.isSafeInteger(index)) throw new SyntaxError(`not a log index: ${id}`);
    if (data !== undefined) this.#handleEvent(index, event, data, project);
    else if (id !== undefined) this.values.advanceTo(index);
    if (age === undefined) return;
    this.values.markCurrent(Number(age));
    this.health?.onHeartbeat(Number(age));
    this.candidates?.onHeartbeat(Number(age));
  }

  #handleEvent(index: number, event: string | undefined, data: string, project: string): void {
    switch (event) {
      case 'change':
        return this.values.applyChange(index, [parseConfig(data)]);
      case 'changes':
        return this.values.applyChange(index, parseChanges(data));
      case 'resync':
        return this.values.replace({ index, configs: parseProject(data), ageMs: 0, project });
      case 'candidates':
        return this.candidates?.onCandidates(data);
      case 'health':
        return this.health?.onHealth(data);
      default:
        // Ignore an unknown event from a later release, and do not advance to its index, because its effect is unknown.
        return undefined;
    }
  }
}
