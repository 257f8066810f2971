package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/**
 * Counts the work of a service, by which the nodes judge a change. Each signal is a running total,
 * of which a part is <em>bad</em>:
 *
 * <ul>
 *   <li><em>responses</em>: incoming requests. A status from 500 on, or no response, is bad.
 *   <li><em>refusals</em>: the responses below 500. A status from 300 on, except 304, is bad.
 *   <li><em>calls</em>: outgoing requests. A failure or an error status is bad.
 *   <li><em>outcomes</em>: jobs and other work that the service names and judges itself.
 *   <li><em>stall time</em>: the time since the first work. It is bad while the process is paused
 *       or a job hangs.
 *   <li><em>probe time</em>: the time since the first health check. It is bad after a failed one.
 * </ul>
 *
 * <p>It also sums the latency of successful responses. The service's threads count their work, and
 * the timer thread counts the time. The meter's monitor guards all counts.
 */
final class Meter {
  /**
   * A gap this long between two ticks means that the process was paused, or starved of CPU time.
   */
  private static final long MIN_PAUSE_MS = 1000;

  private static final long REQUEST_TIMEOUT_MICROS = 30_000_000;

  /** A few downloads must not dominate the mean. */
  private static final long MAX_LATENCY_MICROS = 10_000_000;

  /** A failed probe makes the probe time bad for this long. */
  private static final long PROBE_FAILURE_MS = 10_000;

  private static final long MAX_PROBE_DURATION_MS = 1000;
  private static final long JOB_STALL_MS = 10_000;

  /** Some code implements a timeout by canceling. Only the wait tells that from a hedged call. */
  private static final long MIN_CALL_TIMEOUT_MS = 1000;

  /** A request without a response counts like the error that a proxy would return for it. */
  private static final int UNANSWERED_STATUS = 504;

  private static final int MAX_OUTCOMES = 10;
  private static final int MAX_NAME_LENGTH = 64;

  /** Probes are counted separately, because they would dilute the failures of a quiet service. */
  private static final String[] PROBE_AGENTS = {
    "kube-probe",
    "ELB-HealthChecker",
    "Amazon-Route53-Health",
    "GoogleHC",
    "Edge Health Probe",
    "Load Balancer Agent",
    "HealthCheck/",
    "Envoy/HC",
    "Consul Health Check",
    "Blackbox"
  };

  private final Clock clock;
  private final Log log;
  private final Counter responses = new Counter();
  private final Counter refusals = new Counter();
  private final Counter calls = new Counter();
  private final Counter stallTime = new Counter();
  private final Counter probeTime = new Counter();
  private final Map<String, Outcome> outcomes = new HashMap<>();
  private final Set<Request> openRequests = new HashSet<>();
  private long timedResponses;
  private long latencyMicros;
  private long countedUntilMs;
  private boolean expectsRequests;
  private boolean isProbed;
  private long probeFailedUntilMs;
  private long probesIgnoredUntilMs;

  Meter(Clock clock, Log log) {
    this.clock = clock;
    this.log = log;
  }

  synchronized void start() {
    countedUntilMs = clock.nowMs();
  }

  /** A rollout waits for requests if they are counted, so only a server may report a zero. */
  synchronized void expectRequests() {
    expectsRequests = true;
  }

  IncomingRequest beginRequest(String userAgent) {
    expectRequests();
    if (userAgent == null) {
      return begin(RequestKind.WORK);
    }
    if (userAgent.startsWith("Prometheus")) {
      return begin(RequestKind.SCRAPE);
    }
    for (String agent : PROBE_AGENTS) {
      if (userAgent.startsWith(agent)) {
        return begin(RequestKind.PROBE);
      }
    }
    return begin(RequestKind.WORK);
  }

  IncomingRequest beginProbe() {
    return begin(RequestKind.PROBE);
  }

  /** A service that restarts in turns fails its readiness probes on purpose. */
  synchronized void ignoreProbesUntil(long timeMs) {
    probesIgnoredUntilMs = timeMs;
  }

  /** Still ignores the probes that are under way, because they may have seen the earlier state. */
  void resumeCountingProbes() {
    ignoreProbesUntil(clock.nowMs() + MAX_PROBE_DURATION_MS);
  }

  private IncomingRequest begin(RequestKind kind) {
    Request request = new Request(kind, clock.nowMicros());
    synchronized (this) {
      openRequests.add(request);
    }
    return request;
  }

  OutgoingCall beginCall() {
    return new Call(clock.nowMs());
  }

  void record(String name, boolean ok) {
    Outcome outcome = findOutcome(name);
    synchronized (this) {
      outcome.counter.add(1, !ok);
    }
  }

  Job beginJob(String name) {
    Outcome outcome = findOutcome(name);
    long startedAtMs = clock.nowMs();
    synchronized (this) {
      outcome.beginJob(startedAtMs);
    }
    AtomicBoolean hasEnded = new AtomicBoolean();
    return ok -> {
      if (!hasEnded.getAndSet(true)) {
        synchronized (this) {
          outcome.endJob(startedAtMs, clock.nowMs(), ok);
        }
      }
    };
  }

  /** For a name that cannot be counted, this returns an outcome that is never reported. */
  private Outcome findOutcome(String name) {
    synchronized (this) {
      if (outcomes.containsKey(name) || (outcomes.size() < MAX_OUTCOMES && isOutcomeName(name))) {
        return outcomes.computeIfAbsent(name, _ -> new Outcome());
      }
    }
    String rule =
        isOutcomeName(name)
            ? "A client counts at most 10 names. Use one name for each kind of work, without IDs."
            : "A name must have 1 to 64 printable characters.";
    log.warnOnce(rule, "Not counting the work named " + Json.from(name) + ". " + rule);
    return new Outcome();
  }

  private static boolean isOutcomeName(String name) {
    return name != null
        && !name.isEmpty()
        && name.length() <= MAX_NAME_LENGTH
        && name.codePoints()
            .noneMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  /** Advances the signals that count time. It must be called several times a second. */
  synchronized void countTime() {
    long nowMs = clock.nowMs();
    long elapsedMs = nowMs - countedUntilMs;
    // The healthy seconds of a process that has had no work would make its app look measured.
    if (responses.all > 0 || calls.all > 0 || !outcomes.isEmpty()) {
      boolean hasHungJob = outcomes.values().stream().anyMatch(outcome -> outcome.isHung(nowMs));
      stallTime.add(elapsedMs, elapsedMs >= MIN_PAUSE_MS || hasHungJob);
    }
    if (isProbed) {
      long failedMs = Math.min(elapsedMs, Math.max(0, probeFailedUntilMs - countedUntilMs));
      probeTime.add(failedMs, true);
      probeTime.add(elapsedMs - failedMs, false);
    }
    countedUntilMs = nowMs;
  }

  /** Counts the requests whose handler may never return. */
  void countUnansweredRequests() {
    long cutoffMicros = clock.nowMicros() - REQUEST_TIMEOUT_MICROS;
    List<Request> overdue;
    synchronized (this) {
      overdue =
          openRequests.stream().filter(request -> request.startedAtMicros <= cutoffMicros).toList();
    }
    // This calls the server's code, so it must not hold the lock that every request needs.
    overdue.forEach(Request::abandon);
  }

  synchronized Sample sample() {
    countTime();
    Map<String, Sample.Count> counts = new HashMap<>();
    outcomes.forEach((name, outcome) -> counts.put(name, outcome.counter.read()));
    return new Sample(
        countedUntilMs,
        expectsRequests,
        responses.read(),
        refusals.read(),
        calls.read(),
        timedResponses,
        latencyMicros,
        stallTime.read(),
        probeTime.read(),
        counts);
  }

  /** Counts a request unless it was counted before. Only a finished one has a duration. */
  private synchronized void count(Request request, int status, OptionalLong durationMicros) {
    if (!openRequests.remove(request)) {
      return;
    }
    switch (request.kind) {
      case WORK -> countResponse(status, durationMicros);
      case PROBE -> countProbe(status);
      case SCRAPE -> {}
    }
  }

  private void countResponse(int status, OptionalLong durationMicros) {
    responses.add(1, status >= 500);
    if (status >= 500) {
      return;
    }
    boolean isRefused = status >= 300 && status != 304;
    refusals.add(1, isRefused);
    if (!isRefused && status != 101 && durationMicros.isPresent()) {
      timedResponses++;
      latencyMicros += Math.min(durationMicros.getAsLong(), MAX_LATENCY_MICROS);
    }
  }

  private void countProbe(int status) {
    if (clock.nowMs() < probesIgnoredUntilMs) {
      return;
    }
    countTime();
    isProbed = true;
    if (status >= 400) {
      probeFailedUntilMs = countedUntilMs + PROBE_FAILURE_MS;
    }
  }

  private static final class Counter {
    long all;
    long bad;

    void add(long amount, boolean isBad) {
      all += amount;
      bad += isBad ? amount : 0;
    }

    Sample.Count read() {
      return new Sample.Count(all, bad);
    }
  }

  /** How long the successful jobs of one name have taken. */
  private enum Speed {
    UNKNOWN,
    ALWAYS_QUICK,
    SOMETIMES_SLOW
  }

  /** The work of one name. Many jobs are slow by nature, so only quick ones can hang. */
  private static final class Outcome {
    final Counter counter = new Counter();
    private Speed speed = Speed.UNKNOWN;
    private int runningJobs;
    private long lastProgressAtMs;

    void beginJob(long nowMs) {
      if (runningJobs == 0) {
        lastProgressAtMs = nowMs;
      }
      runningJobs++;
    }

    void endJob(long startedAtMs, long nowMs, boolean ok) {
      counter.add(1, !ok);
      runningJobs--;
      lastProgressAtMs = nowMs;
      if (ok && speed != Speed.SOMETIMES_SLOW) {
        speed = nowMs - startedAtMs < JOB_STALL_MS ? Speed.ALWAYS_QUICK : Speed.SOMETIMES_SLOW;
      }
    }

    boolean isHung(long nowMs) {
      return speed == Speed.ALWAYS_QUICK
          && runningJobs > 0
          && nowMs - lastProgressAtMs >= JOB_STALL_MS;
    }
  }

  private enum RequestKind {
    WORK,
    /** A health check, which affects only the probe time. */
    PROBE,
    /** A request for metrics, which is not counted. */
    SCRAPE
  }

  private final class Request implements IncomingRequest {
    final RequestKind kind;
    final long startedAtMicros;
    private volatile IntSupplier sentStatus = () -> 0;

    Request(RequestKind kind, long startedAtMicros) {
      this.kind = kind;
      this.startedAtMicros = startedAtMicros;
    }

    @Override
    public void headersSent(int status) {
      sentStatus = () -> status;
    }

    @Override
    public void watchStatus(IntSupplier sentStatus) {
      this.sentStatus = sentStatus;
    }

    @Override
    public void end(int status) {
      count(this, status, OptionalLong.of(clock.nowMicros() - startedAtMicros));
    }

    @Override
    public void abandon() {
      int status;
      try {
        status = sentStatus.getAsInt();
      } catch (RuntimeException e) {
        // A server may have recycled the response.
        status = 0;
      }
      count(this, status == 0 ? UNANSWERED_STATUS : status, OptionalLong.empty());
    }
  }

  private final class Call implements OutgoingCall {
    private final long startedAtMs;
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    Call(long startedAtMs) {
      this.startedAtMs = startedAtMs;
    }

    /**
     * The statuses 401 and 403 indicate wrong credentials. Other 4xx responses are often expected.
     */
    @Override
    public void end(int status) {
      countOnce(status >= 500 || status == 401 || status == 403);
    }

    @Override
    public void fail() {
      countOnce(true);
    }

    @Override
    public void cancel() {
      if (clock.nowMs() - startedAtMs >= MIN_CALL_TIMEOUT_MS) {
        fail();
      }
      hasEnded.set(true);
    }

    private void countOnce(boolean hasFailed) {
      if (!hasEnded.getAndSet(true)) {
        synchronized (Meter.this) {
          calls.add(1, hasFailed);
        }
      }
    }
  }
}
