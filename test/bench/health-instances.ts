// Simulates a fleet that watches one config, and takes part in the health windows of its changes.
import type { Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { reportMs } from '../../apps/server/src/safety/change-health/rule/window.rules';
import type { HealthEventDto } from '../../apps/server/src/delivery/read/watch/watch-events.dto';
import { replyText, send } from '../cluster/clients/request';
import { connectBare, openClients } from './bare-clients';
import { sampleConfig, type Target } from './http-target';
import { call, goodWork } from './report-load';

export const watchedKey = 'config-0';
const appCount = 20;

/** A bare socket that watches one config, and reports as the library does. */
export class Instance {
  readonly socket: Socket;
  window: HealthEventDto['window'] = null;
  changedAt = 0;
  onChange: ((index: number) => void) | undefined;
  readonly #identity: Readonly<Record<'app' | 'instance' | 'client', string>>;
  #offeredAt = 0;
  #rest = '';

  constructor(
    private readonly url: string,
    private readonly apiKey: string,
    n: number,
    private readonly onOpened: (instance: Instance) => void,
  ) {
    this.#identity = { app: `app-${n % appCount}`, instance: `pod-${n}`, client: String(n) };
    const names = Object.entries(this.#identity).map(([name, value]) => `X-Config-${name}: ${value}\r\n`);
    this.socket = connectBare(url, (text) => this.#read(text));
    this.socket.write(
      `GET /v1/watch?keys=${watchedKey} HTTP/1.1\r\nHost: node\r\nX-API-Key: ${apiKey}\r\n` +
        `X-Config-Rollouts: 1\r\nX-Config-Health: 1\r\n${names.join('')}\r\n`,
    );
  }

  /** Sends one report at a random time in the interval, if the instance has a place. */
  async report(): Promise<void> {
    if (!this.window) return;
    const { id: window, change, keys: used, ageMs } = this.window;
    const openedAt = this.#offeredAt - ageMs;
    await wait(Math.random() * reportMs);
    const since = goodWork(Math.floor((performance.now() - openedAt) / 1_000));
    const counters = { before: goodWork(600), recent: goodWork(20), since };
    const report = { ...this.#identity, window, change: change.index, used, uptimeMs: 3_600_000, counters };
    await call(this.url, { 'x-api-key': this.apiKey }, '/v1/watch/counters', report);
  }

  async reportApplied(index: number, fields: object): Promise<void> {
    await call(this.url, { 'x-api-key': this.apiKey }, '/v1/watch/applied', { ...this.#identity, index, ...fields });
  }

  #receive(event: string): void {
    this.changedAt = performance.now();
    this.onChange?.(Number(/^id: (\d+)/m.exec(event)?.[1]));
  }

  #read(text: string): void {
    const events = (this.#rest + text).split('\n\n');
    this.#rest = events.pop() ?? '';
    for (const event of events) {
      if (event.includes('event: change\n')) this.#receive(event);
      else if (event.includes('event: candidates\n')) this.onOpened(this);
      else if (event.includes('event: health\n')) {
        this.window = (JSON.parse(event.slice(event.indexOf('{'))) as HealthEventDto).window;
        this.#offeredAt = performance.now();
      }
    }
  }
}

/** Spreads the instances over the nodes. */
export const openInstances = (urls: readonly string[], apiKey: string, count: number): Promise<Instance[]> =>
  openClients(
    count,
    (n) => new Promise<Instance>((resolve) => new Instance(urls[n % urls.length]!, apiKey, n, resolve)),
  );

let writeCount = 0;

/** Returns the log index. */
export async function write({ url, configs, authorization }: Target, key: string): Promise<number> {
  const body = { content: sampleConfig(++writeCount) };
  const reply = await send(url, {
    method: 'PUT',
    path: `${configs}/${key}`,
    body,
    headers: { authorization, 'if-match': '*' },
    timeoutMs: 60_000,
  });
  if (reply.type !== 'response' || reply.status !== 200) throw new Error(`${key}: ${replyText(reply)}`);
  return Number(reply.body['modIndex']);
}
