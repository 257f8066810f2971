import { etagWithCoding } from '../../../common/http/etag';
import type { CachedResponse } from '../response-cache';
import type { AcceptedCodings, Coding } from './accepted-codings';

/** The representation sent to one client. */
export interface SentRepresentation {
  readonly etag: string;
  readonly coding: Coding | null;
  readonly body: Buffer;
}

/**
 * Smaller bodies are sent uncompressed. With about 0.9 kB of headers, such a response fits in two Ethernet packets.
 * Compression would save one packet at best, and every client would have to decompress.
 */
export const minCompressedBytes = 1024;

const toRepresentation = ({ etag, body }: CachedResponse, coding: Coding | null, bytes = body): SentRepresentation => ({
  etag: etagWithCoding(etag, coding),
  coding,
  body: bytes,
});

/**
 * Returns the representation that can be sent immediately, which is the uncompressed body until a compressed body is
 * ready. Returns undefined if the client rejects uncompressed bodies and no accepted coding is ready.
 */
export function readyRepresentation(
  response: CachedResponse,
  { preferred, acceptsIdentity }: AcceptedCodings,
): SentRepresentation | undefined {
  if (acceptsIdentity && (preferred.length === 0 || response.body.length < minCompressedBytes))
    return toRepresentation(response, null);
  const [best] = preferred;
  // A client that accepts nothing gets the uncompressed body: the server may disregard the header (RFC 9110, section
  // 12.4.1).
  if (best === undefined) return toRepresentation(response, null);
  const coding = acceptsIdentity
    ? response.compressed.findReadyCoding(preferred)
    : preferred.find((candidate) => response.compressed.get(candidate));
  if (coding !== undefined) return toRepresentation(response, coding, response.compressed.get(coding));
  return acceptsIdentity ? toRepresentation(response, null) : undefined;
}

/** Like `readyRepresentation`, but waits for an accepted coding. */
export async function awaitRepresentation(
  response: CachedResponse,
  { preferred }: AcceptedCodings,
): Promise<SentRepresentation> {
  const [best] = preferred;
  return best === undefined
    ? toRepresentation(response, null)
    : toRepresentation(response, best, await response.compressed.compress(best));
}
