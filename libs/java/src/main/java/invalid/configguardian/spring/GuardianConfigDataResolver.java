package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import java.util.List;
import org.apache.commons.logging.Log;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.Profiles;
import org.springframework.boot.logging.DeferredLogFactory;

/**
 * Resolves {@code spring.config.import=guardian:}. Like Spring Cloud Config's client, it loads the
 * profile {@code default} first, and then the application's profiles.
 */
final class GuardianConfigDataResolver
    implements ConfigDataLocationResolver<GuardianConfigDataResource> {
  private static final String PREFIX = "guardian:";

  private final Log log;
  private ConnectionSettings settings;
  private Connection connection;

  GuardianConfigDataResolver(DeferredLogFactory logs) {
    log = logs.getLog(Guardian.class);
  }

  @Override
  public boolean isResolvable(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return location.hasPrefix(PREFIX);
  }

  @Override
  public List<GuardianConfigDataResource> resolve(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    if (connection != null) {
      return List.of();
    }
    // Spring Cloud's refresh loads all imports again, and keeps the sources that it does not get.
    // The existing ones are current, so they need no second client.
    if (Callers.isSpringCloudRefresh()) {
      return List.of(new GuardianConfigDataResource(List.of(), List.of()));
    }
    settings = new ConnectionSettings(context.getBinder());
    String urls = location.getNonPrefixedValue(PREFIX);
    connection = new Connection(settings.connect(urls, location.isOptional(), log));
    List<String> requested = settings.profiles().orElse(ConfigSelection.DEFAULT_PROFILES);
    // Spring Cloud Config's client takes the whole list for one name when it ranks the sources.
    return resourcesFor(requested, List.of(String.join(",", requested)));
  }

  @Override
  public List<GuardianConfigDataResource> resolveProfileSpecific(
      ConfigDataLocationResolverContext context, ConfigDataLocation location, Profiles profiles) {
    if (connection == null || settings.profiles().isPresent() || profiles.getAccepted().isEmpty()) {
      return List.of();
    }
    return resourcesFor(profiles.getAccepted(), profiles.getAccepted());
  }

  private List<GuardianConfigDataResource> resourcesFor(
      List<String> requested, List<String> active) {
    try {
      ConfigSelection selection = new ConfigSelection(settings.names(), connection.values());
      List<GuardianPropertySource> sources = connection.addSources(selection.sourcesFor(requested));
      return List.of(new GuardianConfigDataResource(sources, active));
    } catch (RuntimeException failure) {
      connection.guardian().abort();
      throw failure;
    }
  }
}
