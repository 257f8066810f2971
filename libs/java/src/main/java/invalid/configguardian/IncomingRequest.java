package invalid.configguardian;

import java.util.function.IntSupplier;

/**
 * A request that the service is handling. It is counted once: when it ends, when it is abandoned,
 * or after 30 seconds. Any thread may call these methods.
 */
public interface IncomingRequest {
  /** Notes the status of a response that goes on, so that a long stream is not taken for a hang. */
  void headersSent(int status);

  /**
   * Replaces {@link #headersSent} for a server that has no such event. The supplier returns the
   * status that was sent, or 0. It is asked only if the request does not end, and must not block.
   */
  void watchStatus(IntSupplier sentStatus);

  /** Counts the response by its HTTP status. Pass 500 if the handler threw. */
  void end(int status);

  /** Counts a request whose caller has left: by the status that was sent, or else as a failure. */
  void abandon();
}
