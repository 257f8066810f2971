package invalid.configguardian.spring;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An immutable snapshot of the configs, as properties. */
final class PropertyValues {
  private final Map<String, String> texts;
  private final Map<String, Map<String, Object>> properties = new ConcurrentHashMap<>();
  private final Map<String, String[]> names = new ConcurrentHashMap<>();

  PropertyValues(Map<String, String> texts) {
    this.texts = texts;
  }

  /** Returns the config's JSON text, or null if it is missing. */
  String textOf(String key) {
    return texts.get(key);
  }

  Map<String, Object> propertiesOf(String key) {
    return properties.computeIfAbsent(key, _ -> FlatProperties.of(texts.get(key)));
  }

  /** Spring Boot asks for the names at every lookup, so the array is shared. */
  String[] namesOf(String key) {
    return names.computeIfAbsent(key, _ -> propertiesOf(key).keySet().toArray(String[]::new));
  }

  List<String> changedKeys(PropertyValues next, Collection<String> keys) {
    return keys.stream().filter(key -> !Objects.equals(textOf(key), next.textOf(key))).toList();
  }

  List<PropertyChange> changes(PropertyValues next, List<String> keys) {
    return keys.stream().flatMap(key -> changes(next, key).stream()).toList();
  }

  private List<PropertyChange> changes(PropertyValues next, String key) {
    Map<String, Object> before = propertiesOf(key);
    Map<String, Object> after = next.propertiesOf(key);
    Set<String> allNames = new LinkedHashSet<>(after.keySet());
    allNames.addAll(before.keySet());
    List<PropertyChange> changes = new ArrayList<>();
    for (String name : allNames) {
      if (!Objects.equals(before.get(name), after.get(name))) {
        changes.add(new PropertyChange(key, name, before.get(name), after.get(name)));
      }
    }
    return changes;
  }
}
