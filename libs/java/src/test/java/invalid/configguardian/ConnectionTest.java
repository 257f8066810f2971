package invalid.configguardian;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.internal.Json;
import invalid.configguardian.testing.FakeNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionTest extends ConnectedTest {
  private static final String SECRET = "\"hunter2\"";

  @Test
  void neverShowsReadersAMixedOrDefaultValueUnderAThousandChanges() {
    record Pair(long first, long second) {}
    node.publish(Map.of("a", "[0,0]", "b", "0"));
    Guardian client =
        Guardian.connect(options ->
            options
                .urls(node.url())
                .apiKey(FakeNode.API_KEY)
                .app("shop")
                .defaultValue("a", "[-1,-1]")
                .defaultValue("b", "-1"));
    Live<Pair> a =
        client.bind(
            "a",
            json -> {
              List<Json> items = Json.parse(json).asList();
              return new Pair(items.get(0).asLong(), items.get(1).asLong());
            });
    Live<Long> b = client.bind("b", Long::valueOf);
    Runnable reader =
        () -> {
          long last = 0;
          while (last < 1000) {
            Pair pair = a.get();
            long other = b.get();
            // Both configs change together, so neither may be older than the one read before it.
            assertThat(List.of(last, pair.first(), pair.second(), other)).isSorted();
            assertThat(pair.first()).isEqualTo(pair.second());
            last = other;
          }
        };
    ExecutorService threads = Executors.newCachedThreadPool();
    CompletableFuture<?>[] readers =
        Stream.generate(() -> CompletableFuture.runAsync(reader, threads))
            .limit(3)
            .toArray(CompletableFuture<?>[]::new);

    for (int n = 1; n <= 1000; n++) {
      node.publish(Map.of("a", "[" + n + "," + n + "]", "b", Integer.toString(n)));
      if (n % 100 == 0) {
        node.offer(Map.of("c", Integer.toString(n)));
      }
    }

    assertThat(CompletableFuture.allOf(readers)).succeedsWithin(Duration.ofMinutes(1));
    threads.shutdown();
    client.close();
  }

  @Test
  void showsNoSecretOrApiKeyInALogLineOrAReport() {
    Guardian client = connect();
    client.bind("a", Integer::valueOf);
    client
        .bind("b", json -> json)
        .onChange((before, after) -> {
          if (after.equals(SECRET)) {
            throw new IllegalStateException("Cannot connect with " + after);
          }
        });

    for (String key : List.of("a", "b")) {
      node.offer(Map.of(key, SECRET));
      eventually(() ->
          assertThat(node.lastReport("health").get("reason").toString())
              .startsWith("\"" + key + ": "));
    }
    node.withdraw();
    publish(Map.of("a", SECRET, "b", SECRET));
    awaitReport(
        "applied",
        "failures",
        "[{\"key\":\"a\",\"kind\":\"parse\"},{\"key\":\"b\",\"kind\":\"listener\"}]");
    node.close();
    client.close();

    assertThat(logger.messages()).anyMatch(line -> line.contains("NumberFormatException"));
    assertThat(logger.messages()).anyMatch(line -> line.contains("goodbye"));
    List<Object> output =
        List.of(
            logger.messages(),
            node.reports("health"),
            node.reports("applied"),
            client.status(),
            client.integration().snapshot());
    assertThat(output.toString()).doesNotContain("hunter2", FakeNode.API_KEY);
  }

  @Test
  void rejectsACandidateWhoseListenerHangsAndStillUpdatesTheValues() {
    Guardian client = connect();
    CountDownLatch released = new CountDownLatch(1);
    AtomicBoolean isCalled = new AtomicBoolean();
    Live<String> a = client.bind("a", json -> json);
    a.onChange((before, after) -> {
      isCalled.set(true);
      released.await();
    });
    node.offer(Map.of("a", "2"));
    eventually(() -> assertThat(isCalled).isTrue());

    for (int second = 0; second < 30; second++) {
      assertThat(a.get()).isEqualTo("2");
      passSecond();
    }

    advanceUntilReported("health", "status", "\"rejected\"");
    eventually(() -> assertThat(a.get()).isEqualTo("1"));
    assertThat(node.reports("health"))
        .noneMatch(report -> report.get("status").asString().equals("healthy"));
    assertThat(node.reports("applied")).allMatch(report -> report.get("index").asLong() == 1);
    released.countDown();
  }

  @Test
  void saysGoodbyeFromAnInterruptedThread() {
    Guardian client = connect();

    Thread.currentThread().interrupt();
    client.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(node.reports("applied")).anyMatch(report -> report.get("leaving").isTrue());
  }

  @Test
  void saysNoGoodbyeAfterAnAbort() {
    Guardian client = connect();

    client.abort();
    client.close();

    assertThat(node.reports("applied")).noneMatch(report -> report.get("leaving").isTrue());
  }
}
