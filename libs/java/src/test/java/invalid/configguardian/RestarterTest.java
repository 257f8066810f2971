package invalid.configguardian;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import invalid.configguardian.Integration.Rejection;
import invalid.configguardian.Integration.Snapshot;
import invalid.configguardian.Integration.Use;
import invalid.configguardian.internal.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestarterTest extends ConnectedTest {
  private static final String GRANTED = "{\"status\":\"granted\",\"drain\":true}";
  private static final Duration SHORT_DRAIN = Duration.ofSeconds(10);
  private static final Duration ENDLESS_DRAIN = Duration.ofDays(1);

  /** The config a needs a restart, and b is live. Any config can be rejected. */
  private final class Service implements Integration.Handler, Integration.Restartable {
    final List<String> calls = new CopyOnWriteArrayList<>();
    volatile Snapshot started;
    volatile Snapshot accepted;
    volatile boolean isReady = true;
    volatile long refusedAtMs;
    volatile long exitedAtMs;
    volatile Runnable onRefusal = () -> {};

    @Override
    public void apply(Snapshot next) throws Rejection {
      if (next.texts().containsValue("\"invalid\"")) {
        throw new Rejection("It does not bind.", Set.of());
      }
      accepted = next;
    }

    @Override
    public Map<String, Use> uses() {
      boolean isUnchanged = accepted.texts().get("a").equals(started.texts().get("a"));
      return Map.of("a", isUnchanged ? Use.STARTUP : Use.PENDING, "b", Use.LIVE);
    }

    @Override
    public String program() {
      return "shop";
    }

    @Override
    public boolean isReady() {
      return isReady;
    }

    @Override
    public void refuseTraffic(List<String> keys) {
      refusedAtMs = clock.nowMs();
      onRefusal.run();
      calls.add("refuse");
    }

    @Override
    public void acceptTraffic() {
      calls.add("accept");
    }

    @Override
    public void exit() {
      exitedAtMs = clock.nowMs();
      calls.add("exit");
    }
  }

  private final Service service = new Service();
  private Guardian client;

  private void startWithoutBecomingReady(Duration unreadyFor) {
    client = connect(options -> options.restartInTurns("25%", unreadyFor));
    service.started = client.integration().snapshot();
    service.accepted = service.started;
    client.integration().attach(service.started, service);
  }

  private void start(Duration unreadyFor) {
    startWithoutBecomingReady(unreadyFor);
    client.integration().ready(service);
  }

  private void advanceUntil(Runnable assertions) {
    eventually(() -> {
      passSecond();
      assertions.run();
    });
  }

  private void advanceUntilCalls(String... calls) {
    advanceUntil(() -> assertThat(service.calls).startsWith(calls));
  }

  private void passHalfAMinute() {
    for (int second = 0; second < 30; second++) {
      passSecond();
    }
  }

  private void startAndDrain() {
    start(ENDLESS_DRAIN);
    node.respondToTurns(GRANTED);
    node.publish(Map.of("a", "2"));
    advanceUntilCalls("refuse");
  }

  @Test
  void waitsForATurnThenDrainsAndExitsWithoutReturningIt() {
    start(SHORT_DRAIN);
    node.publish(Map.of("a", "2", "b", "2"));
    advanceUntilReported("turns", "keys", "[\"a\"]");
    node.respondToTurns("{\"status\":\"stopped\"}");
    passHalfAMinute();
    assertThat(service.calls).isEmpty();
    assertThat(node.lastReport("turns").toString())
        .contains("\"exits\":true", "\"maxUnavailable\":\"25%\"")
        .doesNotContain("dropsCandidate", "unready");
    assertThat(node.lastReport("turns").toString()).contains("\"runningIndex\":1,");

    node.respondToTurns(GRANTED);
    advanceUntil(() -> assertThat(service.calls).endsWith("refuse", "exit"));
    client.close();

    assertThat(service.exitedAtMs - service.refusedAtMs).isGreaterThanOrEqualTo(10_000);
    assertThat(node.reports("turns/results").toString()).doesNotContain("skipped");
  }

  @Test
  void reportsTheValuesThatItStartedWithOnceItIsReady() {
    node.offer(Map.of("a", "2"));
    startWithoutBecomingReady(SHORT_DRAIN);
    node.withdraw();
    passHalfAMinute();
    assertThat(node.reports("turns/results")).isEmpty();
    assertThat(node.reports("turns")).isEmpty();

    client.integration().ready(service);

    advanceUntilReported("turns/results", "result", "\"healthy\"");
    awaitReport("turns/results", "index", "1");
    Json candidate = node.lastReport("turns/results").get("candidates").asList().getFirst();
    assertThat(candidate).isEqualTo(Json.parse("{\"key\":\"a\",\"rollout\":\"r\",\"attempt\":1}"));
  }

  @Test
  void isUnreadyFromItsFirstConnectionAndHealthyOnlyOnceItAcceptsTraffic() {
    service.isReady = false;
    startWithoutBecomingReady(SHORT_DRAIN);
    awaitReport("applied", "unready", "true");

    client.integration().ready(service);
    passHalfAMinute();
    assertThat(node.reports("turns/results")).isEmpty();
    awaitReport("applied", "unready", "true");

    service.isReady = true;
    advanceUntilReported("turns/results", "result", "\"healthy\"");
    awaitReport("applied", "unready", "null");
  }

  @Test
  void repeatsOnANewStreamThatItIsUnready() {
    startWithoutBecomingReady(SHORT_DRAIN);
    awaitReport("applied", "unready", "true");
    passHalfAMinute();
    int earlierReports = node.reports("applied").size();

    node.endStreams();
    eventually(() -> {
      clock.advance(1000);
      assertThat(node.reports("applied")).hasSizeGreaterThan(earlierReports);
    });
    awaitReport("applied", "unready", "true");
  }

  @Test
  void reportsNoReadinessWithoutTurns() {
    connect();
    node.publish(Map.of("a", "2"));
    advanceUntil(() -> assertThat(node.reports("applied")).isNotEmpty());

    assertThat(node.reports("applied").toString()).doesNotContain("unready");
  }

  @Test
  void replacesAWaitingAskWhenItsReadinessChanges() {
    start(SHORT_DRAIN);
    advanceUntilReported("turns/results", "result", "\"healthy\"");
    node.hold("turns");
    node.publish(Map.of("a", "2"));
    advanceUntilReported("turns", "keys", "[\"a\"]");

    service.isReady = false;
    // The waiting ask would time out only after 30 s.
    long changedAtMs = clock.nowMs();
    eventually(() -> {
      clock.advance(clock.nowMs() - changedAtMs < 10_000 ? 200 : 0);
      assertThat(node.lastReport("turns").get("unready").isTrue()).isTrue();
    });
    awaitReport("applied", "unready", "true");
  }

  @Test
  void keepsTheTurnOfItsStartIfAChangeIsUndoneWhileItWarmsUp() {
    service.isReady = false;
    start(SHORT_DRAIN);
    node.publish(Map.of("a", "2"));
    advanceUntilReported("turns", "unready", "true");

    node.publish(Map.of("a", "1"));
    passHalfAMinute();
    assertThat(node.reports("turns/results")).isEmpty();
  }

  @Test
  void saysGoodbyeOnlyAfterItsLastReport() throws InterruptedException {
    node.hold("applied");
    startWithoutBecomingReady(SHORT_DRAIN);
    awaitReport("applied", "unready", "true");

    Thread closing = new Thread(client::close);
    closing.start();
    eventually(() -> assertThat(closing.getState()).isEqualTo(Thread.State.WAITING));
    closing.join(500);
    assertThat(node.reports("applied").toString()).doesNotContain("leaving");

    // The node responds to neither request, so each has to time out.
    clock.advance(500);
    awaitReport("applied", "leaving", "true");
    eventually(() -> {
      clock.advance(1000);
      assertThat(closing.isAlive()).isFalse();
    });
  }

  @Test
  void exitsWithoutADrainIfTheNodeSaysSo() {
    start(ENDLESS_DRAIN);
    node.respondToTurns("{\"status\":\"granted\",\"drain\":false}");
    node.publish(Map.of("a", "2"));

    advanceUntil(() -> assertThat(service.calls).contains("exit"));
  }

  @Test
  void dropsAWithdrawnCandidateWithoutDrainingIfTheNodeSaysSo() {
    node.offer(Map.of("a", "2"));
    start(ENDLESS_DRAIN);
    node.respondToTurns("{\"status\":\"granted\",\"drain\":false}");
    node.withdraw();

    advanceUntil(() -> assertThat(service.calls).contains("exit"));
    assertThat(node.lastReport("turns").get("dropsCandidate").isTrue()).isTrue();
  }

  @Test
  void asksForNoTurnForALiveChangeOrWhileAValueIsRejected() {
    start(SHORT_DRAIN);
    node.publish(Map.of("b", "2"));
    passHalfAMinute();
    node.publish(Map.of("b", "\"invalid\""));
    node.publish(Map.of("a", "2"));
    advanceUntilReported("applied", "unreadKeys", "[\"a\"]");
    passHalfAMinute();
    assertThat(node.reports("turns")).isEmpty();

    node.publish(Map.of("b", "3"));
    advanceUntilReported("turns", "keys", "[\"a\"]");
  }

  @Test
  void takesTrafficAgainAndSkipsItsTurnAfterAnUndo() {
    startAndDrain();
    node.publish(Map.of("a", "1"));

    advanceUntilReported("turns/results", "result", "\"skipped\"");
    assertThat(service.calls).containsExactly("refuse", "accept");
  }

  @Test
  void ignoresAGrantThatHasOvertakenAnUndo() {
    start(SHORT_DRAIN);
    node.publish(Map.of("a", "2"));
    advanceUntilReported("turns", "keys", "[\"a\"]");
    node.changeWithoutEvent("a", "1");
    node.respondToTurns(GRANTED);
    int earlierAsks = node.reports("turns").size();
    advanceUntil(() -> assertThat(node.reports("turns")).hasSizeGreaterThan(earlierAsks + 1));

    node.publish(Map.of("a", "1"));
    advanceUntilReported("turns/results", "result", "\"skipped\"");
    assertThat(service.calls).isEmpty();
  }

  @Test
  void takesTrafficAgainIfNoNodeConfirmsTheTurnAndSkipsItTwice() {
    start(SHORT_DRAIN);
    service.onRefusal = () -> node.respondToTurns(null);
    node.respondToTurns(GRANTED);
    node.publish(Map.of("a", "2"));
    advanceUntilCalls("refuse", "accept");
    passHalfAMinute();
    assertThat(service.calls).containsExactly("refuse", "accept");

    node.publish(Map.of("a", "1"));
    advanceUntil(() ->
        assertThat(node.reports("turns/results"))
            .extracting(report -> report.get("result").asString())
            .endsWith("skipped", "skipped"));
  }

  @Test
  void returnsItsTurnIfItIsShutDownWhileItDrains() {
    startAndDrain();
    client.close();

    awaitReport("turns/results", "result", "\"skipped\"");
    awaitReport("applied", "leaving", "true");
    assertThat(service.calls).containsExactly("refuse");
  }

  @Test
  void doesNotCountTheProbesThatFailWhileItDrains() {
    startAndDrain();
    node.openWindow("a");
    client.beginProbe().end(503);
    client.beginRequest(null).end(200);
    passHalfAMinute();

    advanceUntil(() -> assertThat(node.lastReport("counters").toString()).contains("responses"));
    assertThat(node.lastReport("counters").toString()).doesNotContain("probes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0%", "101%", "-1", "2.5", "half", "25 %", ""})
  void rejectsAnInvalidLimit(String limit) {
    assertThatThrownBy(() -> connect(options -> options.restartInTurns(limit, SHORT_DRAIN)))
        .hasMessageContaining("max-unavailable must be");
  }
}
