package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringUtils;

/**
 * An import and its {@code cg.*} properties. Spring's relaxed binding also finds them as {@code
 * CG_*}.
 */
final class ConnectionSettings {
  static final String PREFIX = "guardian:";

  /** The properties that the client gets as variables, apart from its URL and its app. */
  private static final List<String> VARIABLES =
      List.of(
          "cg.api-key",
          "cg.api-key-file",
          "cg.instance",
          "cg.group",
          "cg.ca",
          "cg.cert",
          "cg.cert-key",
          "cg.fallback",
          "cg.overrides");

  private static final List<String> OPTIONS =
      List.of("cg.cache-file", "cg.wait", "cg.rollouts", "cg.max-unavailable", "cg.unready-for");

  private static final Duration DEFAULT_UNREADY_FOR = Duration.ofSeconds(10);

  private final Binder binder;
  private final boolean isOptional;
  private final List<String> names;
  private final Optional<List<String>> profiles;

  /** The value of each setting that has one, by the name of its property. */
  private final Map<String, String> values = new HashMap<>();

  ConnectionSettings(Binder binder, ConfigDataLocation location) {
    this.binder = binder;
    isOptional = location.isOptional();
    names = list("cg.config-names").or(() -> list("spring.application.name")).orElse(List.of());
    profiles = list("cg.config-profiles");

    Stream.concat(VARIABLES.stream(), OPTIONS.stream()).forEach(name -> put(name, text(name)));
    Optional<String> importedUrl =
        Optional.of(location.getNonPrefixedValue(PREFIX)).filter(StringUtils::hasText);
    put("cg.url", importedUrl.or(() -> text("cg.url")));
    put("cg.app", text("cg.app").or(() -> text("spring.application.name")));
    put("cg.config-names", Optional.of(String.join(",", names)));
    put("cg.config-profiles", profiles.map(list -> String.join(",", list)));
  }

  /** The names of the application's configs, besides {@code application}. */
  List<String> names() {
    return names;
  }

  /** The profiles to load instead of the application's. */
  Optional<List<String>> profiles() {
    return profiles;
  }

  boolean isOptional() {
    return isOptional;
  }

  boolean hasUrl() {
    return values.containsKey("cg.url");
  }

  /** Returns the properties that have another value in {@code other}. */
  List<String> differencesFrom(ConnectionSettings other) {
    return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
        .distinct()
        .filter(name -> !values.getOrDefault(name, "").equals(other.values.get(name)))
        .sorted()
        .toList();
  }

  Guardian connect(Log log) {
    if (!hasUrl() && !isOptional) {
      throw new IllegalStateException(
          "The import guardian: has no node. Set CG_URL, or set cg.url next to the import."
              + " A profile's properties are loaded too late for an import outside that profile.");
    }
    return Guardian.connect(options -> {
      options.variables(this::variable).optional(isOptional).logger(new CommonsLogger(log));
      options.cacheAfterAttach();
      binder.bind("cg.cache-file", String.class).map(Path::of).ifBound(options::cacheFile);
      binder.bind("cg.wait", Duration.class).ifBound(options::waitFor);
      binder.bind("cg.rollouts", Boolean.class).ifBound(options::rollouts);
      if (values.containsKey("cg.max-unavailable")) {
        options.restartInTurns(values.get("cg.max-unavailable"), unreadyFor());
      }
    });
  }

  /** Spring's default unit would turn a plain 10 into milliseconds, and so drain nothing. */
  private Duration unreadyFor() {
    String text = values.get("cg.unready-for");
    try {
      return text == null
          ? DEFAULT_UNREADY_FOR
          : DurationStyle.detectAndParse(text, ChronoUnit.SECONDS);
    } catch (IllegalArgumentException e) {
      throw new IllegalStateException("cg.unready-for must be a duration, such as 10s.", e);
    }
  }

  private String variable(String name) {
    if (!name.startsWith("CG_")) {
      return System.getenv(name);
    }
    return values.get("cg." + name.substring(3).toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private void put(String property, Optional<String> value) {
    value.filter(StringUtils::hasText).ifPresent(text -> values.put(property, text));
  }

  private Optional<String> text(String property) {
    return Optional.ofNullable(binder.bind(property, String.class).orElse(null));
  }

  private Optional<List<String>> list(String property) {
    List<String> items = binder.bind(property, Bindable.listOf(String.class)).orElse(List.of());
    return items.isEmpty() ? Optional.empty() : Optional.of(items);
  }
}
