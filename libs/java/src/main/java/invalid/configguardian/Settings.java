package invalid.configguardian;

import static invalid.configguardian.GuardianException.invalidOption;

import invalid.configguardian.internal.Json;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;

/** The validated options, completed from the environment variables. */
final class Settings {
  static final int MAX_KEYS = 200;
  static final Pattern KEY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,254}");

  /** This is empty only for an optional client without a node. */
  final List<String> urls;

  /** This is empty for the whole project. */
  final List<String> keys;

  final Map<String, String> defaults;
  final Overrides overrides;
  final Optional<Path> cacheFile;
  final Optional<Path> fallbackFile;
  final long waitMs;
  final boolean takesRollouts;
  final boolean isOptional;
  final Optional<TurnSettings> turns;

  private final Options options;
  private final Log log;

  Settings(Options options, Log log) {
    this.options = options;
    this.log = log;
    isOptional = options.isOptional;
    urls = readUrls();
    keys = List.copyOf(new TreeSet<>(options.keys));
    defaults = Map.copyOf(options.defaults);
    Optional<Path> overridesFile = path(options.overridesFile, "CG_OVERRIDES");
    overrides = overridesFile.map(Overrides::read).orElse(Overrides.NONE);
    cacheFile = Optional.ofNullable(options.cacheFile);
    fallbackFile = path(options.fallbackFile, "CG_FALLBACK");
    waitMs = options.waitFor.toMillis();
    takesRollouts = options.rollouts && overridesFile.isEmpty();
    turns = Optional.ofNullable(takesRollouts ? options.turns : null);
    if (options.turns != null && !takesRollouts) {
      log.warn(
          "This process will not restart itself, because it has overrides or takes no part in"
              + " rollouts.");
    }

    if (keys.size() > MAX_KEYS) {
      throw invalidOption(
          "The option keys has over 200 entries. Omit it to load the whole project.");
    }
    if (waitMs < 1) {
      throw invalidOption("The option waitFor must be at least a millisecond.");
    }
    keys.forEach(Settings::validateKey);
    defaults.forEach(Settings::validateDefault);
  }

  boolean includes(String key) {
    return keys.isEmpty() || keys.contains(key);
  }

  List<String> keysWithoutDefault() {
    return keys.stream().filter(key -> !defaults.containsKey(key)).toList();
  }

  Identity newIdentity() {
    String app =
        text(options.app, "CG_APP")
            .orElseThrow(
                () -> invalidOption("Set the option app or CG_APP to the service's name."));
    String instance = text(options.instance, "CG_INSTANCE").orElseGet(Identity::defaultInstance);
    String group = text(options.group, "CG_GROUP").orElse("");
    return new Identity(app, instance, group, UUID.randomUUID().toString());
  }

  Credentials newCredentials() {
    Optional<String> key =
        options.apiKeyFile == null ? text(options.apiKey, "CG_API_KEY") : nonEmpty(options.apiKey);
    if (key.isPresent()) {
      return Credentials.ofKey(key.get(), log);
    }
    return path(options.apiKeyFile, "CG_API_KEY_FILE")
        .map(file -> Credentials.ofFile(file, log))
        .orElseThrow(() ->
            invalidOption("Set CG_API_KEY, CG_API_KEY_FILE, or the option apiKey or apiKeyFile."));
  }

  Transport newTransport(Clock clock) {
    Optional<Path> certFile = path(options.certFile, "CG_CERT");
    Optional<Path> keyFile = path(options.certKeyFile, "CG_CERT_KEY").or(() -> certFile);
    if (certFile.isEmpty() && keyFile.isPresent()) {
      throw invalidOption("A client key needs its certificate. Set CG_CERT too.");
    }
    Tls.PemFiles files = new Tls.PemFiles(path(options.caFile, "CG_CA"), certFile, keyFile);
    Proxies proxies = new Proxies(Optional.ofNullable(options.proxy), this::variable, log);
    return new Transport(urls, files, proxies, clock);
  }

  private List<String> readUrls() {
    String joined = text(String.join(",", options.urls), "CG_URL").orElse("");
    List<String> listed =
        Pattern.compile("[,\\s]+").splitAsStream(joined).filter(url -> !url.isEmpty()).toList();
    if (listed.isEmpty() && !isOptional) {
      throw invalidOption(
          "Set CG_URL or the option urls to a node, such as http://127.0.0.1:8080.");
    }
    for (int i = 0; i < listed.size(); i++) {
      // The message does not quote the URL, which may contain a password.
      if (!isNodeUrl(listed.get(i))) {
        throw invalidOption(
            "URL number %d must look like https://cg.example.com:8080, without credentials, a query, or an underscore in its host."
                .formatted(i + 1));
      }
    }
    return listed.stream().map(url -> url.replaceAll("/+$", "")).distinct().toList();
  }

  private static boolean isNodeUrl(String text) {
    try {
      URI url = new URI(text);
      return ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
          && url.getHost() != null
          && url.getPort() <= 65_535
          && url.getUserInfo() == null
          && url.getQuery() == null
          && url.getFragment() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private static void validateKey(String key) {
    if (!KEY.matcher(key).matches()) {
      throw invalidOption(
          Json.from(key)
              + " is not a config key. Use ASCII letters, digits, dots, hyphens and underscores.");
    }
  }

  private static void validateDefault(String key, String json) {
    validateKey(key);
    try {
      Json.parse(json);
    } catch (Json.SyntaxException e) {
      throw invalidOption("The default of " + key + " has " + e.getMessage() + ". Pass JSON text.");
    }
  }

  private Optional<Path> path(Path option, String variableName) {
    return Optional.ofNullable(option).or(() -> variable(variableName).map(Path::of));
  }

  private Optional<String> text(String option, String variableName) {
    return nonEmpty(option).or(() -> variable(variableName));
  }

  private Optional<String> variable(String name) {
    return nonEmpty(options.variables.apply(name));
  }

  private static Optional<String> nonEmpty(String text) {
    return Optional.ofNullable(text).filter(value -> !value.isEmpty());
  }
}
