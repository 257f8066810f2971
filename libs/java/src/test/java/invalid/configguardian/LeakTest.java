package invalid.configguardian;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "It counts file descriptors.")
class LeakTest extends ConnectedTest {
  /** Pools keep a few idle threads and connections. A leak would keep hundreds. */
  private static final int MAX_IDLE = 25;

  private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();
  private final long earlierFileCount = openFileCount();

  @Test
  void leaksNothingInAThousandReconnects() {
    Guardian client = connect();

    while (node.streamCount() <= 1000) {
      long streamCount = node.streamCount();
      // The node ends half of the streams, and the client leaves the others because they are
      // silent.
      if (streamCount % 2 == 0) {
        node.endStreams();
      }
      eventually(() -> {
        clock.advance(15_000);
        assertThat(node.streamCount()).isGreaterThan(streamCount);
      });
    }

    assertThat(client.text("a")).isEqualTo("1");
    assertNothingLeaked();
  }

  @Test
  void leaksNothingInAThousandClients() {
    for (int n = 0; n < 1000; n++) {
      Guardian client = connect();
      client.bind("a", Integer::valueOf).onChange((before, after) -> {});
      node.publish(Map.of("a", Integer.toString(n)));
      client.close();
      assertThat(ManagementFactory.getThreadMXBean().getThreadCount())
          .isLessThan(earlierThreads.size() + 2 * MAX_IDLE);
    }

    assertNothingLeaked();
    clock.advance(60_000);
    assertThat(clock.timerCount()).isZero();
  }

  @Test
  void endsEveryThreadAndConnectionOnceTheClientIsClosed() {
    Guardian client = connect();
    node.offer(Map.of("a", "2"));
    awaitReport("health", "status", "\"healthy\"");
    assertThat(newThreadNames()).isNotEmpty();

    client.close();

    eventually(() -> {
      assertThat(newThreadNames()).isEmpty();
      assertThat(node.openConnectionCount()).isZero();
    });
  }

  private void assertNothingLeaked() {
    eventually(() -> {
      assertThat(newThreadNames()).hasSizeLessThan(MAX_IDLE);
      assertThat(node.openConnectionCount()).isLessThan(MAX_IDLE);
      assertThat(openFileCount()).isLessThan(earlierFileCount + 2 * MAX_IDLE);
    });
  }

  private List<String> newThreadNames() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !earlierThreads.contains(thread))
        .map(Thread::getName)
        .filter(name -> name.startsWith("config-guardian") || name.startsWith("HttpClient"))
        .toList();
  }

  private static long openFileCount() {
    return ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getOpenFileDescriptorCount();
  }
}
