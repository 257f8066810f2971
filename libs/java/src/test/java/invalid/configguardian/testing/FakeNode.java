package invalid.configguardian.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.internal.Json;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node on loopback that a test controls. It sends a heartbeat only after each event. */
public final class FakeNode implements AutoCloseable {
  /** An API key that clients accept. The node does not check it. */
  public static final String API_KEY = "cfg_0123456789ab_fake";

  private record Report(String route, Json body) {}

  private final ServerSocket server;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final Set<Socket> streams = new HashSet<>();
  private final List<Report> reports = new CopyOnWriteArrayList<>();
  private final Map<String, String> configs = new TreeMap<>();
  private long index = 1;
  private long attempt;
  private long streamCount;
  private String rollouts = "[]";
  private String window = "null";
  private String turnResponse = "{\"status\":\"waiting\"}";
  private final Set<String> heldRoutes = ConcurrentHashMap.newKeySet();
  private volatile boolean isSilent;

  /** Starts a node with the JSON text of each config. */
  public FakeNode(Map<String, String> jsonByKey) {
    configs.putAll(jsonByKey);
    try {
      server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    startThread(this::acceptConnections);
  }

  public String url() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  /** Changes configs atomically, and returns the index. A null text deletes its config. */
  public synchronized long publish(Map<String, String> jsonByKey) {
    jsonByKey.forEach((key, json) -> configs.compute(key, (_, previous) -> json));
    index++;
    broadcast("id: " + index + "\nevent: changes\ndata: " + items(jsonByKey) + "\n\n");
    return index;
  }

  /** Changes what reads return, as if the change were still on its way to the streams. */
  public synchronized void changeWithoutEvent(String key, String json) {
    configs.put(key, json);
  }

  /** Offers candidates to all instances, as a new attempt. */
  public synchronized void offer(Map<String, String> jsonByKey) {
    rollouts =
        """
        [{"id":"r","attempt":%d,"everyone":true,"cuts":[],"reportMs":200,\
        "counters":{"warmUpMs":0,"beforeMs":10000},"candidates":%s}]\
        """
            .formatted(++attempt, items(jsonByKey));
    broadcast(candidatesEvent());
  }

  /** Ends the rollout. To finish it instead of halting it, publish its candidates first. */
  public synchronized void withdraw() {
    rollouts = "[]";
    broadcast(candidatesEvent());
  }

  /** Opens a window for these configs, in which clients report to the route {@code counters}. */
  public synchronized void openWindow(String... keys) {
    window =
        """
        {"id":%d,"ageMs":0,"change":{"index":%d,"ageMs":0},"keys":%s,"reportMs":200,\
        "counters":{"warmUpMs":0,"beforeMs":10000,"recentMs":2000}}\
        """
            .formatted(++attempt, index, Json.from(List.of(keys)));
    broadcast(healthEvent());
  }

  /** Sets the body of the responses to requests for a turn. Null makes them fail. */
  public synchronized void respondToTurns(String json) {
    turnResponse = json;
  }

  /** Records the requests to {@code /v1/watch/ROUTE} from now on, but does not respond to them. */
  public void hold(String route) {
    heldRoutes.add(route);
  }

  /** Returns the bodies that were posted to {@code /v1/watch/ROUTE}, such as applied or turns. */
  public List<Json> reports(String route) {
    return reports.stream()
        .filter(report -> report.route().equals(route))
        .map(Report::body)
        .toList();
  }

  /** Returns the last report to a route, or an empty object. */
  public Json lastReport(String route) {
    return reports(route).stream().reduce(Json.parse("{}"), (earlier, later) -> later);
  }

  /** Returns how many streams were ever opened. */
  public synchronized long streamCount() {
    return streamCount;
  }

  public int openConnectionCount() {
    return connections.size();
  }

  /** While it is silent, the node accepts requests, but never responds. */
  public void setSilent(boolean isSilent) {
    this.isSilent = isSilent;
  }

  public synchronized void endStreams() {
    streams.forEach(FakeNode::closeSocket);
    streams.clear();
  }

  @Override
  public void close() {
    closeSocket(server);
    connections.forEach(FakeNode::closeSocket);
  }

  private void acceptConnections() {
    try {
      while (true) {
        Socket socket = server.accept();
        socket.setTcpNoDelay(true);
        connections.add(socket);
        startThread(() -> serve(socket));
      }
    } catch (IOException e) {
      // The node was closed.
    }
  }

  /** Only the client ends a connection, so one that it leaks stays open. */
  private void serve(Socket socket) {
    try (BufferedReader input =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1))) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String path = line.split("[ ?]", -1)[1];
        String body = readBody(input);
        if (!isSilent) {
          respond(socket, path, body);
        }
      }
    } catch (IOException e) {
      // The connection was closed.
    } finally {
      connections.remove(socket);
      synchronized (this) {
        streams.remove(socket);
      }
    }
  }

  private static String readBody(BufferedReader input) throws IOException {
    int length = 0;
    for (String header = input.readLine();
        header != null && !header.isEmpty();
        header = input.readLine()) {
      if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
        length = Integer.parseInt(header.substring(header.indexOf(':') + 1).strip());
      }
    }
    byte[] body = new byte[length];
    for (int i = 0; i < length; i++) {
      int next = input.read();
      if (next < 0) {
        throw new IOException("The request is incomplete.");
      }
      body[i] = (byte) next;
    }
    return new String(body, UTF_8);
  }

  private synchronized void respond(Socket socket, String path, String body) {
    String route = path.replace("/v1/watch/", "");
    if (heldRoutes.contains(route)) {
      reports.add(new Report(route, Json.parse(body)));
      return;
    }
    String listing = "{\"index\":" + index + ",\"items\":" + items(configs) + "}";
    switch (path) {
      case "/v1/read" ->
          write(
              socket,
              "HTTP/1.1 200 OK\r\nX-Config-Index: %d\r\nContent-Length: %d\r\n\r\n%s"
                  .formatted(index, listing.getBytes(UTF_8).length, listing));
      case "/v1/watch" -> {
        streams.add(socket);
        streamCount++;
        write(
            socket,
            "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n");
        String resync = "id: " + index + "\nevent: resync\ndata: " + listing + "\n\n";
        writeEvents(socket, resync + healthEvent() + candidatesEvent());
      }
      case "/v1/watch/turns" -> {
        reports.add(new Report("turns", Json.parse(body)));
        write(
            socket,
            turnResponse == null
                ? "HTTP/1.1 503 Unavailable\r\nContent-Length: 0\r\n\r\n"
                : "HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s"
                    .formatted(turnResponse.length(), turnResponse));
      }
      default -> {
        reports.add(new Report(route, Json.parse(body)));
        write(socket, "HTTP/1.1 204 No Content\r\n\r\n");
      }
    }
  }

  private String candidatesEvent() {
    return "event: candidates\ndata: {\"index\":" + index + ",\"rollouts\":" + rollouts + "}\n\n";
  }

  private String healthEvent() {
    return "event: health\ndata: {\"window\":%s}\n\n".formatted(window);
  }

  private static String items(Map<String, String> jsonByKey) {
    List<Map<String, Object>> items = new ArrayList<>();
    jsonByKey.forEach((key, json) ->
        items.add(
            json == null
                ? Map.of("key", key, "deleted", true)
                : Map.of("key", key, "version", 1, "content", Json.parse(json))));
    return Json.from(items).toString();
  }

  private void broadcast(String events) {
    if (!isSilent) {
      streams.forEach(stream -> writeEvents(stream, events));
    }
  }

  private void writeEvents(Socket stream, String events) {
    String chunk = events + "age: 0\nid: " + index + "\n\n";
    write(stream, Integer.toHexString(chunk.getBytes(UTF_8).length) + "\r\n" + chunk + "\r\n");
  }

  private static void write(Socket socket, String text) {
    try {
      socket.getOutputStream().write(text.getBytes(UTF_8));
    } catch (IOException e) {
      closeSocket(socket);
    }
  }

  private static void closeSocket(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void startThread(Runnable task) {
    Thread thread = new Thread(task, "fake-node");
    thread.setDaemon(true);
    thread.start();
  }
}
