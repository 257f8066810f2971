package invalid.configguardian.spring;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The properties whose current values differ from those that a reader has. An undo returns a
 * property to the reader's value, and so removes its entry, unless the entry is <em>pinned</em>. It
 * is thread-safe.
 */
final class UnappliedChanges {
  private record Property(String key, String name) {}

  /** The {@code before} of a property's first change is the value that the reader has. */
  private final Map<Property, PropertyChange> firstChanges = new LinkedHashMap<>();

  private final Set<Property> pinned = new HashSet<>();

  synchronized void add(PropertyChange change) {
    Property property = new Property(change.key(), change.name());
    PropertyChange first = firstChanges.putIfAbsent(property, change);
    if (first != null
        && Objects.equals(first.before(), change.after())
        && !pinned.contains(property)) {
      firstChanges.remove(property);
    }
  }

  /**
   * Pins the entries that a second reader has read since they changed. The two readers now have
   * different values, so no undo suits both.
   */
  synchronized void pin(PropertyNames readSinceChange) {
    firstChanges.keySet().stream()
        .filter(property -> readSinceChange.covers(property.name()))
        .forEach(pinned::add);
  }

  synchronized boolean contains(PropertyChange change) {
    return firstChanges.containsKey(new Property(change.key(), change.name()));
  }

  synchronized List<PropertyChange> list() {
    return List.copyOf(firstChanges.values());
  }

  synchronized void clear() {
    firstChanges.clear();
    pinned.clear();
  }
}
