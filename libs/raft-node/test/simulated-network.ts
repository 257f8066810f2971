import { type Message, nodeOf } from '@config-guardian/raft';
import {
  PeerError,
  type PeerIdentity,
  type RequestOptions,
  type Transport,
  type TransportHandlers,
} from '../src/transport/transport';
import type { VirtualClock } from './virtual-clock';

const DELAY_MS = 1;

/** An in-process network in virtual time. Links can be cut in either direction, and requests can be dropped. */
export class SimulatedNetwork {
  private readonly nodes = new Map<string, { identity: PeerIdentity; handlers: TransportHandlers }>();
  private readonly cuts = new Set<string>();
  /** How many times each node has crashed. Anything that an earlier process still sends is dropped. */
  private readonly crashes = new Map<string, number>();
  /** Called for each request and message. Returning true drops it. */
  shouldDrop: (from: string, to: string, kind: string) => boolean = () => false;
  /** Counts of requests by method and of messages by type. */
  readonly sent: Record<string, number> = {};

  constructor(private readonly clock: VirtualClock) {}

  attach(identity: PeerIdentity, handlers: TransportHandlers): void {
    this.nodes.set(identity.nodeId, { identity, handlers });
  }

  detach(nodeId: string): void {
    this.nodes.delete(nodeId);
    this.crashes.set(nodeId, this.crashCountOf(nodeId) + 1);
  }

  cut(from: string, to: string): void {
    this.cuts.add(`${from}>${to}`);
  }

  isolate(nodeId: string): void {
    for (const other of this.nodes.keys()) {
      if (other === nodeId) continue;
      this.cut(nodeId, other);
      this.cut(other, nodeId);
    }
  }

  heal(): void {
    this.cuts.clear();
  }

  transport(identity: PeerIdentity): Pick<Transport, 'send' | 'request'> {
    const generation = this.crashCountOf(identity.nodeId);
    const isAlive = (): boolean => this.crashCountOf(identity.nodeId) === generation;
    return {
      send: (message) => (isAlive() ? this.send(identity, message) : undefined),
      request: (to, method, body, options) =>
        isAlive()
          ? this.request(identity, to, method, body, options)
          : Promise.reject(new PeerError('unreachable', 'dead')),
    };
  }

  private crashCountOf(nodeId: string): number {
    return this.crashes.get(nodeId) ?? 0;
  }

  private send(from: PeerIdentity, message: Message): void {
    const to = nodeOf(message.to);
    this.count(message.type);
    if (this.isCut(from.nodeId, to, message.type)) {
      this.clock.after(DELAY_MS, () => this.nodes.get(from.nodeId)?.handlers.onUnreachable(to));
      return;
    }
    this.clock.after(DELAY_MS, () => this.nodes.get(to)?.handlers.onMessage(message, from));
  }

  private request(
    from: PeerIdentity,
    to: string,
    method: string,
    body: Uint8Array,
    { timeoutMs }: RequestOptions,
  ): Promise<Uint8Array> {
    this.count(method);
    // Copy the body, as a real connection would.
    const copy = Uint8Array.from(body);
    return new Promise((resolve, reject) => {
      const cancelTimeout = this.clock.after(timeoutMs, () =>
        reject(new PeerError('timeout', `${to} did not respond in time`)),
      );
      const respond = (settle: () => void): void => {
        if (this.isCut(to, from.nodeId, `${method}:answer`)) return;
        this.clock.after(DELAY_MS, () => (cancelTimeout(), settle()));
      };
      this.clock.after(DELAY_MS, () => {
        const peer = this.nodes.get(to);
        if (peer === undefined) {
          cancelTimeout();
          return reject(new PeerError('unreachable', `${to} is down`));
        }
        if (this.isCut(from.nodeId, to, method)) return;
        peer.handlers.onRequest(method, copy, from).then(
          (value) => respond(() => resolve(Uint8Array.from(value))),
          (error: unknown) => respond(() => reject(error as Error)),
        );
      });
    });
  }

  private isCut(from: string, to: string, kind: string): boolean {
    return this.cuts.has(`${from}>${to}`) || this.shouldDrop(from, to, kind);
  }

  private count(kind: string): void {
    this.sent[kind] = (this.sent[kind] ?? 0) + 1;
  }
}
