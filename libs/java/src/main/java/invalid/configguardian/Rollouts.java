package invalid.configguardian;

import invalid.configguardian.internal.Json;
import invalid.configguardian.internal.JsonParser;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Follows the rollouts that have <em>picked</em> this instance, as a holder or as a control. The
 * watch stream lists them in its {@code candidates} events. Each becomes a {@link Trial}, which is
 * this instance's state in it, a {@link TrialReporter}, which reports that state, and an {@link
 * Offer} of its candidates to the {@link Store}, which serves the service's reads.
 *
 * <p>Every heartbeat of the stream <em>confirms</em> that list. Without a confirmation, the
 * instance drops its candidates and returns to the published values.
 *
 * <p>The watcher thread, which reads the stream, runs all methods that change the list. {@link
 * #tick} runs on the timer thread. Times are on the monotonic {@link Clock#nowMs}.
 */
final class Rollouts {
  /** After this time without a confirmation, the instance could have missed a halt. */
  static final long MAX_UNCONFIRMED_MS = 60_000;

  private static final int MAX_ENDED_TRIALS = 100;

  /**
   * The last unpublished candidate that was offered: the counts of the service's work before it,
   * and when it was last offered.
   */
  private record HeldCandidate(Json before, long lastOfferedAtMs) {}

  private final Session session;
  private volatile List<TrialReporter> offered = List.of();
  private final AtomicLong confirmedAtMs = new AtomicLong();

  /**
   * Rejected and dropped trials, which a node that lags behind may offer again. Only the watcher
   * uses this list.
   */
  private final Deque<TrialReporter> ended = new ArrayDeque<>();

  private Optional<HeldCandidate> lastHeld = Optional.empty();

  Rollouts(Session session) {
    this.session = session;
  }

  List<TrialReporter> offered() {
    return offered;
  }

  void handleEvent(String data) {
    Json event = JsonParser.parseMessage(data);
    List<Rollout> picked =
        event.get("rollouts").asList().stream()
            .map(json -> Rollout.parse(json, session.identity))
            .filter(Rollout::isPicked)
            .toList();
    long index = event.get("index").asLong();
    confirm(session.clock.nowMs());
    replaceOffers(index, picked);
  }

  /** Records that the offers were current at this time, which postpones dropping them. */
  void confirm(long timeMs) {
    confirmedAtMs.accumulateAndGet(timeMs, Math::max);
  }

  /** Runs every second. Drops unconfirmed candidates, and reports the first use of a candidate. */
  void tick() {
    boolean isUnconfirmed = session.clock.nowMs() - confirmedAtMs.get() >= MAX_UNCONFIRMED_MS;
    for (TrialReporter reporter : offered) {
      // An offer is held while the service gets its candidates.
      if (isUnconfirmed && reporter.offer().isHeld()) {
        reporter.trial.drop("No node has confirmed them for 60 s.");
        session.background.execute(session.store::refresh);
      }
      reporter.reportIfNeeded();
    }
  }

  private void replaceOffers(long index, List<Rollout> rollouts) {
    List<TrialReporter> previous = offered;
    if (previous.isEmpty() && rollouts.isEmpty()) {
      return;
    }
    previous.forEach(this::rememberIfHeld);
    List<TrialReporter> next =
        rollouts.stream().map(rollout -> findOrCreateReporter(rollout, previous)).toList();
    offered = next;
    session.store.offer(index, next.stream().map(TrialReporter::offer).toList());
    next.forEach(TrialReporter::resume);
    previous.stream().filter(reporter -> !next.contains(reporter)).forEach(this::retire);
  }

  /**
   * Skips a control, and a candidate that has been published: the work with those is a valid
   * baseline for the next rollout.
   */
  private void rememberIfHeld(TrialReporter reporter) {
    if (reporter.offer().isUnpublished(session.store.values())) {
      lastHeld =
          reporter.counters.map(
              counters -> new HeldCandidate(counters.before(), session.clock.nowMs()));
    }
  }

  /** A halted rollout that is started again has a new attempt number, and so gets a new trial. */
  private TrialReporter findOrCreateReporter(Rollout rollout, List<TrialReporter> previous) {
    TrialReporter reporter =
        Stream.concat(previous.stream(), ended.stream())
            .filter(known ->
                known.trial.rolloutId.equals(rollout.id())
                    && known.trial.attempt == rollout.attempt())
            .findFirst()
            .orElseGet(() ->
                new TrialReporter(session, rollout, rollout.periods().map(this::startCounting)));
    reporter.update(rollout);
    return reporter;
  }

  /**
   * Counts the work before the offer, as a baseline, and starts counting the work after it. Both
   * omit the warm-up after the process's start, in which a service is often slow or failing.
   */
  private TrialReporter.Counters startCounting(Rollout.Periods periods) {
    History history = session.history;
    Sample now = history.now();
    long warmAtMs = session.startedAtMs + periods.warmUpMs();
    long fromMs = Math.max(warmAtMs, now.atMs() - periods.beforeMs());
    // If that period overlaps an earlier candidate, its failures would look normal. The counts from
    // before that candidate are used instead.
    Json before =
        lastHeld
            .filter(held -> held.lastOfferedAtMs() > fromMs)
            .map(HeldCandidate::before)
            .orElseGet(() -> history.count(fromMs, now));
    return new TrialReporter.Counters(before, history.countFrom(now, warmAtMs));
  }

  /** Stops the reports for a rollout that is no longer offered. */
  private void retire(TrialReporter reporter) {
    reporter.pause();
    if (reporter.trial.hasEnded() && !ended.contains(reporter)) {
      ended.add(reporter);
    }
    if (ended.size() > MAX_ENDED_TRIALS) {
      ended.removeFirst();
    }
  }
}
