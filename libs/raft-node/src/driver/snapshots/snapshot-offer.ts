import { checkEntry, type Snapshot } from '@config-guardian/raft';

/** Asks a member for a snapshot that includes at least `minIndex`. */
export interface OfferRequest {
  readonly minIndex: number;
}

/** Null means that no snapshot is ready yet. */
export function encodeOffer(snapshot: Snapshot | null): Buffer {
  const offer = snapshot && { ...snapshot, data: Buffer.from(snapshot.data).toString('base64') };
  return Buffer.from(JSON.stringify(offer));
}

/** Throws if the offer is malformed. */
export function decodeOffer(body: Uint8Array): Snapshot | null {
  const offer = JSON.parse(Buffer.from(body).toString()) as Record<string, unknown> | null;
  if (offer === null) return null;
  const { index, term, configuration, data } = offer;
  const entry = checkEntry({ type: 'configuration', index, term, configuration });
  if (entry.type !== 'configuration' || typeof data !== 'string') throw new RangeError('the offer is malformed');
  return {
    index: entry.index,
    term: entry.term,
    configuration: entry.configuration,
    data: Buffer.from(data, 'base64'),
  };
}
