package invalid.configguardian;

/**
 * Growing delays with jitter, so that clients that lost the same node do not reconnect together.
 */
final class Backoff {
  private static final long MIN_DELAY_MS = 1000;
  private static final long MAX_DELAY_MS = 10_000;

  private final Clock clock;
  private long limitMs = MIN_DELAY_MS;

  Backoff(Clock clock) {
    this.clock = clock;
  }

  long nextDelayMs() {
    limitMs = Math.min(2 * limitMs, MAX_DELAY_MS);
    return clock.jitterMs(MIN_DELAY_MS, limitMs);
  }

  void reset() {
    limitMs = MIN_DELAY_MS;
  }
}
