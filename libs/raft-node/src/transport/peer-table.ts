import { type Message, nodeOf } from '@config-guardian/raft';
import type { DialContext } from './dial-attempt';
import { PeerLink } from './peer-link';
import { type Lane, PeerError, type RequestOptions, type TransportHandlers } from './transport';

type Links = Readonly<Record<Lane, PeerLink>>;

/** The connections to the nodes passed to `setPeers`. */
export class PeerTable {
  private addresses: ReadonlyMap<string, string> = new Map();
  private readonly links = new Map<string, Links>();
  private readonly unreachable = new Set<string>();
  private handlers: TransportHandlers | null = null;

  constructor(
    private readonly context: DialContext,
    private readonly random: () => number,
  ) {}

  open(handlers: TransportHandlers): void {
    this.handlers = handlers;
    this.set(this.addresses);
  }

  /** `addresses` may include this node, which does not connect to itself. */
  set(addresses: ReadonlyMap<string, string>): void {
    const ownNodeId = this.context.party().identity.nodeId;
    this.addresses = new Map([...addresses].filter(([nodeId]) => nodeId !== ownNodeId));
    if (this.handlers === null) return;
    for (const [nodeId, links] of this.links) {
      if (links.messages.address !== this.addresses.get(nodeId)) this.drop(nodeId, links, 'no longer a peer');
    }
    for (const [nodeId, address] of this.addresses) {
      if (!this.links.has(nodeId)) this.links.set(nodeId, this.createLinks(nodeId, address, this.handlers));
    }
  }

  send(message: Message): void {
    const nodeId = nodeOf(message.to);
    if (this.links.get(nodeId)?.messages.send(message) === true) return;
    this.context.counters.dropped += 1;
    this.reportUnreachable(nodeId);
  }

  async request(nodeId: string, method: string, body: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    const links = this.links.get(nodeId);
    if (links === undefined) throw new PeerError('unreachable', `${nodeId} is not a peer of this node`);
    return links[options.lane ?? 'messages'].request(method, body, options);
  }

  skipBackoff(nodeId: string): void {
    const links = this.links.get(nodeId);
    links?.messages.skipBackoff();
    links?.bulk.skipBackoff();
  }

  reconnect(): void {
    for (const { messages, bulk } of this.links.values()) {
      messages.reconnect();
      bulk.reconnect();
    }
  }

  close(): void {
    this.handlers = null;
    for (const [nodeId, links] of this.links) this.drop(nodeId, links, 'this node is shutting down');
  }

  private createLinks(nodeId: string, address: string, { onPeer }: TransportHandlers): Links {
    const { random } = this;
    const createLink = (name: Lane, onDown: () => void): PeerLink =>
      new PeerLink(this.context, nodeId, address, name, { onPeer, onDown, random });
    return {
      messages: createLink('messages', () => this.reportUnreachable(nodeId)),
      bulk: createLink('bulk', () => undefined),
    };
  }

  private drop(nodeId: string, { messages, bulk }: Links, reason: string): void {
    this.links.delete(nodeId);
    messages.end(reason);
    bulk.end(reason);
  }

  /** Reports in a microtask and only once per node, because `send` is called in the middle of other work. */
  private reportUnreachable(nodeId: string): void {
    if (this.unreachable.size === 0) queueMicrotask(() => this.flushUnreachable());
    this.unreachable.add(nodeId);
  }

  private flushUnreachable(): void {
    const nodeIds = [...this.unreachable];
    this.unreachable.clear();
    for (const nodeId of nodeIds) this.handlers?.onUnreachable(nodeId);
  }
}
