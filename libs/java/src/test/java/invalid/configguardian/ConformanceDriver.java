package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.GuardianException.Code;
import invalid.configguardian.internal.Json;
import invalid.configguardian.testing.RecordingLogger;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/** Translates the commands of the conformance suite, whose README describes the protocol. */
final class ConformanceDriver {
  private static final Set<Code> PROTOCOL_CODES =
      Set.of(Code.INVALID_OPTION, Code.NO_VALUES, Code.NO_CONFIG, Code.UNAVAILABLE);

  private final ManualClock clock = new ManualClock();
  private final PrintStream output =
      new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
  private volatile Guardian client;
  private RecordingLogger logger = new RecordingLogger();
  private List<Map<String, String>> calls = List.of();
  private final Map<String, Live<String>> bindings = new HashMap<>();

  public static void main(String[] arguments) throws IOException {
    ConformanceDriver driver = new ConformanceDriver();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      driver.handle(Json.parse(line));
    }
  }

  private void handle(Json command) {
    switch (command.get("command").asString()) {
      case "connect" -> {
        client = null;
        logger = new RecordingLogger();
        calls = new CopyOnWriteArrayList<>();
        bindings.clear();
        inBackground(
            command, () -> client = Guardian.connect(options -> configure(options, command)));
      }
      case "close" ->
          inBackground(command, () -> Optional.ofNullable(client).ifPresent(Guardian::close));
      default -> respond(command, () -> execute(command));
    }
  }

  private void inBackground(Json command, Runnable action) {
    Thread thread = new Thread(() -> respond(command, Executors.callable(action)));
    thread.setDaemon(true);
    thread.start();
  }

  private void respond(Json command, Callable<Object> action) {
    Map<String, Object> response = new HashMap<>(Map.of("id", command.get("id")));
    try {
      response.put("result", action.call());
    } catch (Exception e) {
      response.put("error", errorCodeOf(e));
      response.put("message", e.toString());
    }
    output.println(Json.from(response));
  }

  private static String errorCodeOf(Exception failure) {
    if (failure instanceof GuardianException known && PROTOCOL_CODES.contains(known.code())) {
      return known.code().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
    return "failed";
  }

  private void configure(Options options, Json command) {
    options.clock = clock;
    options.logger(logger);
    // A JVM cannot change its environment. ProcessTest shows that the SDK reads the real one.
    Json variables = command.get("env");
    options.variables(name -> variables.get(name).isNull() ? null : variables.get(name).asString());
    fieldsOf(command.get("options")).forEach((name, value) -> setOption(options, name, value));
  }

  private static void setOption(Options options, String name, Json value) {
    switch (name) {
      case "urls" -> options.urls(value.asStrings().toArray(String[]::new));
      case "keys" -> options.keys(value.asStrings().toArray(String[]::new));
      case "app" -> options.app(value.asString());
      case "instance" -> options.instance(value.asString());
      case "group" -> options.group(value.asString());
      case "apiKey" -> options.apiKey(value.asString());
      case "cacheFile" -> options.cacheFile(Path.of(value.asString()));
      case "fallback" -> options.fallbackFile(Path.of(value.asString()));
      case "overrides" -> options.overridesFile(Path.of(value.asString()));
      case "defaults" ->
          fieldsOf(value).forEach((key, json) -> options.defaultValue(key, json.toString()));
      case "waitMs" -> options.waitFor(Duration.ofMillis(value.asLong()));
      case "rollouts" -> options.rollouts(value.isTrue());
      case "proxy" -> options.proxy(URI.create(value.asString()));
      default -> throw new IllegalArgumentException("Unknown option " + name);
    }
  }

  private static Map<String, Json> fieldsOf(Json object) {
    return ((Json.Obj) object).fields();
  }

  private Object execute(Json command) {
    String name = command.get("command").asString();
    return switch (name) {
      case "get" -> client.text(command.get("key").asString());
      case "bound" -> bindOnce(command).get();
      case "flag" -> isEnabled(command.get("key").asString(), command.get("user"));
      case "status" -> describe(client.status());
      case "calls" -> calls;
      case "warnings" -> logger.messages();
      default -> {
        perform(name, command);
        yield null;
      }
    };
  }

  private boolean isEnabled(String path, Json user) {
    return client.isEnabled(path, user.isNull() ? null : user.asString());
  }

  private void perform(String name, Json command) {
    switch (name) {
      case "advance" -> clock.advance(command.get("ms").asLong());
      case "bind" -> bindOnce(command);
      case "listen" -> bindOnce(command).onChange(recordCalls(command, client, calls));
      case "record" -> {
        for (long i = 0; i < command.get("count").asLong(); i++) {
          client.record(command.get("name").asString(), command.get("ok").isTrue());
        }
      }
      default -> throw new IllegalArgumentException("Unknown command " + name);
    }
  }

  private Live<String> bindOnce(Json command) {
    return bindings.computeIfAbsent(
        command.get("key").asString(), key -> client.bind(key, ConformanceDriver::parse));
  }

  private static String parse(String json) {
    if (json.equals("\"invalid\"")) {
      throw new IllegalArgumentException("The value is not allowed.");
    }
    return json;
  }

  private static Live.Listener<String> recordCalls(
      Json command, Guardian client, List<Map<String, String>> calls) {
    return (before, after) -> {
      Map<String, String> call =
          new HashMap<>(
              Map.of("key", command.get("key").asString(), "before", before, "after", after));
      if (!command.get("alsoRead").isNull()) {
        call.put("alsoRead", client.text(command.get("alsoRead").asString()));
      }
      calls.add(call);
      if (after.equals("\"harmful\"")) {
        throw new IllegalStateException("The listener cannot apply the value.");
      }
    };
  }

  private static Map<String, Object> describe(Status status) {
    Map<String, Object> fields = new HashMap<>();
    fields.put("source", status.source().name().toLowerCase(Locale.ROOT));
    fields.put("index", status.index());
    fields.put("ageMs", status.age().map(Duration::toMillis).orElse(null));
    fields.put("unavailable", status.unavailable());
    return fields;
  }
}
