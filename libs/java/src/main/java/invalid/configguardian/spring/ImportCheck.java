package invalid.configguardian.spring;

import invalid.configguardian.Status;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;

/**
 * Spring Boot resolves an import before it loads the profiles' files, so the client may have
 * connected with settings that a profile replaces. This check then fails the start, because the
 * application would run with the values of another node or project, or with none.
 */
final class ImportCheck {
  static final String HOW_TO_LIST_NODES =
      "To use several nodes, import guardian: without a URL, and list the nodes in cg.url or"
          + " CG_URL, separated by commas.";

  private final Iterable<ConfigurationPropertySource> localSources;
  private final PlaceholdersResolver placeholders;

  ImportCheck(ConfigurableEnvironment environment) {
    MutablePropertySources sources = new MutablePropertySources();
    environment.getPropertySources().stream()
        .filter(
            source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
        .filter(source -> !GuardianPropertySource.isConfig(source))
        .forEach(sources::addLast);
    localSources = ConfigurationPropertySources.from(sources);
    placeholders = new PropertySourcesPlaceholdersResolver(sources);
  }

  void verify(ConnectionSettings used, Status status) {
    List<ConfigDataLocation> imports = importsWithHighestPrecedence();
    if (imports.isEmpty()) {
      return;
    }
    if (imports.stream().distinct().count() > 1) {
      throw new IllegalStateException(
          "spring.config.import lists guardian: more than once. " + HOW_TO_LIST_NODES);
    }
    Binder binder = new Binder(localSources, placeholders);
    ConnectionSettings effective = new ConnectionSettings(binder, imports.getFirst());
    List<String> ignored = new ArrayList<>(effective.differencesFrom(used));
    // A value with ${random.uuid} differs at every read.
    ignored.removeAll(
        effective.differencesFrom(new ConnectionSettings(binder, imports.getFirst())));
    if (!ignored.isEmpty() && (used.hasUrl() || effective.hasUrl())) {
      throw new IllegalStateException(describeIgnored(ignored));
    }
    if (!effective.isOptional() && status.source() == Status.Source.DEFAULTS) {
      throw new IllegalStateException(
          "The import guardian: is required, but neither a node nor a cache file has provided the"
              + " configs. Check cg.url and the API key.");
    }
  }

  private static String describeIgnored(List<String> properties) {
    return ("A profile or a later file changes %s, but guardian: was imported before that file was"
            + " loaded. Use environment variables such as CG_URL, or move the import to the"
            + " profiles, next to their settings. The URL of an import counts as cg.url, and"
            + " spring.application.name as cg.app and cg.config-names.")
        .formatted(String.join(", ", properties));
  }

  private List<ConfigDataLocation> importsWithHighestPrecedence() {
    for (ConfigurationPropertySource source : localSources) {
      List<ConfigDataLocation> imports =
          new Binder(List.of(source), placeholders)
                  .bind("spring.config.import", Bindable.listOf(String.class))
                  .orElse(List.of())
                  .stream()
                  .map(ConfigDataLocation::of)
                  .filter(
                      location -> location != null && location.hasPrefix(ConnectionSettings.PREFIX))
                  .toList();
      if (!imports.isEmpty()) {
        return imports;
      }
    }
    return List.of();
  }
}
