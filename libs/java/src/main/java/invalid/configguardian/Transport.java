package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Sends HTTP requests through a node's proxy, with the current TLS files. An {@link HttpClient}
 * cannot change its settings, so there is one for each {@link Route}. The files are read for each
 * request, and rotated ones make a new route.
 */
final class Transport {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** The settings of an HTTP client. {@code tls} is empty for plain HTTP. */
  private record Route(
      Optional<Tls> tls, boolean usesDefaultContext, Optional<InetSocketAddress> proxy) {
    SSLContext toContext() throws GeneralSecurityException, IOException {
      if (tls.isEmpty()) {
        return Tls.unusedContext();
      }
      return usesDefaultContext ? SSLContext.getDefault() : tls.get().toContext();
    }

    /** Whether the other route differs at most in its TLS settings, and so is outdated. */
    boolean replaces(Route other) {
      return tls.isPresent() && other.tls.isPresent() && proxy.equals(other.proxy);
    }
  }

  private final Tls.PemFiles pemFiles;
  private final Clock clock;
  private final Map<String, Optional<URI>> proxyByNode = new HashMap<>();

  /** Nodes with the same route share a client. */
  private final Map<Route, HttpClient> clientByRoute = new HashMap<>();

  private boolean isClosed;

  /**
   * Whether HTTPS without TLS files uses {@link SSLContext#getDefault} instead of a new context.
   * The JVM creates the default context only once, so using it early would disable a trust store
   * that the service sets later. It is therefore used in only two cases: the JVM is configured with
   * a client certificate, or a handshake has failed, and the service may have installed its own
   * default.
   */
  private volatile boolean usesDefaultContext =
      System.getProperty("javax.net.ssl.keyStore") != null;

  Transport(List<String> nodes, Tls.PemFiles pemFiles, Proxies proxies, Clock clock) {
    this.pemFiles = pemFiles;
    this.clock = clock;
    for (String node : nodes) {
      proxyByNode.put(node, proxies.find(URI.create(node)));
      try {
        findClient(node);
      } catch (IOException e) {
        close();
        throw GuardianException.invalidOption(e.getMessage() + ".");
      }
    }
  }

  /** Returns once the response headers have arrived. */
  Exchange send(String node, HttpRequest.Builder request, Exchange.Limits limits)
      throws IOException {
    proxyByNode
        .get(node)
        .map(URI::getUserInfo)
        .map(credentials -> Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)))
        .ifPresent(encoded -> request.header("Proxy-Authorization", "Basic " + encoded));
    try {
      return start(node, request.build(), limits);
    } catch (IOException e) {
      if (usesDefaultContext || !isTlsFailure(e)) {
        throw e;
      }
      usesDefaultContext = true;
      return start(node, request.build(), limits);
    }
  }

  private Exchange start(String node, HttpRequest request, Exchange.Limits limits)
      throws IOException {
    return Exchange.start(findClient(node), request, limits, clock);
  }

  private static boolean isTlsFailure(Throwable failure) {
    return failure instanceof SSLException || (failure != null && isTlsFailure(failure.getCause()));
  }

  /** Ends all threads and connections. Unlike {@link HttpClient#close}, it does not block. */
  synchronized void close() {
    isClosed = true;
    clientByRoute.values().forEach(HttpClient::shutdownNow);
  }

  private HttpClient findClient(String node) throws IOException {
    Optional<InetSocketAddress> proxy =
        proxyByNode
            .get(node)
            .map(url -> InetSocketAddress.createUnresolved(url.getHost(), Proxies.portOf(url)));
    try {
      Optional<Tls> tls =
          node.startsWith("https:") ? Optional.of(pemFiles.read()) : Optional.empty();
      boolean isHttpsWithoutFiles = tls.filter(Tls::isEmpty).isPresent();
      return clientFor(new Route(tls, usesDefaultContext && isHttpsWithoutFiles, proxy));
    } catch (GeneralSecurityException | IOException e) {
      String problem = e instanceof IOException ? e.toString() : e.getMessage();
      throw new IOException("Cannot load the TLS files: " + problem, e);
    }
  }

  private synchronized HttpClient clientFor(Route route)
      throws GeneralSecurityException, IOException {
    HttpClient client = clientByRoute.get(route);
    if (client == null) {
      client = createClient(route);
      // Requests may still use a client with earlier TLS settings. It ends when it is collected.
      clientByRoute.keySet().removeIf(route::replaces);
      clientByRoute.put(route, client);
    }
    if (isClosed) {
      // A request that races with close() fails, and leaves no thread behind.
      client.shutdownNow();
    }
    return client;
  }

  /** The client follows no redirect, which would hand the API key to another host. */
  private static HttpClient createClient(Route route) throws GeneralSecurityException, IOException {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(CONNECT_TIMEOUT)
            .sslContext(route.toContext());
    route.proxy().map(ProxySelector::of).ifPresent(builder::proxy);
    return builder.build();
  }
}
