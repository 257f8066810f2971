/** A command and its metadata, as stored in the log. The proposer encodes it once, and it is never re-encoded. */
export interface Envelope<Payload extends object = object> {
  /** The ID used for exactly-once execution: random, or derived from the actor and the Idempotency-Key. */
  readonly id: string;
  readonly type: string;
  readonly version: number;
  /** The requesting user. Null for system commands and for requests whose payload is the credential. */
  readonly actor: string | null;
  /** The ID of the API token used for the request. Omitted if there was none. */
  readonly token?: string;
  readonly requestId: string;
  /** The request's W3C traceparent, or null. */
  readonly trace: string | null;
  /** A hash of the method, path and body. The same ID with a different fingerprint is a different request. */
  readonly fingerprint: string;
  /**
   * The proposer's applied index when it proposed the command. If that index is too old for a duplicate to be
   * detected, the command is rejected.
   */
  readonly birthIndex: number;
  readonly payload: Payload;
}

/** Serializes an envelope as JSON with a fixed field order. The log stores it as UTF-8. */
export function serializeEnvelope(envelope: Envelope): string {
  const { id, type, version, actor, token, requestId, trace, fingerprint, birthIndex, payload } = envelope;
  return JSON.stringify({ id, type, version, actor, token, requestId, trace, fingerprint, birthIndex, payload });
}

export const encodeEnvelope = (envelope: Envelope): Uint8Array => Buffer.from(serializeEnvelope(envelope), 'utf8');

export function decodeEnvelope(data: Uint8Array): Envelope {
  return JSON.parse(Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString('utf8')) as Envelope;
}
