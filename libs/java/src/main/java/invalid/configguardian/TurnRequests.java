package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends the requests of the {@link Restarter}. A <em>turn</em> is the nodes' permission for this
 * instance to restart. It ends with a result: the new process is healthy, its start has failed, or
 * the restart was skipped.
 *
 * <p>Each method makes one attempt at one node, and leaves retries to its caller.
 */
final class TurnRequests {
  private static final long RESULT_TIMEOUT_MS = 3000;

  /** A node's response to a request for a turn. */
  enum Response {
    WAIT,
    DRAIN_AND_RESTART,
    RESTART_IMMEDIATELY
  }

  /**
   * A restart that would change the service's values.
   *
   * @param keys the configs that wait for it
   * @param values the values that the next process would start with
   * @param runningIndex the log index up to which this process has all changes
   * @param dropsCandidate whether this process runs with a rollout's candidate that was withdrawn
   */
  record Restart(List<String> keys, Values values, long runningIndex, boolean dropsCandidate) {
    boolean hasSameEffectAs(Restart other) {
      return keys.equals(other.keys)
          && keys.stream()
              .allMatch(key -> Objects.equals(values.text(key), other.values.text(key)));
    }
  }

  private final Session session;
  private final TurnSettings settings;

  /** Equal for all instances that run the same program. The API calls it {@code command}. */
  private final String programHash;

  private final Values startedWith;

  /** Each failure moves the next request to another node. */
  private final AtomicInteger failureCount = new AtomicInteger();

  TurnRequests(Session session, TurnSettings settings, String program, Values startedWith) {
    this.session = session;
    this.settings = settings;
    this.programHash = Sha256.hex(program);
    this.startedWith = startedWith;
  }

  /**
   * Asks for a turn, and waits for the response. The request states whether the service is ready,
   * so it is canceled if the readiness changes first. The result is then empty.
   */
  Optional<Response> ask(Restart restart, long timeoutMs)
      throws NodeException, InterruptedException {
    CompletableFuture<Void> readinessChanged = session.readiness.nextChange();
    FutureTask<Response> request = new FutureTask<>(() -> sendAsk(restart, timeoutMs));
    try {
      CompletableFuture.anyOf(session.background.submit(request::run), readinessChanged).get();
      return request.isDone() ? Optional.of(request.get()) : Optional.empty();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof NodeException failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      request.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  private Response sendAsk(Restart restart, long timeoutMs) throws NodeException {
    Map<String, Object> request = describe(restart.values());
    request.put("keys", restart.keys());
    request.put("maxUnavailable", settings.maxUnavailable());
    request.put("runningIndex", restart.runningIndex());
    request.put("exits", true);
    if (session.isUnready()) {
      request.put("unready", true);
    }
    if (restart.dropsCandidate()) {
      request.put("dropsCandidate", true);
    }
    Json.Obj response =
        onOneNode(node -> session.nodes.postForObject(node, "/v1/watch/turns", request, timeoutMs));
    if (!response.get("status").equals(Json.from("granted"))) {
      return Response.WAIT;
    }
    boolean skipsDrain = response.get("drain").equals(Json.from(false));
    return skipsDrain ? Response.RESTART_IMMEDIATELY : Response.DRAIN_AND_RESTART;
  }

  Listing readConfigs() throws NodeException {
    return onOneNode(
        node -> session.nodes.read(node, Nodes.ReadMode.CONFIRMED, Exchange.Limits.IDLE));
  }

  void reportHealthy() throws NodeException {
    report(Map.of("result", "healthy"));
  }

  void reportFailedStart() throws NodeException {
    report(Map.of("result", "failed", "failure", Map.of("kind", "start")));
  }

  void reportSkipped() throws NodeException {
    report(Map.of("result", "skipped"));
  }

  private void report(Map<String, Object> result) throws NodeException {
    Map<String, Object> report = describe(startedWith);
    report.putAll(result);
    report.put("serviceUptimeMs", session.uptimeMs());
    onOneNode(node -> {
      session.nodes.post(node, "/v1/watch/turns/results", report, RESULT_TIMEOUT_MS);
      return node;
    });
  }

  private interface Request<T> {
    T sendTo(String node) throws NodeException;
  }

  /** Sends a request to one node. After a failure, the next call uses the following node. */
  private <T> T onOneNode(Request<T> request) throws NodeException {
    List<String> urls = session.nodes.startingAt(session.nodes.current());
    try {
      return request.sendTo(urls.get(failureCount.get() % urls.size()));
    } catch (NodeException e) {
      // A request that this client has canceled is not the node's fault.
      if (!Thread.currentThread().isInterrupted()) {
        failureCount.incrementAndGet();
      }
      throw e;
    }
  }

  private Map<String, Object> describe(Values values) {
    Map<String, Object> report = session.identity.newReport();
    report.put("command", programHash);
    report.put("index", values.published().index());
    List<Map<String, Object>> candidates =
        new TreeMap<>(values.candidates())
            .entrySet().stream()
                .map(entry -> describeCandidate(entry.getKey(), entry.getValue().trial()))
                .toList();
    Session.putUnlessEmpty(report, "candidates", candidates);
    return report;
  }

  private static Map<String, Object> describeCandidate(String key, Trial trial) {
    return Map.of("key", key, "rollout", trial.rolloutId, "attempt", trial.attempt);
  }
}
