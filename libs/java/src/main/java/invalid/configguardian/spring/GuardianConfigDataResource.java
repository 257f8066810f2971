package invalid.configguardian.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.core.env.MapPropertySource;

/** The property sources that one step of Spring Boot's loading adds. */
final class GuardianConfigDataResource extends ConfigDataResource {
  private final ConfigData data;

  private GuardianConfigDataResource(ConfigData data) {
    this.data = data;
  }

  static GuardianConfigDataResource empty() {
    return new GuardianConfigDataResource(ConfigData.EMPTY);
  }

  /**
   * Repeats the import in a document with an empty activation condition. Spring Boot activates such
   * a document after it has loaded the local files, and before it chooses the profiles.
   */
  static GuardianConfigDataResource deferring(ConfigDataLocation location) {
    Map<String, Object> document =
        Map.of(
            "spring.config.activate.on-profile", "", "spring.config.import", location.toString());
    return new GuardianConfigDataResource(
        new ConfigData(List.of(new MapPropertySource("configGuardianImport", document))));
  }

  /**
   * Takes the sources with the highest precedence first, and the profiles that are known to be
   * active. The options are those of Spring Cloud Config's client, so that local files rank the
   * same.
   */
  static GuardianConfigDataResource of(
      List<GuardianPropertySource> sources, List<String> profiles) {
    List<GuardianPropertySource> lowestFirst = new ArrayList<>(sources);
    Collections.reverse(lowestFirst);
    ConfigData.Options common = ConfigData.Options.of(ConfigData.Option.IGNORE_IMPORTS);
    ConfigData.Options profileSpecific =
        common.with(ConfigData.Option.PROFILE_SPECIFIC).with(ConfigData.Option.IGNORE_PROFILES);
    return new GuardianConfigDataResource(
        new ConfigData(
            lowestFirst,
            source -> isProfileSpecific(source.getName(), profiles) ? profileSpecific : common));
  }

  ConfigData toConfigData() {
    return data;
  }

  private static boolean isProfileSpecific(String sourceName, List<String> profiles) {
    return profiles.stream()
        .filter(profile -> !profile.equals("default"))
        .anyMatch(profile -> sourceName.matches(".*-" + Pattern.quote(profile) + "\\b.*"));
  }

  @Override
  public String toString() {
    return "Config Guardian";
  }
}
