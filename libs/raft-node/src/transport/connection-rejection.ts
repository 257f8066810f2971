import type { PeerIdentity } from './transport';

/**
 * Why this side closed a connection. `stats().refused` is keyed by these names. `crowded` means too many connections,
 * `silent` an idle timeout, `slow` a handshake timeout, and `tampered` a wrong authentication tag.
 */
export type RejectionReason =
  | 'cluster'
  | 'crowded'
  | 'frame-too-large'
  | 'identity'
  | 'malformed'
  | 'protocol'
  | 'removed'
  | 'replaced'
  | 'secret'
  | 'silent'
  | 'slow'
  | 'tampered'
  | 'tls';

export class ConnectionRejection extends Error {
  override readonly name = 'ConnectionRejection';

  constructor(
    readonly reason: RejectionReason,
    message: string,
    /** The rejected peer, if it knows the secret but belongs to another cluster. */
    readonly foreignPeer?: PeerIdentity,
  ) {
    super(message);
  }
}
