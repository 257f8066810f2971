import {
  decodeJson,
  encodeJson,
  type LogIdentity,
  PeerError,
  type PeerIdentity,
  type ReplacementNotice,
  TcpTransport,
  type TransportHandlers,
  type TransportStats,
} from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Rejected } from '../../../common/problems/rejected';
import { clusterVersionFloor, fullStopUpgradeStep } from '../../../common/release';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { Certificates } from '../../../common/tls/certificates';
import type { KeyPair } from '../../../common/tls/key-pair';
import { InvalidSettingError } from '../../../common/settings/setting';
import { identityOf } from './own-identity';

/** Handles a JSON request from a peer. If it throws a PeerError, the peer receives that error with its code. */
export type PeerMethod = (body: unknown, from: PeerIdentity) => unknown;

/** Sends requests to other replicas through the shared database. */
interface DatabasePeers {
  readonly identity: LogIdentity;
  request(nodeId: string, method: string, body: Uint8Array, timeoutMs: number): Promise<Uint8Array>;
}

/**
 * This node's connection to its peers, with one listener for all their requests. Requests that are not for the log go
 * to the handler registered for their method. Without a cluster secret there is no transport, and the node has no peers
 * unless it shares a database.
 */
@Injectable()
export class PeerNetwork {
  readonly transport: TcpTransport | undefined;
  readonly #methods = new Map<string, PeerMethod>();
  readonly #listeners: ((peer: PeerIdentity) => void)[] = [];
  #foreignPeerListener: (peer: PeerIdentity) => void = () => undefined;
  #replacedListener: (notice: ReplacementNotice) => void = () => undefined;
  #identity: PeerIdentity;
  #logHandlers: TransportHandlers | undefined;
  #databasePeers: DatabasePeers | undefined;

  constructor(
    @Inject(SETTINGS) private readonly settings: Settings,
    private readonly logger: PinoLogger,
    private readonly certificates: Certificates,
  ) {
    this.#identity = identityOf(settings);
    this.transport = this.#createTransport();
    certificates.peers?.onChange((pair) => this.transport?.setTls(tlsOf(pair)));
  }

  /** True if other nodes may exist. */
  get hasPeers(): boolean {
    return this.transport !== undefined || this.settings.consensus === 'database';
  }

  /** The identity that this node presents to its peers. */
  get identity(): PeerIdentity {
    return this.#identity;
  }

  async start(): Promise<void> {
    try {
      await this.transport?.start({
        onMessage: (message, from) => this.#logHandlers?.onMessage(message, from),
        onRequest: (method, body, from) => this.handleRequest(method, body, from),
        onUnreachable: (nodeId) => this.#logHandlers?.onUnreachable(nodeId),
        onPeer: (peer) => this.announcePeer(peer),
        onForeignPeer: (peer) => this.#foreignPeerListener(peer),
        onReplaced: (notice) => this.#replacedListener(notice),
      });
    } catch (error) {
      throw toListenError(error, this.settings.raftListen);
    }
    if (this.transport) this.logger.info(`listening for peers at ${this.transport.address}`);
  }

  /** Attaches the log. From now on this node identifies itself with the log's cluster ID and incarnation. */
  serve(
    { identity, handlers }: { readonly identity: LogIdentity; readonly handlers: TransportHandlers },
    replacedClusterIds: readonly string[] = [],
  ): void {
    const { clusterId, incarnation } = identity;
    this.#identity = {
      ...identityOf(this.settings),
      clusterId,
      incarnation,
      ...(replacedClusterIds.length > 0 && { replacedClusterIds }),
    };
    this.transport?.setIdentity(this.#identity);
    this.#logHandlers = handlers;
  }

  /** Detaches the log, because its cluster was replaced. From now on this node only reports that to peers that connect. */
  withdraw({ clusterId, incarnation }: Pick<LogIdentity, 'clusterId' | 'incarnation'>, successorId: string): void {
    this.#logHandlers = undefined;
    this.#identity = { ...this.#identity, clusterId, incarnation, successorId };
    this.transport?.setIdentity(this.#identity);
  }

  /** Like `serve`, for a log in a shared database. */
  serveShared(peers: DatabasePeers): void {
    const { clusterId, incarnation } = peers.identity;
    this.#identity = { ...this.#identity, clusterId, incarnation };
    this.#databasePeers = peers;
  }

  on(method: string, handler: PeerMethod): void {
    this.#methods.set(method, handler);
  }

  /** Calls the listener for each peer that completed a handshake, in either direction. */
  onPeer(listener: (peer: PeerIdentity) => void): void {
    this.#listeners.push(listener);
  }

  /** Calls the listener for each rejected connection from a member of another cluster. */
  onForeignPeer(listener: (peer: PeerIdentity) => void): void {
    this.#foreignPeerListener = listener;
  }

  /** Calls the listener for each handshake that shows that this node's cluster was replaced. */
  onReplaced(listener: (notice: ReplacementNotice) => void): void {
    this.#replacedListener = listener;
  }

  async request<Response>(nodeId: string, method: string, body: unknown, timeoutMs: number): Promise<Response> {
    const encoded = encodeJson(body);
    const response =
      this.#databasePeers?.request(nodeId, method, encoded, timeoutMs) ??
      this.transport?.request(nodeId, method, encoded, { timeoutMs });
    return decodeJson((await response) ?? throwNoPeers()) as Response;
  }

  /** Like `request`, but addressed to whichever node is listening at the address. */
  async requestAt<Response>(
    address: string,
    method: string,
    body: unknown,
    timeoutMs: number,
  ): Promise<{ readonly from: PeerIdentity; readonly response: Response }> {
    const pending = this.transport?.requestAt(address, method, encodeJson(body), { timeoutMs });
    const response = (await pending) ?? throwNoPeers();
    return { from: response.from, response: decodeJson(response.body) as Response };
  }

  stats(): TransportStats | undefined {
    return this.transport?.stats();
  }

  async stop(): Promise<void> {
    await this.transport?.close();
  }

  /** Notifies the listeners that this peer is available. */
  announcePeer(peer: PeerIdentity): void {
    for (const listener of this.#listeners) listener(peer);
  }

  async handleRequest(method: string, body: Uint8Array, from: PeerIdentity): Promise<Uint8Array> {
    const handler = this.#methods.get(method);
    try {
      if (handler) return encodeJson((await handler(decodeJson(body), from)) ?? {});
    } catch (error) {
      // The caller may only report this node as unreachable.
      if (!(error instanceof PeerError || error instanceof Rejected))
        this.logger.warn({ err: error, method, peer: from.nodeId }, 'failed to handle a request from a peer');
      throw error;
    }
    if (!this.#logHandlers) throw new PeerError('not-ready', `${this.#identity.nodeId} is starting`);
    return this.#logHandlers.onRequest(method, body, from);
  }

  #createTransport(): TcpTransport | undefined {
    const { clusterSecrets, raftListen } = this.settings;
    const { peers } = this.certificates;
    if (clusterSecrets === null) return undefined;
    return new TcpTransport({
      listen: raftListen,
      secrets: clusterSecrets,
      identity: this.#identity,
      findIncompatibility,
      ...(peers && { tls: tlsOf(peers.current) }),
      log: (level, text) => this.logger[level](text),
    });
  }
}

/** An older node must not lead or vote: the floor is raised without it, and it could not apply the entries that follow. */
const findIncompatibility = ({ nodeId, clusterVersion }: PeerIdentity): string | undefined =>
  clusterVersion < clusterVersionFloor ? `${nodeId} runs a release that is too old. ${fullStopUpgradeStep}` : undefined;

const tlsOf = ({ cert, key, ca = '' }: KeyPair) => ({ cert, key, ca });

function throwNoPeers(): never {
  throw new PeerError('unreachable', 'this node has no CLUSTER_SECRET, so it has no peers');
}

function toListenError(error: unknown, listen: string): unknown {
  const { code = '' } = error as NodeJS.ErrnoException;
  const expected = {
    EADDRINUSE: 'a host:port that is not in use',
    EACCES: 'a port that this user has permission to listen on',
  }[code];
  const isNotLocal = ['EADDRNOTAVAIL', 'EAI_AGAIN', 'ENOTFOUND'].includes(code);
  if (expected === undefined && !isNotLocal) return error;
  return new InvalidSettingError('RAFT_LISTEN', JSON.stringify(listen), expected ?? 'an address of this machine');
}
