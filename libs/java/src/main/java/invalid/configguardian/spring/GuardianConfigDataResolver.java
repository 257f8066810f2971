package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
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
  /** Spring Boot splits {@code guardian:A,B} at the comma, and could not load B as a file. */
  private static final Pattern BARE_URL = Pattern.compile("https?://[^/]+");

  private final Log log;
  private boolean isDeferred;
  private ConnectionSettings settings;
  private ImportedConfigs configs;

  GuardianConfigDataResolver(DeferredLogFactory logs) {
    log = logs.getLog(Guardian.class);
  }

  @Override
  public boolean isResolvable(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    return location.hasPrefix(ConnectionSettings.PREFIX)
        || BARE_URL.matcher(location.toString()).matches();
  }

  /** The first import connects. {@link ImportCheck} verifies that no later one outranks it. */
  @Override
  public List<GuardianConfigDataResource> resolve(
      ConfigDataLocationResolverContext context, ConfigDataLocation location) {
    if (!location.hasPrefix(ConnectionSettings.PREFIX)) {
      if (configs != null) {
        configs.guardian().abort();
      }
      throw new IllegalStateException(
          "spring.config.import has a URL without a prefix. " + ImportCheck.HOW_TO_LIST_NODES);
    }
    boolean awaitsDeferredImport =
        isDeferred && !(context.getParent() instanceof GuardianConfigDataResource);
    // Spring Cloud's refresh loads all imports again, and keeps the sources that it does not get.
    // The existing ones are current, so they need no second client.
    if (configs != null || awaitsDeferredImport || Callers.isSpringCloudRefresh()) {
      return List.of(GuardianConfigDataResource.empty());
    }
    // An import in a variable or an argument is resolved before application.properties is loaded.
    if (context.getParent() == null) {
      isDeferred = true;
      return List.of(GuardianConfigDataResource.deferring(location));
    }
    settings = new ConnectionSettings(context.getBinder(), location);
    configs = new ImportedConfigs(settings.connect(log), Optional.of(settings));
    List<String> requested = settings.profiles().orElse(ConfigSelection.DEFAULT_PROFILES);
    // Spring Cloud Config's client takes the whole list for one name when it ranks the sources.
    return resourcesFor(requested, List.of(String.join(",", requested)));
  }

  @Override
  public List<GuardianConfigDataResource> resolveProfileSpecific(
      ConfigDataLocationResolverContext context, ConfigDataLocation location, Profiles profiles) {
    if (configs == null || settings.profiles().isPresent() || profiles.getAccepted().isEmpty()) {
      return List.of();
    }
    return resourcesFor(profiles.getAccepted(), profiles.getAccepted());
  }

  private List<GuardianConfigDataResource> resourcesFor(
      List<String> requested, List<String> active) {
    try {
      ConfigSelection selection = new ConfigSelection(settings.names(), configs.values());
      List<GuardianPropertySource> sources = configs.addSources(selection.sourcesFor(requested));
      return List.of(GuardianConfigDataResource.of(sources, active));
    } catch (RuntimeException failure) {
      configs.guardian().abort();
      throw failure;
    }
  }
}
