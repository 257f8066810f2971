package invalid.configguardian;

/**
 * Decides whether the watcher streams or polls. Two minutes without a stream event mean either an
 * outage or a proxy that blocks streams, and a poll shows which.
 */
final class WatchMode {
  private static final long MAX_TIME_WITHOUT_STREAM_MS = 120_000;
  private static final long STREAM_RETRY_INTERVAL_MS = 300_000;

  private enum PollHistory {
    /** No poll has worked since the last stream event or outage. */
    NONE,
    /** One poll has worked, so an outage may just have ended. The next attempt is a stream. */
    OUTAGE_MAY_BE_OVER,
    /** Polls work, and the stream between them did not. */
    STREAMS_ARE_BLOCKED
  }

  private final Clock clock;
  private long lastStreamEventAtMs;
  private long nextStreamAtMs;
  private PollHistory polls = PollHistory.NONE;

  WatchMode(Clock clock) {
    this.clock = clock;
    lastStreamEventAtMs = clock.nowMs();
  }

  boolean shouldPoll() {
    long nowMs = clock.nowMs();
    return nowMs - lastStreamEventAtMs >= MAX_TIME_WITHOUT_STREAM_MS && nowMs < nextStreamAtMs;
  }

  boolean areStreamsBlocked() {
    return polls == PollHistory.STREAMS_ARE_BLOCKED;
  }

  void onStreamAttempt() {
    nextStreamAtMs = clock.nowMs() + STREAM_RETRY_INTERVAL_MS;
  }

  void onStreamEvent() {
    lastStreamEventAtMs = clock.nowMs();
    polls = PollHistory.NONE;
  }

  void onSuccessfulPoll() {
    if (polls == PollHistory.NONE) {
      polls = PollHistory.OUTAGE_MAY_BE_OVER;
      nextStreamAtMs = 0;
    } else {
      polls = PollHistory.STREAMS_ARE_BLOCKED;
    }
  }

  void onOutage() {
    polls = PollHistory.NONE;
  }
}
