package invalid.configguardian;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Integration.Handler;
import invalid.configguardian.Integration.Rejection;
import invalid.configguardian.Integration.Snapshot;
import invalid.configguardian.Integration.Use;
import invalid.configguardian.internal.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IntegrationTest extends ConnectedTest {
  private static final String INVALID = "\"invalid\"";

  /** Rejects a snapshot with an invalid config, as the starter does. */
  private static final class RecordingHandler implements Handler {
    volatile String running;
    volatile Map<String, Use> uses = Map.of();

    @Override
    public void apply(Snapshot next) throws Rejection {
      Set<String> invalidKeys = new HashSet<>(next.texts().keySet());
      invalidKeys.removeIf(key -> !next.texts().get(key).equals(INVALID));
      if (!invalidKeys.isEmpty()) {
        throw new Rejection("It does not bind.", invalidKeys);
      }
      running = String.join(" ", next.texts().values());
      if (running.contains("crash")) {
        throw new IllegalStateException();
      }
    }

    @Override
    public Map<String, Use> uses() {
      return uses;
    }
  }

  private final RecordingHandler handler = new RecordingHandler();

  private void attach(Guardian client, Snapshot started) {
    handler.running = String.join(" ", started.texts().values());
    client.integration().attach(started, handler);
  }

  private void start() {
    Guardian client = connect();
    attach(client, client.integration().snapshot());
  }

  private void awaitRunning(String texts) {
    eventually(() -> assertThat(handler.running).isEqualTo(texts));
  }

  private void assertFailures(String... keys) {
    Json failures = node.lastReport("applied").get("failures");
    List<Json> entries = failures.isNull() ? List.of() : failures.asList();
    assertThat(entries).extracting(entry -> entry.get("key").asString()).containsExactly(keys);
  }

  @Test
  void deliversAChangeThatArrivedDuringTheStart() {
    Guardian client = connect();
    Snapshot started = client.integration().snapshot();
    publish(Map.of("a", "2"));

    attach(client, started);

    awaitRunning("2 1 1");
  }

  @Test
  void holdsBackAllOfARejectedChangeButNotLaterOnes() {
    start();

    publish(Map.of("a", INVALID, "b", "2"));
    publish(Map.of("c", "2"));
    assertThat(handler.running).isEqualTo("1 1 2");
    assertFailures("a");

    publish(Map.of("b", "3"));
    assertThat(handler.running).isEqualTo("1 1 2");

    publish(Map.of("a", "2"));
    assertThat(handler.running).isEqualTo("2 3 2");
    assertFailures();
  }

  @Test
  void appliesTheFixOfOneRejectedChangeWhileAnotherIsStillInvalid() {
    start();
    publish(Map.of("a", INVALID));
    publish(Map.of("b", INVALID));
    assertFailures("a", "b");

    publish(Map.of("a", "2"));

    assertThat(handler.running).isEqualTo("2 1 1");
    assertFailures("b");
  }

  @Test
  void haltsTheRolloutOfARejectedCandidateWithoutReportingItAsHealthy() {
    handler.uses = Map.of("a", Use.LIVE);
    start();

    node.offer(Map.of("a", INVALID, "b", "2"));

    awaitReport("health", "reason", "\"a: It does not bind.\"");
    assertThat(node.reports("health"))
        .noneMatch(report -> report.get("status").asString().equals("healthy"));
    assertThat(node.reports("health")).noneMatch(report -> report.get("used").isTrue());
    publish(Map.of("c", "2"));
    assertThat(handler.running).isEqualTo("1 1 2");
    assertFailures();
  }

  @Test
  void doesNotBlameACandidateForAnInvalidPublishedConfig() {
    start();
    publish(Map.of("a", INVALID));

    node.offer(Map.of("b", "2"));

    awaitReport("health", "status", "\"healthy\"");
    assertThat(handler.running).isEqualTo("1 2 1");
  }

  @Test
  void returnsToTheLastGoodValuesWhenACandidateThatFixedThemIsWithdrawn() {
    start();
    publish(Map.of("a", INVALID, "b", "2"));
    node.offer(Map.of("a", "2"));
    awaitRunning("2 2 1");
    eventually(this::assertFailures);

    node.withdraw();

    awaitRunning("1 1 1");
    eventually(() -> assertFailures("a"));
  }

  @Test
  void restoresTheValuesAfterAHandlerHasCrashedHalfway() {
    start();

    publish(Map.of("a", "\"crash\""));
    assertThat(handler.running).isEqualTo("1 1 1");
    awaitReport("applied", "failures", "[{\"key\":\"a\",\"kind\":\"listener\"}]");

    node.offer(Map.of("a", "\"crash again\""));
    awaitReport("health", "status", "\"rejected\"");
    awaitRunning("1 1 1");
  }

  @Test
  void reportsACandidateAsUsedOnlyOnceItIsInEffect() {
    start();
    handler.uses = Map.of("a", Use.PENDING, "b", Use.UNREAD);

    node.offer(Map.of("a", "2", "b", "2"));
    advanceUntilReported("applied", "unreadKeys", "[\"a\"]");
    advanceUntilReported("health", "unreadKeys", "[\"a\"]");
    assertThat(node.reports("health")).noneMatch(report -> report.get("used").isTrue());

    handler.uses = Map.of("a", Use.PENDING, "b", Use.LIVE);
    advanceUntilReported("health", "used", "true");
  }

  @Test
  void reportsACandidateThatIsPartlyInEffectAsBothUsedAndUnread() {
    start();
    handler.uses = Map.of("a", Use.LIVE_AND_PENDING);

    node.offer(Map.of("a", "2"));

    advanceUntilReported("health", "used", "true");
    advanceUntilReported("health", "unreadKeys", "[\"a\"]");
    advanceUntilReported("applied", "unreadKeys", "[\"a\"]");
  }

  @Test
  void reportsACandidateThatTheServiceHasStartedWithAsUsed() {
    node.offer(Map.of("a", "2"));
    handler.uses = Map.of("a", Use.STARTUP);

    start();

    advanceUntilReported("health", "used", "true");
    node.withdraw();
    awaitRunning("1 1 1");
  }

  @Test
  void namesTheUsedAndTheStartupConfigsInAWindow() {
    handler.uses = Map.of("a", Use.LIVE, "b", Use.STARTUP, "missing", Use.UNREAD);
    start();
    node.openWindow("a", "b", "c", "missing");
    advanceUntilReported("counters", "used", "[\"a\",\"b\",\"missing\"]");

    for (int second = 0; second < 60; second++) {
      passSecond();
    }

    advanceUntilReported("counters", "startupKeys", "[\"b\"]");
  }
}
