package invalid.configguardian.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.util.PropertyPlaceholderHelper;
import org.springframework.util.StringUtils;

/**
 * Selects the configs that a node would return for {@code /spring/NAMES/PROFILES}. It includes the
 * missing ones, because they may be created later. The keys follow Spring's file names:
 *
 * <ul>
 *   <li>A <em>base key</em> is {@code application} or one of the names, such as {@code orders}.
 *   <li>A <em>file</em> is a base key, or a base key with a profile, such as {@code orders-eu}.
 *   <li>A <em>document</em> is the part of a file that applies only to one profile, such as {@code
 *       orders.on.eu}.
 * </ul>
 */
final class ConfigSelection {
  static final String EXPAND_DEFAULT_PROFILE = "config-guardian.expand-default-profile";
  static final List<String> DEFAULT_PROFILES = List.of("default");

  private static final int MAX_PROFILES = 32;
  private static final PropertyPlaceholderHelper PLACEHOLDERS =
      new PropertyPlaceholderHelper("${", "}", ":", '\\', true);

  /** The condition is the value of {@code spring.config.activate.on-profile}, or null. */
  record Source(String key, String condition) {}

  private final List<String> baseKeys = new ArrayList<>(List.of("application"));

  /** The properties of the configs without a profile, with the highest precedence first. */
  private final List<Map<String, Object>> baseProperties;

  ConfigSelection(List<String> names, PropertyValues values) {
    // Spring Cloud Config writes a slash in a name as "(_)". A config key writes it as "__".
    names.forEach(name -> baseKeys.add(name.replace("(_)", "/").replace("/", "__")));
    baseProperties = highestFirst(baseKeys).stream().map(values::propertiesOf).toList();
  }

  /** Returns the sources with the highest precedence first. */
  List<Source> sourcesFor(List<String> requestedProfiles) {
    Set<String> profiles = expand(requestedProfiles);
    List<String> files = new ArrayList<>(baseKeys);
    for (String profile : profiles) {
      baseKeys.forEach(key -> files.add(key + "-" + profile));
    }
    List<String> keys = new ArrayList<>();
    Map<String, String> conditions = new HashMap<>();
    for (String file : files) {
      keys.add(file);
      for (String profile : profiles) {
        String document = file + ".on." + profile;
        keys.add(document);
        // Spring Boot loads "default" before it knows its profiles, and keeps every source that
        // states no condition.
        if (requestedProfiles.equals(DEFAULT_PROFILES)) {
          conditions.put(document, profile.equals("default") ? profile : "default," + profile);
        }
      }
    }
    return highestFirst(keys).stream().map(key -> new Source(key, conditions.get(key))).toList();
  }

  /** Takes keys in rising precedence. A repeated key keeps its lowest position. */
  private static List<String> highestFirst(List<String> keys) {
    List<String> distinct = new ArrayList<>(new LinkedHashSet<>(keys));
    Collections.reverse(distinct);
    return distinct;
  }

  /** Included profiles follow the requested ones, and the members of a group follow the group. */
  private Set<String> expand(List<String> requested) {
    if (requested.getFirst().equals("default") && "false".equals(valueOf(EXPAND_DEFAULT_PROFILE))) {
      return new LinkedHashSet<>(requested);
    }
    Set<String> active = new LinkedHashSet<>();
    requested.forEach(profile -> activate(profile, active));
    listsOf("spring.profiles.include")
        .flatMap(List::stream)
        .forEach(profile -> activate(profile, active));
    return active;
  }

  private void activate(String profile, Set<String> active) {
    if (!active.add(profile)) {
      return;
    }
    if (active.size() > MAX_PROFILES) {
      throw new IllegalStateException(
          "More than " + MAX_PROFILES + " profiles are active. Use fewer profiles or groups.");
    }
    listsOf("spring.profiles.group." + profile)
        .findFirst()
        .ifPresent(members -> members.forEach(member -> activate(member, active)));
  }

  /**
   * Returns the items of a list property, once for each base config that sets it. A config may
   * write the list as comma-separated text, or as {@code name[0]}, {@code name[1]} and so on.
   */
  private Stream<List<String>> listsOf(String name) {
    return baseProperties.stream()
        .map(properties -> itemsOf(name, properties))
        .filter(items -> !items.isEmpty())
        .map(items -> PLACEHOLDERS.replacePlaceholders(String.join(",", items), this::valueOf))
        .map(text -> List.of(StringUtils.tokenizeToStringArray(text, ",")));
  }

  private static List<String> itemsOf(String name, Map<String, Object> properties) {
    List<String> items = new ArrayList<>();
    if (properties.containsKey(name)) {
      items.add(properties.get(name).toString());
    }
    for (int index = 0; properties.containsKey(name + "[" + index + "]"); index++) {
      items.add(properties.get(name + "[" + index + "]").toString());
    }
    return items;
  }

  private String valueOf(String name) {
    return baseProperties.stream()
        .map(properties -> properties.get(name))
        .filter(Objects::nonNull)
        .findFirst()
        .map(Object::toString)
        .orElse(null);
  }
}
