/** A frame waiting to be sent. Its payload is encoded only once, directly into the outgoing record. */
export interface OutgoingFrame {
  readonly type: number;
  /** An upper bound on the bytes that `write` needs. */
  readonly maxBytes: number;
  /** Writes the payload at `offset` and returns the offset after it. */
  write(out: Buffer, offset: number): number;
  /** True once the frame has been written, after which the peer may have seen it. */
  sent?: boolean;
  /** True if the caller is no longer waiting for the response. The frame is then not sent. */
  cancelled?: boolean;
}
