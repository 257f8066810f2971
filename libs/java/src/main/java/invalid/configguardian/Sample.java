package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The running totals of all signals at one point in time. {@link Meter} defines the signals.
 *
 * @param expectsRequests whether the process counts incoming requests, even if it has had none
 * @param timedResponses the number of responses in {@code latencyMicros}
 * @param stalls in milliseconds. It is zero until the process has had work
 * @param probes in milliseconds. It is zero until the first probe
 */
record Sample(
    long atMs,
    boolean expectsRequests,
    Count responses,
    Count refusals,
    Count calls,
    long timedResponses,
    long latencyMicros,
    Count stalls,
    Count probes,
    Map<String, Count> outcomes) {

  /** An amount of events or time, and how much of it was bad. */
  record Count(long all, long bad) {
    static final Count ZERO = new Count(0, 0);

    private Map<String, Long> since(Count first) {
      return Map.of("all", all - first.all, "bad", bad - first.bad);
    }

    /** Rounds both parts separately, so that neither decreases from one report to the next. */
    private Map<String, Long> secondsSince(Count first) {
      long badSeconds = toSeconds(bad - first.bad);
      long goodSeconds = toSeconds((all - bad) - (first.all - first.bad));
      return Map.of("all", goodSeconds + badSeconds, "bad", badSeconds);
    }
  }

  /** Returns the work since an earlier sample, as the nodes expect it. */
  Json since(Sample first) {
    Map<String, Object> period = new LinkedHashMap<>();
    period.put("seconds", toSeconds(atMs - first.atMs));
    if (expectsRequests) {
      period.put("responses", responses.since(first.responses));
    }
    period.put("refusals", refusals.since(first.refusals));
    period.put("calls", calls.since(first.calls));
    long totalMs = (latencyMicros - first.latencyMicros) / 1000;
    period.put("latency", Map.of("all", timedResponses - first.timedResponses, "totalMs", totalMs));
    if (stalls.all() > 0) {
      period.put("stalls", stalls.secondsSince(first.stalls));
    }
    if (probes.all() > 0) {
      period.put("probes", probes.secondsSince(first.probes));
    }
    if (!outcomes.isEmpty()) {
      Map<String, Object> byName = new TreeMap<>();
      outcomes.forEach((name, count) ->
          byName.put(name, count.since(first.outcomes.getOrDefault(name, Count.ZERO))));
      period.put("outcomes", byName);
    }
    return Json.from(period);
  }

  private static long toSeconds(long durationMs) {
    return (durationMs + 500) / 1000;
  }
}
