package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.logging.Log;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.StringUtils;

/** The {@code cg.*} properties. Spring's relaxed binding also finds them as {@code CG_*}. */
final class ConnectionSettings {
  private final Binder binder;
  private final String applicationName;
  private final List<String> names;
  private final Optional<List<String>> profiles;

  ConnectionSettings(Binder binder) {
    this.binder = binder;
    applicationName = binder.bind("spring.application.name", String.class).orElse(null);
    names = list("cg.config-names").or(() -> list("spring.application.name")).orElse(List.of());
    profiles = list("cg.config-profiles");
  }

  /** The names of the application's configs, besides {@code application}. */
  List<String> names() {
    return names;
  }

  /** The profiles to load instead of the application's. */
  Optional<List<String>> profiles() {
    return profiles;
  }

  Guardian connect(String urls, boolean isOptional, Log log) {
    return Guardian.connect(
        options -> {
          options.variables(this::variable).optional(isOptional).logger(new CommonsLogger(log));
          if (StringUtils.hasText(urls)) {
            options.urls(StringUtils.tokenizeToStringArray(urls, ","));
          }
          binder.bind("cg.cache-file", String.class).map(Path::of).ifBound(options::cacheFile);
          binder.bind("cg.wait", Duration.class).ifBound(options::waitFor);
          binder.bind("cg.rollouts", Boolean.class).ifBound(options::rollouts);
        });
  }

  private String variable(String name) {
    if (!name.startsWith("CG_")) {
      return System.getenv(name);
    }
    String property = "cg." + name.substring(3).toLowerCase(Locale.ROOT).replace('_', '-');
    String fallback = name.equals("CG_APP") ? applicationName : null;
    return binder.bind(property, String.class).orElse(fallback);
  }

  private Optional<List<String>> list(String property) {
    List<String> items = binder.bind(property, Bindable.listOf(String.class)).orElse(List.of());
    return items.isEmpty() ? Optional.empty() : Optional.of(items);
  }
}
