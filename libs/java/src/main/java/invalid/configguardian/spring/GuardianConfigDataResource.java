package invalid.configguardian.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataResource;

/** The property sources that one step of Spring Boot's loading adds. */
final class GuardianConfigDataResource extends ConfigDataResource {
  private final List<GuardianPropertySource> sources;
  private final List<String> profiles;

  /**
   * Takes the sources with the highest precedence first, and the profiles that are known to be
   * active.
   */
  GuardianConfigDataResource(List<GuardianPropertySource> sources, List<String> profiles) {
    this.sources = sources;
    this.profiles = profiles;
  }

  /** The options are those of Spring Cloud Config's client, so that local files rank the same. */
  ConfigData toConfigData() {
    List<GuardianPropertySource> lowestFirst = new ArrayList<>(sources);
    Collections.reverse(lowestFirst);
    ConfigData.Options common = ConfigData.Options.of(ConfigData.Option.IGNORE_IMPORTS);
    ConfigData.Options profileSpecific =
        common.with(ConfigData.Option.PROFILE_SPECIFIC).with(ConfigData.Option.IGNORE_PROFILES);
    return new ConfigData(
        lowestFirst, source -> isProfileSpecific(source.getName()) ? profileSpecific : common);
  }

  private boolean isProfileSpecific(String sourceName) {
    return profiles.stream()
        .filter(profile -> !profile.equals("default"))
        .anyMatch(profile -> sourceName.matches(".*-" + Pattern.quote(profile) + "\\b.*"));
  }

  @Override
  public String toString() {
    return "Config Guardian";
  }
}
