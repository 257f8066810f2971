import type { PeerIdentity } from './transport';

/** Why this side closed a connection. `stats().refused` is keyed by these names. */
export type RefusalReason =
  | 'cluster'
  | 'crowded'
  | 'frame-too-large'
  | 'identity'
  | 'malformed'
  | 'protocol'
  | 'removed'
  | 'secret'
  | 'silent'
  | 'slow'
  | 'tampered'
  | 'tls';

export class Refusal extends Error {
  override readonly name = 'ConnectionRejection';

  constructor(
    readonly reason: RefusalReason,
    message: string,
    /** The rejected peer, if it knows the secret but belongs to another cluster. */
    readonly foreigner?: PeerIdentity,
  ) {
    super(message);
  }
}
