package invalid.configguardian;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.internal.Json;
import invalid.configguardian.testing.RecordingLogger;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MeterTest {
  private final ManualClock clock = new ManualClock();
  private final RecordingLogger logger = new RecordingLogger();
  private final Meter meter = new Meter(clock, new Log(logger));
  private final History history = new History(meter);

  @BeforeEach
  void startHistory() {
    history.start();
  }

  private void passSeconds(int seconds) {
    for (int tick = 0; tick < 5 * seconds; tick++) {
      clock.advance(200);
      history.tick(clock.nowMs());
    }
  }

  private Json signal(String name) {
    return history.now().since(history.at(0)).get(name);
  }

  private void assertCount(String name, long all, long bad) {
    assertThat(signal(name)).isEqualTo(Json.from(Map.of("all", all, "bad", bad)));
  }

  @Test
  void reportsResponsesOnlyOnceTheServiceExpectsRequests() {
    meter.record("emails", true);
    meter.beginCall().end(200);
    meter.beginProbe().end(200);
    assertThat(signal("responses").isNull()).isTrue();

    meter.expectRequests();
    assertCount("responses", 0, 0);
  }

  @Test
  void classifiesResponsesByStatusAndTimesOnlyTheGoodOnes() {
    List<Integer> statuses = List.of(200, 304, 302, 404, 500);
    List<IncomingRequest> requests =
        statuses.stream().map(status -> meter.beginRequest("curl")).toList();
    passSeconds(12);
    for (int i = 0; i < requests.size(); i++) {
      requests.get(i).end(statuses.get(i));
      requests.get(i).end(500);
    }

    assertCount("responses", 5, 1);
    assertCount("refusals", 4, 2);
    assertThat(signal("latency")).isEqualTo(Json.from(Map.of("all", 2, "totalMs", 20_000)));
  }

  @Test
  void countsAnOpenRequestAfter30SecondsByTheStatusThatWasSent() {
    IncomingRequest hung = meter.beginRequest(null);
    meter.beginRequest(null).headersSent(200);
    meter.beginRequest(null).watchStatus(() -> 200);
    meter.beginRequest(null).watchStatus(() -> 0);
    meter.beginRequest(null).watchStatus(() -> Integer.parseInt("recycled"));

    passSeconds(29);
    assertCount("responses", 0, 0);
    passSeconds(1);
    hung.end(200);
    assertCount("responses", 5, 3);
  }

  @Test
  void countsProbesSeparatelyAndIgnoresPrometheus() {
    meter.beginRequest("Prometheus/3.0").end(500);
    meter.beginRequest("kube-probe/1.33").end(200);
    passSeconds(5);
    meter.beginProbe().end(503);
    passSeconds(15);

    assertCount("responses", 0, 0);
    assertCount("probes", 20, 10);
  }

  @Test
  void countsFailedCallsAndIgnoresOneThatIsCanceledEarly() {
    List.of(200, 404, 401, 403, 503).forEach(status -> meter.beginCall().end(status));
    OutgoingCall hedged = meter.beginCall();
    hedged.cancel();
    hedged.fail();
    OutgoingCall timedOut = meter.beginCall();
    passSeconds(1);
    timedOut.cancel();

    assertCount("calls", 6, 4);
  }

  @Test
  void countsAPauseAsAStallOnlyOnceTheProcessHasHadWork() {
    passSeconds(5);
    assertThat(signal("stalls").isNull()).isTrue();

    meter.record("emails", true);
    passSeconds(2);
    clock.advance(3000);

    assertCount("stalls", 5, 3);
  }

  @Test
  void countsAHungJobAsAStallOnlyIfItsNameHasAlwaysBeenQuick() {
    Job report = meter.beginJob("report");
    passSeconds(20);
    report.end(true);
    meter.beginJob("report").end(true);
    meter.beginJob("report");
    passSeconds(20);
    assertCount("stalls", 40, 0);

    meter.beginJob("emails").end(true);
    meter.beginJob("emails");
    passSeconds(30);
    assertCount("stalls", 70, 20);
  }

  @Test
  void ignoresInvalidAndSurplusNamesWithOneWarningEach() {
    for (int n = 0; n < 12; n++) {
      meter.record("line\n" + n, true);
      meter.beginJob("job-" + n).end(true);
    }

    assertThat(((Json.Obj) signal("outcomes")).fields()).hasSize(10);
    assertThat(logger.messages()).hasSize(2);
  }
}
