import { etagIn } from '../../common/http/etag';
import type { PreparedAnswer } from '../prepared-answers';
import type { AcceptedCodings, Coding } from './accepted-codings';

/** The representation sent to one client. */
export interface SentRepresentation {
  readonly etag: string;
  readonly coding: Coding | null;
  readonly body: Buffer;
}

/**
 * Smaller bodies are sent uncompressed. With about 0.9 kB of headers, such a response fits in two Ethernet packets.
 * Compression would save one at best, and every client would have to decompress.
 */
export const compressedFrom = 1024;

const represent = ({ etag, body }: PreparedAnswer, coding: Coding | null, bytes = body): SentRepresentation => ({
  etag: etagIn(etag, coding),
  coding,
  body: bytes,
});

/**
 * Returns the representation that can be sent immediately, which is the uncompressed body until a better one is ready.
 * Returns undefined if the client rejects identity and no accepted coding is ready.
 */
export function representationNow(
  answer: PreparedAnswer,
  { preferred, takesPlain }: AcceptedCodings,
): SentRepresentation | undefined {
  if (takesPlain && (preferred.length === 0 || answer.body.length < compressedFrom)) return represent(answer, null);
  const [best] = preferred;
  // A client that accepts nothing gets the uncompressed body: the server may disregard the header (RFC 9110, section
  // 12.4.1).
  if (best === undefined) return represent(answer, null);
  const coding = takesPlain ? answer.compressed.ready(preferred) : preferred.find((one) => answer.compressed.get(one));
  if (coding !== undefined) return represent(answer, coding, answer.compressed.get(coding));
  return takesPlain ? represent(answer, null) : undefined;
}

/** Like `readyRepresentation`, but waits for an accepted coding. */
export async function representationInTime(
  answer: PreparedAnswer,
  { preferred }: AcceptedCodings,
): Promise<SentRepresentation> {
  const [best] = preferred;
  return best === undefined ? represent(answer, null) : represent(answer, best, await answer.compressed.make(best));
}
