package invalid.configguardian.spring;

import java.util.Map;
import java.util.stream.Stream;

/** Recognizes the values of configs. Secrets arrive resolved, so each value may be one. */
record ConfigValueMatcher(ImportedConfigs configs) {
  /** Shorter values occur in unrelated text by chance. */
  private static final int MIN_PART_LENGTH = 4;

  /** Whether a config sets the property, or an item of it. */
  boolean setsProperty(String name) {
    return properties().anyMatch(property -> PropertyNames.isAtOrBelow(property.getKey(), name));
  }

  /** Whether the text may have been built from a value, as by a placeholder. */
  boolean occursIn(String text) {
    return properties()
        .map(property -> property.getValue().toString())
        .anyMatch(
            value -> value.length() < MIN_PART_LENGTH ? text.equals(value) : text.contains(value));
  }

  /** Beans that need a restart still hold the initial values. */
  private Stream<Map.Entry<String, Object>> properties() {
    return Stream.of(configs.initialValues(), configs.values())
        .distinct()
        .flatMap(values -> configs.keys().stream().map(values::propertiesOf))
        .flatMap(properties -> properties.entrySet().stream());
  }
}
