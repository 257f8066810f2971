package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Sends the health reports of one {@link Trial}, which is this instance's part in a rollout. It
 * does so while the rollout is <em>offered</em>, that is, while the node's event stream lists it
 * for this instance. A report is sent when the {@link Trial.Phase} changes, when the service first
 * reads a candidate, and at the rollout's interval. In a large app, only a sample of the instances
 * report regularly. The others get an interval of 0, and report only a rejection.
 *
 * <p>The watcher thread, which reads the stream, resumes and pauses the reporter. The timer thread
 * marks a report as due, and a background thread sends it. The monitor guards the fields that are
 * neither final nor volatile.
 */
final class TrialReporter {
  private static final long RETRY_DELAY_MS = 1000;

  /** The work before the offer, and a function that counts the work since. */
  record Counters(Json before, Supplier<Json> since) {}

  final Trial trial;

  /** Empty if the nodes want no work counted. */
  final Optional<Counters> counters;

  private final Session session;
  private final CoalescedTask task;
  private volatile Rollout rollout;

  private boolean isOffered;

  /** Whether the interval has passed, or the last report has reached no node. */
  private boolean isDue;

  private Optional<Clock.Timer> timer = Optional.empty();

  private Map<String, Object> lastAcceptedReport = Map.of();

  TrialReporter(Session session, Rollout rollout, Optional<Counters> counters) {
    this.session = session;
    this.rollout = rollout;
    this.counters = counters;
    trial = new Trial(rollout.id(), rollout.attempt(), this::reportIfNeeded, session.log);
    // The task succeeds if no report is needed or a node accepts it. Otherwise, it is retried.
    task =
        new CoalescedTask(
            session.background, session.clock, RETRY_DELAY_MS, () -> !claimReport() || send());
  }

  void update(Rollout latest) {
    rollout = latest;
  }

  Offer offer() {
    return new Offer(trial, rollout.candidates());
  }

  synchronized void resume() {
    isOffered = true;
    if (timer.isEmpty()) {
      scheduleNextReport();
    }
    reportIfNeeded();
  }

  synchronized void pause() {
    isOffered = false;
    timer.ifPresent(Clock.Timer::cancel);
    timer = Optional.empty();
  }

  void reportIfNeeded() {
    if (needsReport()) {
      task.request();
    }
  }

  boolean reportsRegularly() {
    return rollout.reportMs() > 0 && !trial.hasEnded();
  }

  /** Whether the candidates were rejected, and no node knows that yet. */
  synchronized boolean owesRejection() {
    return trial.progress().phase() == Trial.Phase.REJECTED && !wasReported(Trial.Phase.REJECTED);
  }

  /** Returns whether a node has accepted the report. */
  boolean send() {
    Optional<Map<String, Object>> accepted =
        session.nodes.postToAny("/v1/watch/health", this::describe);
    synchronized (this) {
      if (accepted.isEmpty()) {
        isDue = true;
      } else if (!wasReported(Trial.Phase.REJECTED) && !wasReported(Trial.Phase.DROPPED)) {
        // These two phases are final. They stay recorded even if an older report is accepted later.
        lastAcceptedReport = accepted.get();
      }
    }
    return accepted.isPresent();
  }

  private synchronized void scheduleNextReport() {
    timer = Optional.empty();
    if (isOffered && reportsRegularly() && !session.background.isStopped()) {
      timer = Optional.of(session.clock.schedule(rollout.reportMs(), this::markDue));
    }
  }

  private synchronized void markDue() {
    isDue = true;
    scheduleNextReport();
    reportIfNeeded();
  }

  /** Returns whether a report is needed. It clears {@code isDue}, so the caller must send it. */
  private synchronized boolean claimReport() {
    boolean isNeeded = needsReport();
    isDue = false;
    return isNeeded;
  }

  private synchronized boolean needsReport() {
    Trial.Phase phase = trial.progress().phase();
    if (!isOffered || (rollout.reportMs() == 0 && phase != Trial.Phase.REJECTED)) {
      return false;
    }
    if (!wasReported(phase)) {
      return true;
    }
    // A final phase is reported only once.
    return !phase.isFinal()
        && (isDue || !Objects.equals(lastAcceptedReport.get("used"), trial.isUsed()));
  }

  private boolean wasReported(Trial.Phase phase) {
    return phase.status().equals(lastAcceptedReport.get("status"));
  }

  private Map<String, Object> describe() {
    Trial.Progress progress = trial.progress();
    Map<String, Object> report = session.identity.newReport();
    report.put("rollout", trial.rolloutId);
    report.put("attempt", trial.attempt);
    report.put("status", progress.phase().status());
    progress.reason().ifPresent(reason -> report.put("reason", reason));
    report.put("used", trial.isUsed());
    boolean isHealthy = progress.phase() == Trial.Phase.HEALTHY;
    report.put("healthyMs", isHealthy ? session.clock.nowMs() - progress.sinceMs() : 0);
    report.put("uptimeMs", session.uptimeMs());
    // A halted rollout no longer lists its candidates, so any config may matter.
    Set<String> keys =
        rollout.isHalted() ? session.store.usages.usedKeys() : rollout.candidates().keySet();
    // The unread keys are the pending configs, whose new values the service uses only after a
    // restart. A minimum age of 0 includes those that have only just become pending.
    Session.putUnlessEmpty(report, "unreadKeys", session.unreadKeys(keys, 0));
    counters.ifPresent(work ->
        report.put("counters", Map.of("before", work.before(), "since", work.since().get())));
    return report;
  }
}
