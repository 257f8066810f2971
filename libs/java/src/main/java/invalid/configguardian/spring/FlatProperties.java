package invalid.configguardian.spring;

import invalid.configguardian.internal.Json;
import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Flattens a config to names such as {@code a[1].b}, as the nodes do for Spring Cloud Config. */
final class FlatProperties {
  private FlatProperties() {}

  /** A missing config, whose text is null, has no properties. */
  static Map<String, Object> of(String text) {
    Json content = text == null ? new Json.Null() : Json.parse(text);
    Map<String, Object> properties = new LinkedHashMap<>();
    if (!(content instanceof Json.Null)) {
      add(content instanceof Json.Obj ? "" : "document", content, properties);
    }
    return Collections.unmodifiableMap(properties);
  }

  private static void add(String name, Json value, Map<String, Object> properties) {
    if (value instanceof Json.Obj object) {
      object.fields().forEach((field, child) -> add(childName(name, field), child, properties));
    } else if (value instanceof Json.Arr array && !array.items().isEmpty()) {
      for (int index = 0; index < array.items().size(); index++) {
        add(name + "[" + index + "]", array.items().get(index), properties);
      }
    } else {
      properties.put(name, scalar(value));
    }
  }

  private static String childName(String parent, String field) {
    return parent.isEmpty() || field.startsWith("[") ? parent + field : parent + "." + field;
  }

  /** Null and an empty list become an empty string. */
  private static Object scalar(Json value) {
    if (value instanceof Json.Str string) {
      return string.value();
    }
    if (value instanceof Json.Bool bool) {
      return bool.value();
    }
    return value instanceof Json.Num number ? number(number.text()) : "";
  }

  /** Chooses the types that Spring Cloud Config's client gets from Jackson. */
  private static Number number(String text) {
    if (text.contains(".") || text.contains("e") || text.contains("E")) {
      return Double.valueOf(text);
    }
    BigInteger integer = new BigInteger(text);
    if (integer.bitLength() < Integer.SIZE) {
      return integer.intValue();
    }
    if (integer.bitLength() < Long.SIZE) {
      return integer.longValue();
    }
    return integer;
  }
}
