package invalid.configguardian.spring;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The differences between two snapshots of the configs.
 *
 * @param keys the changed configs
 * @param hidden the changes that a source with a higher precedence hides
 * @param visible all other changes
 * @param maybeHidden the visible changes that may be in a list that a higher source replaces
 */
record ChangedProperties(
    List<String> keys,
    List<PropertyChange> hidden,
    List<PropertyChange> visible,
    Set<PropertyChange> maybeHidden) {
  /** The sandbox has the values of {@code after}. */
  static ChangedProperties between(
      PropertyValues before, PropertyValues after, Collection<String> allKeys, Sandbox sandbox) {
    List<String> keys = before.changedKeys(after, allKeys);
    Map<Boolean, List<PropertyChange>> byHidden =
        before.changes(after, keys).stream().collect(Collectors.partitioningBy(sandbox::isHidden));
    List<PropertyChange> visible = byHidden.get(false);
    Set<PropertyChange> maybeHidden =
        visible.stream().filter(sandbox::mayBeInReplacedList).collect(Collectors.toSet());
    return new ChangedProperties(keys, byHidden.get(true), visible, maybeHidden);
  }

  /** Takes every change as visible, for when no sandbox can rank the sources. */
  static ChangedProperties allVisible(
      PropertyValues before, PropertyValues after, Collection<String> allKeys) {
    List<String> keys = before.changedKeys(after, allKeys);
    return new ChangedProperties(keys, List.of(), before.changes(after, keys), Set.of());
  }

  /** The changes of a config that a reader is certain to see. */
  List<PropertyChange> certainIn(String key) {
    return visible.stream()
        .filter(change -> change.key().equals(key) && !maybeHidden.contains(change))
        .toList();
  }
}
