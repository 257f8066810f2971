import { type KeyObject, randomBytes } from 'node:crypto';
import { memberId, type MemberId } from '@config-guardian/raft';
import { type ClusterKey, findMatchingKey, transcriptOf } from './cluster-key';
import { FRAME, encodeFrame } from './frame';
import {
  agreeOnVersion,
  type ConnectionLane,
  decodeHello,
  encodeHello,
  type Hello,
  inSameCluster,
  type ProtocolRange,
} from './hello';
import { ConnectionRejection } from './connection-rejection';
import { rejectReplacedCluster } from './replaced-cluster';
import type { PeerIdentity } from './transport';

/** Returns why this node cannot work with the peer's build, or undefined if it can. */
export type IncompatibilityCheck = (peer: PeerIdentity) => string | undefined;

/** One side's inputs to a handshake. */
export interface HandshakeParty {
  readonly identity: PeerIdentity;
  /** Outbound connections use the first key. Inbound connections may use any of them. */
  readonly keys: readonly ClusterKey[];
  readonly versions: ProtocolRange;
  /** Removed members. They may open only single-request connections. */
  readonly removedPeers?: ReadonlySet<MemberId>;
  readonly findIncompatibility?: IncompatibilityCheck | undefined;
}

/** The result of a successful handshake. */
export interface Agreement {
  readonly local: PeerIdentity;
  readonly peer: PeerIdentity;
  readonly lane: ConnectionLane;
  readonly version: number;
  /** False if either side has no cluster yet. The connection then carries requests but no Raft messages. */
  readonly isSameCluster: boolean;
  readonly sendKey: KeyObject;
  readonly receiveKey: KeyObject;
}

/**
 * The reaction to a received frame. `send` is a frame for the peer, and `agreement` is set once the handshake is
 * complete. With `rejection`, the connection is closed after `send` has been sent. If `receive` throws instead,
 * nothing is sent.
 */
export interface HandshakeStep {
  readonly send?: Buffer;
  readonly agreement?: Agreement;
  readonly rejection?: ConnectionRejection;
}

export interface Handshake {
  /** Returns this side's first frame, or null if it waits for the peer. */
  begin(): Buffer | null;
  receive(type: number, payload: Buffer): HandshakeStep;
}

interface ReceivedHello {
  readonly hello: Hello;
  readonly transcript: Buffer;
}

/**
 * Each side sends a hello and then a proof that it knows the secret. A proof is an HMAC over the role and both hellos,
 * including their nonces, so it cannot be replayed on another connection or in the other direction. The dialler proves
 * first, so a client without the secret never receives anything derived from it.
 */
export class DiallerHandshake implements Handshake {
  private readonly hello: Buffer;
  private received: ReceivedHello | null = null;

  /** `expectedNodeId` is the ID of the node that must be at the other end, or null if it is not known yet. */
  constructor(
    private readonly party: HandshakeParty,
    private readonly lane: ConnectionLane,
    private readonly expectedNodeId: string | null,
  ) {
    this.hello = newHello(party, lane);
  }

  get hasReceivedHello(): boolean {
    return this.received !== null;
  }

  begin(): Buffer {
    return encodeFrame(FRAME.hello, this.hello);
  }

  receive(type: number, payload: Buffer): HandshakeStep {
    const key = this.party.keys[0]!;
    if (this.received === null) {
      expectFrame(type, FRAME.hello);
      this.received = { hello: decodeHello(payload), transcript: transcriptOf(this.hello, payload) };
      // Check the version first, so that a peer without a common version gets no proof.
      agreeOnVersion(this.party.versions, this.received.hello.versions);
      return { send: encodeFrame(FRAME.proof, key.proof('dialler', this.received.transcript)) };
    }
    expectFrame(type, FRAME.proof);
    const { hello, transcript } = this.received;
    findMatchingKey([key], 'acceptor', transcript, payload);
    // This precedes the check of the node ID, because any node of the new cluster may have taken a peer's address.
    rejectReplacedCluster(this.party.identity, hello.identity);
    if (this.expectedNodeId !== null && hello.identity.nodeId !== this.expectedNodeId) {
      throw new ConnectionRejection('identity', `the peer is ${hello.identity.nodeId}, not ${this.expectedNodeId}`);
    }
    return {
      agreement: {
        ...negotiate(this.party, hello),
        lane: this.lane,
        sendKey: key.sessionKey('dialler', transcript),
        receiveKey: key.sessionKey('acceptor', transcript),
      },
    };
  }
}

/** The accepting side of the handshake. See `DiallerHandshake` for the protocol. */
export class AcceptorHandshake implements Handshake {
  private received: ReceivedHello | null = null;

  constructor(private readonly party: HandshakeParty) {}

  begin(): null {
    return null;
  }

  /**
   * Replies even when it is about to reject the dialler, so that the dialler can work out the reason and log it too.
   */
  receive(type: number, payload: Buffer): HandshakeStep {
    if (this.received === null) {
      expectFrame(type, FRAME.hello);
      const hello = decodeHello(payload);
      const ownHello = newHello(this.party, hello.lane);
      this.received = { hello, transcript: transcriptOf(payload, ownHello) };
      return sendOrReject(encodeFrame(FRAME.hello, ownHello), () => {
        agreeOnVersion(this.party.versions, hello.versions);
        return {};
      });
    }
    expectFrame(type, FRAME.proof);
    const { hello, transcript } = this.received;
    const key = findMatchingKey(this.party.keys, 'dialler', transcript, payload);
    return sendOrReject(encodeFrame(FRAME.proof, key.proof('acceptor', transcript)), () => {
      rejectReplacedCluster(this.party.identity, hello.identity);
      return {
        agreement: {
          ...negotiate(this.party, hello),
          lane: hello.lane,
          sendKey: key.sessionKey('acceptor', transcript),
          receiveKey: key.sessionKey('dialler', transcript),
        },
      };
    });
  }
}

function sendOrReject(send: Buffer, step: () => HandshakeStep): HandshakeStep {
  try {
    return { send, ...step() };
  } catch (error) {
    if (error instanceof ConnectionRejection) return { send, rejection: error };
    throw error;
  }
}

function newHello({ versions, identity }: HandshakeParty, lane: ConnectionLane): Buffer {
  return encodeHello({ versions, lane, nonce: randomBytes(32), identity });
}

function negotiate(
  { identity, versions, removedPeers, findIncompatibility }: HandshakeParty,
  hello: Hello,
): Omit<Agreement, 'lane' | 'sendKey' | 'receiveKey'> {
  if (hello.lane !== 'once' && hello.identity.nodeId === identity.nodeId) {
    throw new ConnectionRejection('identity', `the peer claims this node's own ID, ${identity.nodeId}`);
  }
  const { nodeId, incarnation } = hello.identity;
  if (hello.lane !== 'once' && removedPeers?.has(memberId(nodeId, incarnation))) {
    throw new ConnectionRejection('removed', `${nodeId} was removed from the cluster`);
  }
  const version = agreeOnVersion(versions, hello.versions);
  // This comes first, so that a member of another cluster is reported as such, whatever its build.
  const isSameCluster = inSameCluster(identity.clusterId, hello.identity);
  const incompatibility = findIncompatibility?.(hello.identity);
  if (incompatibility !== undefined) throw new ConnectionRejection('protocol', incompatibility);
  return { local: identity, peer: hello.identity, version, isSameCluster };
}

function expectFrame(type: number, expected: number): void {
  if (type !== expected) throw new ConnectionRejection('protocol', `received frame type ${type}, expected ${expected}`);
}
