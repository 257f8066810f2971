package invalid.configguardian.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The properties that differ from the values that a reader has. An undo removes its entry. */
final class UnappliedChanges {
  private record Property(String key, String name) {}

  private final Map<Property, PropertyChange> firstChanges = new LinkedHashMap<>();

  synchronized void add(PropertyChange change) {
    Property property = new Property(change.key(), change.name());
    PropertyChange first = firstChanges.putIfAbsent(property, change);
    if (first != null && Objects.equals(first.before(), change.after())) {
      firstChanges.remove(property);
    }
  }

  synchronized boolean contains(PropertyChange change) {
    return firstChanges.containsKey(new Property(change.key(), change.name()));
  }

  synchronized List<PropertyChange> list() {
    return List.copyOf(firstChanges.values());
  }

  synchronized void clear() {
    firstChanges.clear();
  }
}
