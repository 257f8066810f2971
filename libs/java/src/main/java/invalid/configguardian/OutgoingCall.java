package invalid.configguardian;

/** A request to another service. Only its first result counts. Any thread may report it. */
public interface OutgoingCall {
  /** Counts the response. The statuses 401, 403, and 500 and above are failures. */
  void end(int status);

  /** Counts an error or a timeout. */
  void fail();

  /** Ignores a call in its first second, so that hedged requests pass. A later one has failed. */
  void cancel();
}
