package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.testing.FakeNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProcessTest {
  /** A program that never closes its client. */
  static final class Service {
    private Service() {}

    public static void main(String[] arguments) {
      Guardian config = Guardian.connect(options -> options.waitFor(Duration.ofMinutes(1)));
      System.out.print(config.text("port"));
    }
  }

  @Test
  void readsTheEnvironmentAndLetsTheJvmExitWithoutAGoodbye() throws Exception {
    try (FakeNode node = new FakeNode(Map.of("port", "80"))) {
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      String classPath = System.getProperty("java.class.path");
      ProcessBuilder builder =
          new ProcessBuilder(
              java, "-XX:TieredStopAtLevel=1", "-cp", classPath, Service.class.getName());
      builder.environment().clear();
      builder
          .environment()
          .putAll(Map.of("CG_URL", node.url(), "CG_API_KEY", FakeNode.API_KEY, "CG_APP", "shop"));
      Process process = builder.redirectErrorStream(true).start();
      try {
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).isEqualTo("80");
        assertThat(node.reports("applied")).noneMatch(report -> report.get("leaving").isTrue());
      } finally {
        process.destroyForcibly();
      }
    }
  }
}
