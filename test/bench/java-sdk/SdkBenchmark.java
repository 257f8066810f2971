package benchmark;

import com.ctrip.framework.apollo.Config;
import com.ctrip.framework.apollo.ConfigService;
import invalid.configguardian.Guardian;
import invalid.configguardian.Live;
import invalid.configguardian.internal.Json;
import invalid.configguardian.testing.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;

/** Each client holds 1,000 values, of which one is read. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SdkBenchmark {
  private static final int VALUE_COUNT = 1000;
  private static final String KEY = "checkout-500";
  private static final long TIMEOUT_MS = 2500;

  record Checkout(long timeoutMs) {}

  /** A client that is connected to a fake node on loopback. */
  @State(Scope.Benchmark)
  public static class Ours {
    FakeNode node;
    Guardian client;
    Live<Checkout> checkout;

    @Setup
    public void connect() {
      Map<String, String> configs = new HashMap<>();
      for (int n = 0; n < VALUE_COUNT; n++) {
        configs.put("checkout-" + n, "{\"timeoutMs\":" + TIMEOUT_MS + "}");
      }
      node = new FakeNode(configs);
      client = Guardian.connect(options -> options.urls(node.url()).apiKey(FakeNode.API_KEY).app("shop"));
      checkout = client.bind(KEY, json -> new Checkout(Json.parse(json).get("timeoutMs").asLong()));
    }

    @TearDown
    public void close() {
      client.close();
      node.close();
    }
  }

  /** Apollo's client in its local mode, in which it reads a file and contacts no server. */
  @State(Scope.Benchmark)
  public static class Apollo {
    Config config;

    @Setup
    public void load() throws IOException {
      StringBuilder properties = new StringBuilder();
      for (int n = 0; n < VALUE_COUNT; n++) {
        properties.append("checkout-" + n + "=" + TIMEOUT_MS + "\n");
      }
      Path cache = Path.of("apollo").toAbsolutePath();
      Path folder = Files.createDirectories(cache.resolve("shop/config-cache"));
      Files.writeString(folder.resolve("shop+default+application.properties"), properties);
      System.setProperty("env", "local");
      System.setProperty("app.id", "shop");
      System.setProperty("apollo.cache-dir", cache.toString());
      config = ConfigService.getAppConfig();
      if (config.getLongProperty(KEY, 0L) != TIMEOUT_MS) {
        throw new IllegalStateException("Apollo has not loaded its file, and would only return defaults.");
      }
    }
  }

  @Benchmark
  public long readBound(Ours ours) {
    return ours.checkout.get().timeoutMs();
  }

  @Benchmark
  public long readApolloNumber(Apollo apollo) {
    return apollo.config.getLongProperty(KEY, 0L);
  }

  @Benchmark
  public String readApolloString(Apollo apollo) {
    return apollo.config.getProperty(KEY, "");
  }

  @Benchmark
  public void countRequest(Ours ours) {
    ours.client.beginRequest("Mozilla/5.0").end(200);
  }

  @Benchmark
  @Threads(Threads.MAX)
  public void countRequestOnAllCores(Ours ours) {
    ours.client.beginRequest("Mozilla/5.0").end(200);
  }
}
