package invalid.configguardian.spring;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The property names that one reader, such as a bean, has looked up. It is thread-safe, and answers
 * two questions:
 *
 * <ul>
 *   <li>{@link #contains} proves that the reader has read a property, by its exact spelling.
 *   <li>{@link #covers} tells that it may depend on one. A name then also stands for its other
 *       spellings, and for all names below it, because Spring binds a map or a list only if it
 *       finds any such name.
 * </ul>
 */
final class PropertyNames {
  /** Bounds the memory of an application that builds property names from its input. */
  private static final int MAX_NAMES = 100_000;

  private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

  private final Set<String> spellings = ConcurrentHashMap.newKeySet();
  private final Set<String> normalizedNames = ConcurrentHashMap.newKeySet();
  private final Set<String> scalars = ConcurrentHashMap.newKeySet();
  private final Set<Predicate<String>> includedReaders = ConcurrentHashMap.newKeySet();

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
      normalizedNames.add(normalize(name));
    }
  }

  /** Adds whatever another reader depends on, now or later. */
  void include(Predicate<String> other) {
    includedReaders.add(other);
  }

  void removeIf(Predicate<String> filter) {
    spellings.stream()
        .filter(filter)
        .map(PropertyNames::normalize)
        .forEach(normalizedNames::remove);
    spellings.removeIf(filter);
  }

  /** Declares that the lookups of this name so far were for one value, and for nothing below it. */
  void markScalar(String name) {
    removeIf(name::equals);
    scalars.add(name);
  }

  boolean contains(String name) {
    return spellings.contains(name) || scalars.contains(name);
  }

  boolean covers(String name) {
    return hasNameAtOrAbove(name, 0)
        || isFull()
        || includedReaders.stream().anyMatch(other -> other.test(name));
  }

  /**
   * Whether the reader would have read a missing property. Spring finds a map's entries without
   * looking for each, but it does look for the item after a list's last one.
   */
  boolean wouldHaveRead(String name) {
    Matcher index = INDEX.matcher(name);
    String list = index.find() ? name.substring(0, index.start()) : "";
    return hasNameAtOrAbove(name, normalize(list).length());
  }

  /** Ignores the names that are no longer than {@code ignoredLength} when normalized. */
  private boolean hasNameAtOrAbove(String name, int ignoredLength) {
    String normalized = normalize(name);
    int end = normalized.length();
    while (end > ignoredLength) {
      if (normalizedNames.contains(normalized.substring(0, end))) {
        return true;
      }
      end = normalized.lastIndexOf('.', end - 1);
    }
    return scalars.contains(normalized);
  }

  private boolean isFull() {
    return spellings.size() >= MAX_NAMES;
  }
}
