import { randomBytes } from 'node:crypto';
import type { HealthEventDto } from '../../../apps/server/src/delivery/read/watch/watch-events.dto';
import type { TurnDto, TurnResultDto } from '../../../apps/server/src/safety/turns/api/turns.dto';
import { inSeconds } from '../common/frozen-clock';
import { EventStream } from '../delivery/event-stream';

export interface ReporterOptions {
  /** The configs that it loads, separated by commas. By default, it loads all. */
  readonly keys?: string;
  readonly app?: string;
  readonly instance: string;
  readonly takesTurns?: boolean;
}

/** An instance that reports its health after changes without the client library, so that a test controls its time. */
export class HealthReporter {
  /** Defaults to all configs of the window. */
  usedKeys: readonly string[] | undefined;
  uptimeMs = 3_600_000;
  /** The configs that it read only at startup, and whose value has changed since. */
  pendingKeys: readonly string[] | undefined;
  /** The values of its service, if it acts as an agent. */
  #load: { readonly index: number; readonly at: number } | undefined;
  readonly #since = { seconds: 0, all: 0, bad: 0 };

  private constructor(
    private readonly url: string,
    private readonly apiKey: string,
    readonly identity: { readonly app: string; readonly instance: string; readonly client: string },
    readonly stream: EventStream,
  ) {}

  static async connect(
    url: string,
    apiKey: string,
    { app = 'web', instance, takesTurns, keys }: ReporterOptions,
  ): Promise<HealthReporter> {
    const client = randomBytes(8).toString('hex');
    const headers = {
      'X-API-Key': apiKey,
      'X-Config-App': app,
      'X-Config-Instance': instance,
      'X-Config-Client': client,
      'X-Config-Rollouts': '1',
      'X-Config-Health': '1',
      ...(takesTurns && { 'X-Config-Turns': '1' }),
    };
    const stream = await EventStream.open(`${url}/v1/watch${keys ? `?keys=${keys}` : ''}`, { headers });
    await stream.until('the first heartbeat', () => stream.comments.length > 1);
    return new HealthReporter(url, apiKey, { app, instance, client }, stream);
  }

  /** Undefined before the first `health` event. */
  get window(): HealthEventDto['window'] | undefined {
    const latest = this.stream.events.findLast(({ event }) => event === 'health');
    return (latest?.data as HealthEventDto | undefined)?.window;
  }

  get hasService(): boolean {
    return this.#load !== undefined;
  }

  /** From now on, its reports describe a service that has started with the values at this index. */
  startService(index: number, uptimeMs = 0): void {
    this.#load = { index, at: Date.parse(inSeconds(0)) - uptimeMs };
  }

  /** Reports ten more jobs a second, as the outcome `invoices`. Resolves with the HTTP status. */
  work(seconds: number, result: 'good' | 'bad', fields: object = {}): Promise<number> {
    const since = this.#since;
    since.seconds += seconds;
    since.all += 10 * seconds;
    if (result === 'bad') since.bad += 10 * seconds;
    return this.post('counters', {
      window: this.window?.id,
      change: this.window?.change.index,
      used: this.usedKeys ?? this.window?.keys,
      uptimeMs: this.uptimeMs,
      unreadKeys: this.pendingKeys,
      startupKeys: this.pendingKeys,
      counters: {
        before: { seconds: 600, outcomes: { invoices: { all: 6_000, bad: 0 } } },
        recent: { seconds: 20, outcomes: { invoices: { all: 200, bad: 0 } } },
        since: { seconds: since.seconds, outcomes: { invoices: { all: since.all, bad: since.bad } } },
      },
      ...fields,
    });
  }

  /** Resolves when the node responds, which it does early only with a turn. */
  async askForTurn(fields: object, signal?: AbortSignal): Promise<TurnDto> {
    const ask = { command: 'web', keys: ['menu'], maxUnavailable: '25%', ...fields };
    return (await this.#send('turns', ask, signal)).json() as Promise<TurnDto>;
  }

  reportRestart(result: TurnResultDto['result'], fields: object): Promise<number> {
    return this.post('turns/results', { command: 'web', result, ...fields });
  }

  async post(route: 'counters' | 'health' | 'applied' | 'turns/results', fields: object): Promise<number> {
    const load = route === 'turns/results' ? undefined : this.#load;
    const service = load && { index: load.index, serviceUptimeMs: Date.parse(inSeconds(0)) - load.at };
    const response = await this.#send(route, { service, ...fields });
    await response.arrayBuffer();
    return response.status;
  }

  #send(route: string, fields: object, signal: AbortSignal | null = null): Promise<Response> {
    return fetch(`${this.url}/v1/watch/${route}`, {
      method: 'POST',
      headers: { 'X-API-Key': this.apiKey, 'Content-Type': 'application/json' },
      body: JSON.stringify({ ...this.identity, ...fields }),
      signal,
    });
  }
}
