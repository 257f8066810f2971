package invalid.configguardian.spring;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The properties that a reader depends on. A name also stands for its other spellings, and for all
 * names below it, because Spring binds a map or a list only if it finds any such name.
 */
final class PropertyNames {
  /** Bounds the memory of an application that builds property names from its input. */
  private static final int MAX_NAMES = 100_000;

  private final Set<String> spellings = ConcurrentHashMap.newKeySet();
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  private final Set<Predicate<String>> included = ConcurrentHashMap.newKeySet();

  static boolean isAtOrBelow(String name, String prefix) {
    return prefix.isEmpty() || (normalize(name) + ".").startsWith(normalize(prefix) + ".");
  }

  private static String normalize(String name) {
    String dotted = name.replace(".[", ".").replace('[', '.').replace("]", "");
    return dotted.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** Whether adding this spelling would change nothing. It is faster than {@link #covers}. */
  boolean has(String name) {
    return spellings.contains(name) || isFull();
  }

  void add(String name) {
    if (!isFull() && spellings.add(name)) {
      names.add(normalize(name));
    }
  }

  /** Adds whatever another reader depends on, now or later. */
  void include(Predicate<String> other) {
    included.add(other);
  }

  void removeIf(Predicate<String> filter) {
    spellings.stream().filter(filter).map(PropertyNames::normalize).forEach(names::remove);
    spellings.removeIf(filter);
  }

  boolean covers(String name) {
    String normalized = normalize(name);
    for (int end = normalized.length(); end > 0; end = normalized.lastIndexOf('.', end - 1)) {
      if (names.contains(normalized.substring(0, end))) {
        return true;
      }
    }
    return isFull() || included.stream().anyMatch(other -> other.test(name));
  }

  private boolean isFull() {
    return spellings.size() >= MAX_NAMES;
  }
}
