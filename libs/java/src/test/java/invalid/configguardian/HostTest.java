package invalid.configguardian;

import static invalid.configguardian.testing.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import invalid.configguardian.testing.FakeNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client must not change the JVM for the service's own HTTP clients. */
class HostTest extends ConnectedTest {
  private static final String PASSWORD = "test-only";

  @TempDir Path folder;

  @Test
  void namesTheFlagIfRestrictedHeadersAreAllowedTooLate() {
    connect();
    System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
    try {
      passSecond();
    } finally {
      System.clearProperty("jdk.httpclient.allowRestrictedHeaders");
    }

    eventually(() ->
        assertThat(logger.messages())
            .singleElement()
            .asString()
            .endsWith("-Djdk.httpclient.allowRestrictedHeaders=host"));
  }

  @Test
  void leavesTheDefaultTlsContextToTheService() throws Exception {
    HttpsServer trusted = startHttpsNode("first");
    HttpsServer other = startHttpsNode("second");
    try {
      List<String> arguments = List.of(urlOf(trusted), urlOf(other));
      assertThat(runService(SetsTrustStoreLater.class, arguments)).isEqualTo("done");
      assertThat(runService(ReplacesDefaultContext.class, arguments)).isEqualTo("done");
    } finally {
      trusted.stop(0);
      other.stop(0);
    }
  }

  static final class SetsTrustStoreLater {
    public static void main(String[] urls) throws IOException {
      System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
      System.setProperty("javax.net.ssl.trustStore", "first.p12");
      connectTo(urls[0]);
      System.setProperty("javax.net.ssl.trustStore", "second.p12");
      URI.create(urls[1]).toURL().openStream().close();
      System.out.print("done");
    }
  }

  static final class ReplacesDefaultContext {
    public static void main(String[] urls) throws Exception {
      SSLContext.setDefault(contextOf(Path.of("first.p12")));
      connectTo(urls[0]);
      System.out.print("done");
    }
  }

  private static void connectTo(String url) {
    Guardian.connect(options ->
            options
                .urls(url)
                .apiKey(FakeNode.API_KEY)
                .app("shop")
                .rollouts(false)
                .waitFor(Duration.ofMinutes(1))
                .variables(name -> null))
        .abort();
  }

  private static String urlOf(HttpsServer server) {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  private static SSLContext contextOf(Path file) throws Exception {
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  /** The node has a self-signed certificate, and responds to everything with an empty project. */
  private HttpsServer startHttpsNode(String name) throws Exception {
    String options =
        "-genkeypair -keyalg EC -dname CN=%s -ext SAN=ip:127.0.0.1 -keystore %s.p12 -storepass %s"
            .formatted(name, name, PASSWORD);
    runJdkTool("keytool", List.of(options.split(" ", -1)));
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(contextOf(folder.resolve(name + ".p12"))));
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("X-Config-Index", "1");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write("{\"index\":1,\"items\":[]}".getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    return server;
  }

  private String runService(Class<?> service, List<String> urls) throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                service.getName()));
    arguments.addAll(urls);
    return runJdkTool("java", arguments);
  }

  private String runJdkTool(String tool, List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, Path.of(System.getProperty("java.home"), "bin", tool).toString());
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
