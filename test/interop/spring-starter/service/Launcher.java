package interop;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs many Spring applications in one JVM. A request's path is the command, and its lines are the arguments. */
public class Launcher {
  /** A bean that shows the values that an application uses. */
  public interface State {
    void addTo(Map<String, Object> values);
  }

  private static final Map<String, ConfigurableApplicationContext> contexts = new ConcurrentHashMap<>();

  public static void main(String[] args) throws Exception {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])), 0);
    server.createContext("/", exchange -> {
      var arguments = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).split("\n");
      var status = 200;
      String body;
      try {
        body = run(exchange.getRequestURI().getPath(), arguments);
      } catch (Exception | LinkageError error) {
        status = 500;
        body = error.toString();
      }
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
      exchange.close();
    });
    server.start();
    System.out.println("Started Launcher");
  }

  private static String run(String command, String[] arguments) throws Exception {
    switch (command) {
      case "/start":
        var id = UUID.randomUUID().toString();
        var source = Class.forName("interop." + arguments[0]);
        contexts.put(id, SpringApplication.run(source, Arrays.copyOfRange(arguments, 1, arguments.length)));
        return id;
      case "/state":
        var values = new TreeMap<String, Object>();
        contexts.get(arguments[0]).getBeansOfType(State.class).values().forEach(state -> state.addTo(values));
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
      case "/close":
        contexts.remove(arguments[0]).close();
        return "";
      case "/threads":
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).collect(Collectors.joining("\n"));
      default:
        throw new IllegalArgumentException("Unknown command " + command);
    }
  }
}
