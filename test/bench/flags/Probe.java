import com.sun.management.OperatingSystemMXBean;
import invalid.configguardian.Guardian;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;

/** Measures the Java SDK for flags.bench.ts. Usage: Probe guardian URL */
public class Probe {
  private static final int ROUNDS = 200;
  private static final List<String> IDS =
      IntStream.range(0, 10_000).mapToObj(n -> "user-" + n + "@example.com").toList();

  public static void main(String[] args) {
    Guardian config = Guardian.connect(options -> options.urls(args[1]).apiKey("cfg_bench").app("bench"));
    // The first measurement warms up the compiler.
    measure(config);
    System.out.println(measure(config));
    config.close();
  }

  private static String measure(Guardian config) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long startedAt = system.getProcessCpuTime();
    long onCount = 0;
    for (int round = 0; round < ROUNDS; round++) {
      onCount += IDS.stream().filter(id -> config.isEnabled("flags/new-checkout", id)).count();
    }
    double count = ROUNDS * IDS.size();
    return (system.getProcessCpuTime() - startedAt) / count + " " + onCount / count;
  }
}
