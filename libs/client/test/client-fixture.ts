import type { ServerOptions } from 'node:https';
import type { ConnectOptions } from '../src/options/options';
import { connectWithRuntime } from '../src/connect';
import type { AnyConfigs, LiveConfigs } from '../src';
import type { SignalSource } from '../src/signals/signal-source';
import { ScriptedNode } from './scripted-node';
import { SentRequests } from './sent-requests';
import { SimulatedClock } from './simulated-clock';

/** The nodes and clients of one test. `close` stops them all. */
export class ClientFixture {
  readonly clock = new SimulatedClock();
  readonly warnings: string[] = [];
  readonly nodes: ScriptedNode[] = [];
  /** Records reads and streams, but not applied-index reports. */
  readonly sentRequests = new SentRequests(({ method }) => method === 'GET');
  /** The value that `random` returns. With 0, delays are minimal and nodes are tried in order. */
  randomValue = 0;
  readonly #clients: LiveConfigs[] = [];

  async startNode(configs?: Readonly<Record<string, unknown>>, tls?: ServerOptions): Promise<ScriptedNode> {
    const node = await ScriptedNode.start(configs, tls);
    this.nodes.push(node);
    return node;
  }

  async connect(options: Partial<ConnectOptions> = {}, signalSource?: SignalSource): Promise<LiveConfigs<AnyConfigs>> {
    const client = await connectWithRuntime<AnyConfigs>(
      {
        urls: this.nodes.map(({ url }) => url),

        apiKey: 'cfg_test',
        app: 'test',
        waitMs: 60_000,
        // Otherwise `connect` waits for the first stream, which most tests want to watch being opened.
        rollouts: false,
        warn: (message: string) => void this.warnings.push(message),
        ...options,
      },
      { clock: this.clock, random: () => this.randomValue, signalSource },
    );
    this.#clients.push(client);
    return client;
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all(this.nodes.map((node) => node.close()));
    this.sentRequests.stop();
  }
}
