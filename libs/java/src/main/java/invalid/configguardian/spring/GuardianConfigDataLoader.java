package invalid.configguardian.spring;

import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;

/** Hands the resolved property sources to Spring Boot. */
final class GuardianConfigDataLoader implements ConfigDataLoader<GuardianConfigDataResource> {
  @Override
  public ConfigData load(ConfigDataLoaderContext context, GuardianConfigDataResource resource) {
    return resource.toConfigData();
  }
}
