package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.internal.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Sends requests to the cluster. A client stays with one node until that node fails. */
final class Nodes {
  private static final String VERSION = "0.10.0"; // x-release-please-version
  private static final String USER_AGENT =
      "config-guardian-client/" + VERSION + " java/" + System.getProperty("java.version");
  private static final long REPORT_TIMEOUT_MS = 2000;

  /** The responses that a read accepts. */
  enum ReadMode {
    /** All configs, confirmed by a quorum. */
    CONFIRMED,
    /** The node's own state, without a quorum. */
    LOCAL,
    /** The configs that the node can decrypt. */
    PARTIAL
  }

  /** The result of a read. {@code listing} is empty if the ETag is still current. */
  record Read(Optional<Listing> listing, long index, long currentAtMs, Optional<String> etag) {}

  private final List<String> urls = new ArrayList<>();
  private final List<String> keys;
  private final Credentials credentials;
  private final Transport transport;
  private final Clock clock;
  private final AtomicInteger position = new AtomicInteger();

  /**
   * The node that accepted the last report. Trying it first avoids waiting for an unresponsive node
   * every time.
   */
  private volatile Optional<String> reportNode = Optional.empty();

  Nodes(Settings settings, Credentials credentials, Transport transport, Clock clock) {
    this.keys = settings.keys;
    this.credentials = credentials;
    this.transport = transport;
    this.clock = clock;
    // Each node is inserted at a random position, which spreads the clients across the cluster.
    for (String url : settings.urls) {
      urls.add(urls.size() - (int) clock.jitterMs(0, urls.size()), url);
    }
  }

  int count() {
    return urls.size();
  }

  String current() {
    return urls.get(position.get());
  }

  void advance() {
    position.updateAndGet(index -> (index + 1) % urls.size());
  }

  /** Returns all nodes, beginning with the given one. */
  List<String> startingAt(String first) {
    List<String> rotated = new ArrayList<>(urls);
    Collections.rotate(rotated, -urls.indexOf(first));
    return rotated;
  }

  Listing read(String node, ReadMode mode, Exchange.Limits limits) throws NodeException {
    Read read = readIfChanged(node, mode, Optional.empty(), limits);
    return read.listing()
        .orElseThrow(() -> new NodeException(node + ": " + NodeException.NOT_A_NODE));
  }

  Read readIfChanged(String node, ReadMode mode, Optional<String> etag, Exchange.Limits limits)
      throws NodeException {
    HttpRequest.Builder request = newRequest(node, "/v1/read" + query(keys, mode));
    if (mode == ReadMode.PARTIAL) {
      request.header("X-Config-Partial", "true");
    }
    etag.ifPresent(value -> request.header("If-None-Match", value));
    long sentAtMs = clock.nowMs();
    try (Exchange response = send(node, request, limits, Set.of(200, 304))) {
      long index = Json.parse(response.header("X-Config-Index").orElse("")).asLong();
      long currentAtMs =
          sentAtMs - Json.parse(response.header("X-Config-Age").orElse("0")).asLong();
      String body = new String(response.readAllBytes(), UTF_8);
      Optional<Listing> listing = Optional.empty();
      if (response.status() == 200) {
        listing =
            Optional.of(Listing.parse(body, credentials.current().scope(), currentAtMs).at(index));
      }
      return new Read(listing, index, currentAtMs, response.header("ETag"));
    } catch (Json.SyntaxException e) {
      throw new NodeException(node + ": " + NodeException.NOT_A_NODE);
    } catch (IOException e) {
      throw NodeException.ofFailure(node, e);
    }
  }

  /** Throws if the API key does not permit one of these configs. */
  void checkPermitted(List<String> configKeys) throws NodeException {
    String node = current();
    HttpRequest.Builder request =
        newRequest(node, "/v1/read" + query(configKeys, ReadMode.CONFIRMED));
    discard(node, send(node, request, Exchange.Limits.IDLE, Set.of(200)));
  }

  Exchange watch(Map<String, String> headers) throws NodeException {
    String node = current();
    HttpRequest.Builder request = newRequest(node, "/v1/watch" + query(keys, ReadMode.CONFIRMED));
    headers.forEach(request::header);
    return send(node, request, Exchange.Limits.IDLE, Set.of(200));
  }

  void post(String node, String path, Map<String, Object> report, long timeoutMs)
      throws NodeException {
    discard(node, sendJson(node, path, report, timeoutMs, 204));
  }

  Json.Obj postForObject(String node, String path, Map<String, Object> body, long timeoutMs)
      throws NodeException {
    try (Exchange response = sendJson(node, path, body, timeoutMs, 200)) {
      if (Json.parse(new String(response.readAllBytes(), UTF_8)) instanceof Json.Obj object) {
        return object;
      }
      throw new NodeException(node + ": " + NodeException.NOT_A_NODE);
    } catch (Json.SyntaxException e) {
      throw new NodeException(node + ": " + NodeException.NOT_A_NODE);
    } catch (IOException e) {
      throw NodeException.ofFailure(node, e);
    }
  }

  private Exchange sendJson(
      String node, String path, Map<String, Object> body, long timeoutMs, int success)
      throws NodeException {
    HttpRequest.Builder request =
        newRequest(node, path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(Json.from(body).toString()));
    Exchange.Limits limits = new Exchange.Limits(timeoutMs, clock.nowMs() + timeoutMs);
    return send(node, request, limits, Set.of(success));
  }

  /** Tries each node once, with a fresh report, and returns the report that was accepted. */
  Optional<Map<String, Object>> postToAny(String path, Supplier<Map<String, Object>> reports) {
    for (String node : startingAt(reportNode.orElseGet(this::current))) {
      Map<String, Object> report = reports.get();
      try {
        post(node, path, report, REPORT_TIMEOUT_MS);
        reportNode = Optional.of(node);
        return Optional.of(report);
      } catch (NodeException e) {
        // The caller repeats the report if no node accepts it, and the watcher logs outages.
      }
    }
    return Optional.empty();
  }

  private HttpRequest.Builder newRequest(String node, String path) throws NodeException {
    return HttpRequest.newBuilder(URI.create(node + path))
        .header("X-Api-Key", credentials.current().text())
        .header("User-Agent", USER_AGENT);
  }

  private Exchange send(
      String node, HttpRequest.Builder request, Exchange.Limits limits, Set<Integer> successes)
      throws NodeException {
    if (Thread.currentThread().isInterrupted()) {
      throw new NodeException(node + ": interrupted.");
    }
    Exchange response;
    try {
      response = transport.send(node, request, limits);
    } catch (IOException e) {
      throw NodeException.ofFailure(node, e);
    }
    // A proxy's sign-in page may have the status 200, but no route of the API returns HTML.
    boolean isWebPage =
        response.status() == 200
            && response.header("Content-Type").orElse("").startsWith("text/html");
    if (isWebPage || !successes.contains(response.status())) {
      try (response) {
        throw NodeException.ofResponse(node, response);
      }
    }
    return response;
  }

  /** Reads a response to its end, so that its connection can be reused. */
  private static void discard(String node, Exchange response) throws NodeException {
    try (response) {
      response.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw NodeException.ofFailure(node, e);
    }
  }

  private static String query(List<String> configKeys, ReadMode mode) {
    List<String> parameters = new ArrayList<>();
    if (mode == ReadMode.LOCAL) {
      parameters.add("consistency=local");
    }
    if (!configKeys.isEmpty()) {
      parameters.add("keys=" + String.join(",", configKeys));
    }
    return parameters.isEmpty() ? "" : "?" + String.join("&", parameters);
  }
}
