package invalid.configguardian;

import invalid.configguardian.Integration.Restartable;
import invalid.configguardian.TurnRequests.Response;
import invalid.configguardian.TurnRequests.Restart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ends the process when a change needs a restart and the nodes have granted a turn. The process's
 * supervisor then starts it again. One background thread runs the loop, from the time that the
 * service has started. A service that is still warming up also asks, because it may need the change
 * to become ready.
 *
 * <ul>
 *   <li>A <em>turn</em> is the permission to restart, which limits how many instances are down.
 *   <li>An <em>ask</em> is a request for a turn. The node holds it open for a while if none is
 *       free.
 *   <li>The <em>drain</em> is the time before the exit in which the service refuses traffic.
 *   <li>A <em>skip</em> returns a turn, or withdraws an ask, that is no longer needed.
 * </ul>
 *
 * <p>The next process may have no cache to start from, so in any doubt this one keeps running:
 *
 * <ul>
 *   <li>It does not ask while a published value is rejected, because that would fail the start.
 *   <li>It exits only if a node confirms the turn after the drain, for the latest values.
 *   <li>Otherwise it takes traffic again, and keeps asking while the restart is needed.
 * </ul>
 */
final class Restarter {
  private static final long POLL_INTERVAL_MS = 200;

  /** A node responds to a waiting client after 25 s. */
  private static final long ASK_TIMEOUT_MS = 30_000;

  /** The service takes no traffic during a confirmation, so it must not wait for another turn. */
  private static final long CONFIRMATION_TIMEOUT_MS = 5000;

  private static final long NEVER = Long.MAX_VALUE;

  private final Session session;
  private final Store store;
  private final Clock clock;
  private final TurnSettings settings;
  private final TurnRequests requests;
  private final Restartable service;

  /** The candidates that the process has started with, until they are published. */
  private final Map<String, Values.Candidate> unpublishedCandidates;

  /**
   * The log index up to which this process runs with all changes. It advances whenever no config
   * waits for a restart, as when a rollout publishes this process's candidate.
   */
  private long runningIndex;

  private boolean hasReportedHealthy;

  /** Whether an ask has failed or was canceled since the last skip. A node may still grant it. */
  private boolean hasUnansweredAsk;

  /** When to skip once more, in case a node has granted an unanswered ask after the first skip. */
  private long repeatSkipAtMs = NEVER;

  /** The nodes may have granted a turn that this process has neither used nor returned. */
  private volatile boolean mayHoldTurn;

  Restarter(Session session, TurnSettings settings, Values startedWith, Restartable service) {
    this.session = session;
    this.store = session.store;
    this.clock = session.clock;
    this.settings = settings;
    this.service = service;
    requests = new TurnRequests(session, settings, service.program(), startedWith);
    unpublishedCandidates = new HashMap<>(startedWith.candidates());
    runningIndex = startedWith.published().index();
  }

  void run() throws InterruptedException {
    Backoff backoff = new Backoff(clock);
    while (!session.background.isStopped()) {
      try {
        if (step()) {
          return;
        }
        backoff.reset();
        clock.sleep(POLL_INTERVAL_MS);
      } catch (NodeException e) {
        warnUnlessStopped("Cannot take part in restart turns, and will retry. " + e.getMessage());
        clock.sleep(backoff.nextDelayMs());
      } catch (RuntimeException e) {
        warnUnlessStopped("Cannot restart, and will retry. The service threw " + Log.describe(e));
        clock.sleep(backoff.nextDelayMs());
      }
    }
  }

  /**
   * Runs when the client closes. A process that is shut down for another reason may not come back,
   * so the other instances must not wait for its turn to end.
   */
  void returnUnusedTurn() {
    try {
      if (mayHoldTurn) {
        requests.reportSkipped();
      }
    } catch (NodeException e) {
      session.log.warn("Cannot return the turn to restart. " + e.getMessage());
    }
  }

  /** Returns whether the process is exiting. */
  private boolean step() throws NodeException, InterruptedException {
    if (!hasReportedHealthy && session.readiness.isReady()) {
      session.meter.resumeCountingProbes();
      requests.reportHealthy();
      hasReportedHealthy = true;
    }
    Optional<Restart> restart = findRestart();
    if (restart.isEmpty()) {
      // Before the service is healthy, a skip would end the turn in which this process was started.
      if (hasReportedHealthy) {
        skipTurn();
      }
      return false;
    }
    if (!hasHandledLatestChange()) {
      return false;
    }
    Response response = ask(restart.get(), ASK_TIMEOUT_MS);
    if (response == Response.WAIT || !isStillNeeded(restart.get())) {
      return false;
    }
    return useTurn(restart.get(), response);
  }

  /**
   * Returns the restart that is needed now, unless a published value has failed. It also updates
   * {@link #unpublishedCandidates} and {@link #runningIndex}.
   */
  private Optional<Restart> findRestart() {
    Values values = store.dispatcher.delivered();
    unpublishedCandidates
        .entrySet()
        .removeIf(entry -> entry.getValue().text().equals(values.publishedText(entry.getKey())));
    if (session.unreadKeys(store.usages.usedKeys(), /* minAgeMs= */ 0).isEmpty()) {
      runningIndex = values.published().index();
    }
    List<String> keys = session.settledUnreadKeys();
    if (keys.isEmpty() || !store.applied.describeFailures().isEmpty()) {
      return Optional.empty();
    }
    boolean dropsCandidate = keys.stream().anyMatch(key -> runsWithWithdrawnCandidate(key, values));
    return Optional.of(new Restart(keys, values, runningIndex, dropsCandidate));
  }

  private boolean runsWithWithdrawnCandidate(String key, Values values) {
    Values.Candidate candidate = unpublishedCandidates.get(key);
    return candidate != null && !candidate.equals(values.candidates().get(key));
  }

  private boolean hasHandledLatestChange() {
    return store.dispatcher.delivered().texts().equals(store.values().texts());
  }

  /**
   * Checks a granted restart against a fresh read. Undoing a change frees a turn, and that grant
   * can arrive before the stream delivers the undo. The read also shows that the next process can
   * load its configs.
   */
  private boolean isStillNeeded(Restart restart) throws NodeException {
    Listing latest = requests.readConfigs();
    return store.published().hasContentsOf(latest)
        && hasHandledLatestChange()
        && findRestart().filter(restart::hasSameEffectAs).isPresent();
  }

  private Response ask(Restart restart, long timeoutMs) throws NodeException, InterruptedException {
    mayHoldTurn = true;
    repeatSkipAtMs = NEVER;
    try {
      Optional<Response> response = requests.ask(restart, timeoutMs);
      hasUnansweredAsk |= response.isEmpty();
      return response.orElse(Response.WAIT);
    } catch (NodeException e) {
      hasUnansweredAsk = true;
      throw e;
    }
  }

  private void skipTurn() throws NodeException {
    if (mayHoldTurn || clock.nowMs() >= repeatSkipAtMs) {
      requests.reportSkipped();
      // A node may still grant a request whose response was lost.
      repeatSkipAtMs = hasUnansweredAsk ? clock.nowMs() + ASK_TIMEOUT_MS : NEVER;
      hasUnansweredAsk = false;
      mayHoldTurn = false;
    }
  }

  /** Drains, confirms the turn, and exits. Returns false if the process keeps running instead. */
  private boolean useTurn(Restart restart, Response response)
      throws NodeException, InterruptedException {
    boolean isExiting = false;
    session.meter.ignoreProbesUntil(NEVER);
    try {
      service.refuseTraffic(restart.keys());
      drain(response == Response.DRAIN_AND_RESTART ? settings.unreadyFor().toMillis() : 0);
      if (confirmTurn()) {
        mayHoldTurn = false;
        service.exit();
        isExiting = true;
      }
      return isExiting;
    } finally {
      if (!isExiting && !session.background.isStopped()) {
        session.meter.resumeCountingProbes();
        service.acceptTraffic();
      }
    }
  }

  private void drain(long durationMs) throws InterruptedException {
    long startedAtMs = clock.nowMs();
    while (clock.nowMs() - startedAtMs < durationMs && findRestart().isPresent()) {
      clock.sleep(POLL_INTERVAL_MS);
    }
  }

  private boolean confirmTurn() throws NodeException, InterruptedException {
    Optional<Restart> restart = findRestart();
    return restart.isPresent()
        && ask(restart.get(), CONFIRMATION_TIMEOUT_MS) != Response.WAIT
        && isStillNeeded(restart.get());
  }

  private void warnUnlessStopped(String message) {
    if (!session.background.isStopped()) {
      session.log.warnOnce("restarter", message);
    }
  }
}
