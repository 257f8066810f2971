package invalid.configguardian;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.internal.Json;
import invalid.configguardian.testing.FakeNode;
import invalid.configguardian.testing.RecordingLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;

/** Gives each test a fake node, a simulated clock and a log, and closes its clients. */
abstract class ConnectedTest {
  final FakeNode node = new FakeNode(Map.of("a", "1", "b", "1", "c", "1"));
  final ManualClock clock = new ManualClock();
  final RecordingLogger logger = new RecordingLogger();
  private final List<Guardian> clients = new ArrayList<>();

  @AfterEach
  void closeAll() {
    clients.forEach(Guardian::abort);
    node.close();
  }

  Guardian connect() {
    return connect(options -> {});
  }

  Guardian connect(Consumer<Options> configure) {
    Guardian client =
        Guardian.connect(options -> {
          options
              .urls(node.url())
              .apiKey(FakeNode.API_KEY)
              .app("shop")
              .logger(logger)
              .variables(name -> null);
          options.clock = clock;
          configure.accept(options);
        });
    clients.add(client);
    return client;
  }

  /**
   * Waits until a field of the last report to a route has this JSON text. A missing one is null.
   */
  void awaitReport(String route, String field, String json) {
    eventually(() -> assertReport(route, field, json));
  }

  /** Does the same while the clock advances. */
  void advanceUntilReported(String route, String field, String json) {
    eventually(() -> {
      passSecond();
      assertReport(route, field, json);
    });
  }

  /** Advances the clock, and waits for the last client, so that its stream never looks silent. */
  void passSecond() {
    clock.advance(1000);
    long index = node.publish(Map.of());
    Guardian client = clients.getLast();
    eventually(() -> assertThat(client.status().index()).isEqualTo(index));
  }

  private void assertReport(String route, String field, String json) {
    assertThat(node.lastReport(route).get(field)).isEqualTo(Json.parse(json));
  }

  /** Publishes a change, and waits until the client has reported it as applied. */
  void publish(Map<String, String> jsonByKey) {
    awaitReport("applied", "index", Long.toString(node.publish(jsonByKey)));
  }
}
