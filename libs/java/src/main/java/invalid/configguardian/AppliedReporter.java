package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the <em>applied report</em>. It tells a node up to which log index the service has applied
 * the published values, which values have failed, and whether the service is ready.
 *
 * <ul>
 *   <li>The <em>unread keys</em> are the configs whose new values wait for a restart.
 *   <li>The <em>baseline</em> accompanies unread keys. It is this process's recent work, with which
 *       the nodes compare the work after the restart.
 *   <li>The <em>goodbye</em> is the last report. Without one, the nodes list the instance as lost.
 * </ul>
 *
 * <p>Any thread may request a report. A background task sends it, and retries after a failure.
 */
final class AppliedReporter {
  private static final String PATH = "/v1/watch/applied";
  private static final long MAX_DELAY_MS = 1000;
  private static final long TIMEOUT_MS = 5000;
  private static final long RETRY_DELAY_MS = 10_000;

  private static final long BASELINE_INTERVAL_MS = 300_000;
  private static final long BASELINE_WARM_UP_MS = 30_000;
  private static final long BASELINE_LENGTH_MS = 600_000;
  private static final long GOODBYE_TIMEOUT_MS = 1500;
  private static final int MAX_GOODBYE_NODES = 3;

  private record LastReport(List<String> unreadKeys, long atMs) {}

  private final Session session;
  private final CoalescedTask task;
  private volatile LastReport lastReport = new LastReport(List.of(), 0);

  AppliedReporter(Session session) {
    this.session = session;
    task = new CoalescedTask(session.background, session.clock, RETRY_DELAY_MS, this::send);
  }

  /** Delays the report randomly, so that a project's clients do not all report together. */
  void request() {
    task.requestAfter(session.clock.jitterMs(0, MAX_DELAY_MS));
  }

  /** Reports without a delay, because the nodes grant turns to restart by readiness. */
  void reportReadiness() {
    task.requestNow();
  }

  /**
   * Runs at the start of each watch stream. It repeats the last report, because only the node with
   * the stream keeps the report. That node may also remember from an earlier stream that the
   * service was unready.
   */
  void onFirstHealthEvent() {
    if (session.isUnready()) {
      reportReadiness();
    } else if (session.settings.turns.isPresent()
        || !session.store.applied.describeFailures().isEmpty()
        || !lastReport.unreadKeys().isEmpty()) {
      request();
    }
  }

  /**
   * Ends the reports, and returns a future that is complete once no report is in flight. A report
   * that arrived after the goodbye would list the instance again, and the instance would then count
   * as lost.
   */
  CompletableFuture<Void> stop() {
    return task.stop();
  }

  /** Requests a report if the unread keys have changed, or if their baseline is old. */
  void checkUnreadKeys() {
    List<String> keys = session.settledUnreadKeys();
    LastReport last = lastReport;
    boolean isBaselineOld =
        !keys.isEmpty() && session.clock.nowMs() - last.atMs() >= BASELINE_INTERVAL_MS;
    if (isBaselineOld || !keys.equals(last.unreadKeys())) {
      request();
    }
  }

  /** Builds a report, and remembers its unread keys as reported. */
  Map<String, Object> describe() {
    Map<String, Object> report = session.identity.newReport();
    report.put("index", session.store.applied.index());
    if (session.settings.takesRollouts) {
      Session.putUnlessEmpty(report, "failures", session.store.applied.describeFailures());
    }
    if (session.isUnready()) {
      report.put("unready", true);
    }
    List<String> keys = session.settledUnreadKeys();
    lastReport = new LastReport(keys, session.clock.nowMs());
    if (!keys.isEmpty()) {
      report.put("unreadKeys", keys);
      report.put("uptimeMs", session.uptimeMs());
      report.put("baseline", baseline());
    }
    return report;
  }

  void sayGoodbye(Map<String, Object> report) {
    report.put("leaving", true);
    Nodes nodes = session.nodes;
    List<String> urls =
        nodes.startingAt(nodes.current()).stream().limit(MAX_GOODBYE_NODES).toList();
    List<String> failures = new ArrayList<>();
    for (String node : urls) {
      try {
        nodes.post(node, PATH, report, GOODBYE_TIMEOUT_MS / urls.size());
        return;
      } catch (NodeException e) {
        failures.add(e.getMessage());
      }
    }
    session.log.warn(
        "No node accepted the goodbye, so this instance will be listed as lost. "
            + String.join(" ", failures));
  }

  private boolean send() {
    try {
      session.nodes.post(session.nodes.current(), PATH, describe(), TIMEOUT_MS);
      return true;
    } catch (NodeException e) {
      return false;
    }
  }

  /**
   * Returns the work with the old values, with which the nodes compare the work after a restart.
   */
  private Json baseline() {
    Sample now = session.history.now();
    long fromMs =
        Math.max(session.startedAtMs + BASELINE_WARM_UP_MS, now.atMs() - BASELINE_LENGTH_MS);
    return session.history.count(fromMs, now);
  }
}
