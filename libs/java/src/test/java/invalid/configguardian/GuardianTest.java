package invalid.configguardian;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import invalid.configguardian.GuardianException.Code;
import invalid.configguardian.Status.Source;
import invalid.configguardian.testing.FakeNode;
import invalid.configguardian.testing.RecordingLogger;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GuardianTest {
  private final TestGuardian config = Guardian.fromValues(Map.of("port", "80"));

  @Test
  void callsAListenerForEachChangeUntilItIsCanceled() {
    Live<Integer> port = config.bind("port", Integer::valueOf);
    List<String> calls = new ArrayList<>();
    Live.Subscription subscription =
        port.onChange((before, after) -> calls.add(before + " " + after));

    config.set(Map.of("port", "81"));
    config.set(Map.of("other", "1"));
    subscription.cancel();
    config.set(Map.of("port", "82"));

    assertThat(calls).containsExactly("80 81");
    assertThat(port.get()).isEqualTo(82);
  }

  @Test
  void keepsTheLastGoodValueOfAnInvalidOrDeletedConfig() {
    Live<Integer> port = config.bind("port", Integer::valueOf);

    config.set(Map.of("port", "\"eighty\""));
    assertThat(port.get()).isEqualTo(80);
    config.set(Collections.singletonMap("port", null));
    assertThat(port.get()).isEqualTo(80);
    assertFails(() -> config.text("port"), Code.NO_CONFIG);
  }

  @Test
  void failsToBindAMissingOrInvalidConfigWithoutHarmingOtherBindings() {
    assertFails(() -> config.bind("typo", Integer::valueOf), Code.NO_CONFIG);
    assertFails(() -> config.bind("port", json -> null), Code.INVALID_VALUE);
    assertFails(
        () -> config.bind("port", json -> config.bind("port", Integer::valueOf)),
        Code.INVALID_VALUE);

    assertThat(config.bind("port", Integer::valueOf).get()).isEqualTo(80);
  }

  @Test
  void survivesAnErrorInAParserOrAListener() {
    Live<Integer> port =
        config.bind("port", json -> json.equals("0") ? throwError() : Integer.parseInt(json));
    port.onChange((before, after) -> throwError());
    List<Integer> seen = new ArrayList<>();
    port.onChange((before, after) -> seen.add(after));

    config.set(Map.of("port", "0"));
    config.set(Map.of("port", "81"));

    assertThat(seen).containsExactly(81);
  }

  @Test
  void allocatesNothingForReadsEvenOfANewValue() {
    Live<Integer> port = config.bind("port", Integer::valueOf);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    // The first calls link classes, which allocates.
    long sum = port.get().longValue() + Long.signum(threads.getCurrentThreadAllocatedBytes());
    config.set(Map.of("port", "1"));

    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 1000; i++) {
      sum += port.get();
    }
    long allocatedBytes = threads.getCurrentThreadAllocatedBytes() - before;

    assertThat(sum).isEqualTo(81 + 1000);
    assertThat(allocatedBytes).isZero();
  }

  @Test
  void servesReadsAndClosesWhileAParserHoldsTheUpdateLock() throws InterruptedException {
    CountDownLatch parsing = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    Live<String> port =
        config.bind(
            "port",
            json -> {
              if (json.equals("81")) {
                parsing.countDown();
                released.await();
              }
              return json;
            });
    new Thread(() -> config.set(Map.of("port", "81"))).start();
    parsing.await();

    assertThat(port.get()).isEqualTo("80");
    assertThat(config.text("port")).isEqualTo("80");
    config.close();
    released.countDown();
  }

  @Test
  void startsWithoutAUrlOnlyIfItIsOptional() {
    RecordingLogger logger = new RecordingLogger();
    Consumer<Options> noUrl =
        options -> options.variables(name -> null).defaultValue("port", "80").logger(logger);

    assertFails(() -> Guardian.connect(noUrl), Code.INVALID_OPTION);
    Guardian optional = Guardian.connect(noUrl.andThen(options -> options.optional(true)));

    assertThat(optional.text("port")).isEqualTo("80");
    assertThat(logger.messages()).singleElement().asString().contains("CG_URL");
  }

  @Test
  void keepsConnectingAfterAnOptionalStartWithoutValues() {
    try (FakeNode node = new FakeNode(Map.of("port", "80"))) {
      node.setSilent(true);
      ManualClock clock = new ManualClock();
      CompletableFuture<Guardian> connecting =
          CompletableFuture.supplyAsync(() ->
              Guardian.connect(options -> {
                options.urls(node.url()).apiKey(FakeNode.API_KEY).app("shop").optional(true);
                options.logger(new RecordingLogger()).clock = clock;
              }));
      eventually(() -> {
        clock.advance(1000);
        assertThat(connecting).isDone();
      });
      Guardian client = connecting.join();
      assertThat(client.status().source()).isEqualTo(Source.DEFAULTS);

      node.setSilent(false);
      eventually(() -> {
        clock.advance(1000);
        assertThat(client.integration().snapshot().texts()).containsEntry("port", "80");
      });
      client.abort();
    }
  }

  private static int throwError() {
    throw new AssertionError();
  }

  private static void assertFails(Runnable action, Code code) {
    assertThatThrownBy(action::run)
        .isInstanceOfSatisfying(GuardianException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
