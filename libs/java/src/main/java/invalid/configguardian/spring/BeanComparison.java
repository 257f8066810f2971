package invalid.configguardian.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Compares two objects field by field, at any depth. The application's own {@code equals} is no
 * help, because it may be missing, or ignore inherited fields as Lombok's does.
 */
final class BeanComparison {
  private record Pair(Object first, Object second) {}

  private final Deque<Pair> remaining = new ArrayDeque<>();

  /** The counterpart of each object that was compared, so that a cycle ends. */
  private final IdentityHashMap<Object, Object> compared = new IdentityHashMap<>();

  private BeanComparison() {}

  /** Returns false if the values differ, or cannot be compared. */
  static boolean haveSameValues(Object first, Object second) {
    try {
      return new BeanComparison().compareAll(new Pair(first, second));
    } catch (RuntimeException unreadable) {
      // A module hides a field, or another thread is modifying a collection.
      return false;
    }
  }

  private boolean compareAll(Pair root) {
    for (Pair pair = root; pair != null; pair = remaining.poll()) {
      if (!compare(pair.first(), pair.second())) {
        return false;
      }
    }
    return true;
  }

  /** Compares two objects, and queues their parts. */
  private boolean compare(Object first, Object second) {
    if (first == second) {
      return true;
    }
    if (first == null || second == null || first instanceof Enum) {
      return false;
    }
    Class<?> type = ClassUtils.getUserClass(first);
    if (type != ClassUtils.getUserClass(second)) {
      return false;
    }
    Optional<List<Object>> items = itemsOf(first);
    if (items.isEmpty() && isValueType(type)) {
      // Some types, such as Pattern, have only a string form. URL.equals ignores host aliases.
      return first.toString().equals(second.toString())
          && (!overridesEquals(type) || first.equals(second));
    }
    if (compared.put(first, second) == second) {
      return true;
    }
    return queue(items.orElse(List.of()), itemsOf(second).orElse(List.of()))
        && queue(fieldValuesOf(first), fieldValuesOf(second));
  }

  private boolean queue(List<Object> first, List<Object> second) {
    if (first.size() != second.size()) {
      return false;
    }
    for (int index = 0; index < first.size(); index++) {
      remaining.add(new Pair(first.get(index), second.get(index)));
    }
    return true;
  }

  /** Returns nothing if the object is not a container. */
  private static Optional<List<Object>> itemsOf(Object value) {
    if (value instanceof Collection<?> collection) {
      return Optional.of(new ArrayList<>(collection));
    }
    if (value instanceof Map<?, ?> map) {
      List<Object> keysAndValues = new ArrayList<>(map.keySet());
      keysAndValues.addAll(map.values());
      return Optional.of(keysAndValues);
    }
    if (value instanceof Optional<?> optional) {
      return Optional.of(Collections.singletonList(optional.orElse(null)));
    }
    return value.getClass().isArray()
        ? Optional.of(Arrays.asList(ObjectUtils.toObjectArray(value)))
        : Optional.empty();
  }

  private static List<Object> fieldValuesOf(Object value) {
    List<Object> values = new ArrayList<>();
    ReflectionUtils.doWithFields(
        ClassUtils.getUserClass(value),
        field -> {
          field.setAccessible(true);
          values.add(field.get(value));
        },
        BeanComparison::holdsValue);
    return values;
  }

  private static boolean holdsValue(Field field) {
    return !Modifier.isStatic(field.getModifiers())
        && !ApplicationCode.isJdkType(field.getDeclaringClass());
  }

  /** The JDK hides its fields, and Spring's values, such as a MimeType, cache results in theirs. */
  private static boolean isValueType(Class<?> type) {
    return ApplicationCode.isJdkType(type)
        || (ApplicationCode.isSpringType(type) && overridesEquals(type));
  }

  private static boolean overridesEquals(Class<?> type) {
    return ClassUtils.getMethod(type, "equals", Object.class).getDeclaringClass() != Object.class;
  }
}
