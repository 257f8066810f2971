package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * This instance's part in one attempt of a rollout: whether it has accepted the rollout's candidate
 * values, and whether it has used them. A halted rollout that is started again is a new attempt. A
 * {@link TrialReporter} sends this state to the cluster.
 *
 * <p>It is thread-safe, because several threads update it: the one that reads the watch stream, the
 * one that calls listeners, the timer, and the service's own.
 */
final class Trial {
  private static final int MAX_REASON_LENGTH = 500;

  /** The phases, whose lowercase names are the statuses of the protocol. */
  enum Phase {
    /** The service's listeners have not yet handled the candidates. */
    STARTING,
    /** All parsers and listeners have accepted the candidates. */
    HEALTHY,
    /** A parser or a listener has failed on a candidate, which halts the rollout. */
    REJECTED,
    /** The instance has given up the candidates, because it has lost contact with the nodes. */
    DROPPED;

    boolean isFinal() {
      return this == REJECTED || this == DROPPED;
    }

    String status() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Only {@code HEALTHY} has a start time, which is on the monotonic {@link Clock#nowMs}. Only a
   * final phase has a reason.
   */
  record Progress(Phase phase, long sinceMs, Optional<String> reason) {}

  final String rolloutId;

  /** Identifies the attempt within the rollout. */
  final long attempt;

  /** Runs after each change of phase. */
  private final Runnable onProgress;

  private final Log log;
  private final AtomicReference<Progress> progress =
      new AtomicReference<>(new Progress(Phase.STARTING, 0, Optional.empty()));
  private volatile boolean isUsed;

  Trial(String rolloutId, long attempt, Runnable onProgress, Log log) {
    this.rolloutId = rolloutId;
    this.attempt = attempt;
    this.onProgress = onProgress;
    this.log = log;
  }

  Progress progress() {
    return progress.get();
  }

  boolean hasEnded() {
    return progress().phase().isFinal();
  }

  boolean isUsed() {
    return isUsed;
  }

  /**
   * Records that the service has used a candidate, as by reading it or getting it in a listener. It
   * only sets a flag, to keep reads fast. The reporter checks the flag every second.
   */
  void markUsed() {
    isUsed = true;
  }

  void markHealthy(long nowMs) {
    Progress current = progress();
    if (current.phase() == Phase.STARTING
        && progress.compareAndSet(current, new Progress(Phase.HEALTHY, nowMs, Optional.empty()))) {
      onProgress.run();
    }
  }

  /** The caller must then call {@link Store#refresh}, so that reads return the published values. */
  void reject(String reason) {
    end(Phase.REJECTED, reason);
  }

  /** The caller must then call {@link Store#refresh}, so that reads return the published values. */
  void drop(String reason) {
    end(Phase.DROPPED, reason);
  }

  private void end(Phase phase, String reason) {
    String reported = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
    // Nodes reject NUL and lone surrogates. Encoding replaces a surrogate left by the truncation.
    reported = new String(reported.getBytes(UTF_8), UTF_8).replace('\0', '?');
    Progress ended = new Progress(phase, 0, Optional.of(reported));
    Progress previous =
        progress.getAndUpdate(current -> current.phase().isFinal() ? current : ended);
    if (!previous.phase().isFinal()) {
      log.warn(
          "Using the published values, because the candidates of rollout %s were %s. %s"
              .formatted(rolloutId, phase.status(), reason));
      onProgress.run();
    }
  }
}
