package invalid.configguardian.internal;

import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A JSON value that keeps the text of its numbers and the order of its fields. {@code toString}
 * returns compact JSON.
 */
public sealed interface Json {
  static Json parse(String text) {
    return JsonParser.parse(text);
  }

  /** Converts maps with string keys, collections, strings, numbers, booleans and null. */
  static Json from(Object value) {
    return switch (value) {
      case null -> new Null();
      case Json json -> json;
      case String text -> new Str(text);
      case Boolean flag -> new Bool(flag);
      case Number number -> new Num(number.toString());
      case Collection<?> items -> new Arr(items.stream().map(Json::from).toList());
      default -> {
        Map<String, Json> fields = new LinkedHashMap<>();
        ((Map<?, ?>) value).forEach((name, field) -> fields.put((String) name, from(field)));
        yield new Obj(fields);
      }
    };
  }

  /** Returns a field of this object, or {@link Null} if it is missing. */
  default Json get(String name) {
    return as(Obj.class).fields().getOrDefault(name, new Null());
  }

  default boolean isNull() {
    return this instanceof Null;
  }

  default boolean isTrue() {
    return this instanceof Bool bool && bool.value();
  }

  default String asString() {
    return as(Str.class).value();
  }

  /** Drops any fraction. */
  default long asLong() {
    String text = as(Num.class).text();
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException notAnInteger) {
      return (long) Double.parseDouble(text);
    }
  }

  default List<Json> asList() {
    return as(Arr.class).items();
  }

  default List<String> asStrings() {
    return asList().stream().map(Json::asString).toList();
  }

  private <T extends Json> T as(Class<T> type) {
    if (!type.isInstance(this)) {
      throw new SyntaxException("a field is missing or has the wrong type");
    }
    return type.cast(this);
  }

  /** An object. */
  record Obj(Map<String, Json> fields) implements Json {
    @Override
    public String toString() {
      return fields.entrySet().stream()
          .map(field -> new Str(field.getKey()) + ":" + field.getValue())
          .collect(Collectors.joining(",", "{", "}"));
    }
  }

  /** An array. */
  record Arr(List<Json> items) implements Json {
    @Override
    public String toString() {
      return items.stream().map(Json::toString).collect(Collectors.joining(",", "[", "]"));
    }
  }

  /** A string. Its text has only the escapes that JSON requires, because ranks are hashes of it. */
  record Str(String value) implements Json {
    @Override
    public String toString() {
      StringBuilder text = new StringBuilder("\"");
      value.codePoints().forEach(character -> appendEscaped(text, character));
      return text.append('"').toString();
    }

    private static void appendEscaped(StringBuilder text, int character) {
      int shortEscape = "\"\\\b\f\n\r\t".indexOf(character);
      if (shortEscape >= 0) {
        text.append('\\').append("\"\\bfnrt".charAt(shortEscape));
      } else if (character < ' ' || Character.getType(character) == Character.SURROGATE) {
        text.append("\\u").append(HexFormat.of().toHexDigits((char) character));
      } else {
        text.appendCodePoint(character);
      }
    }
  }

  /** A number, exactly as it was written. */
  record Num(String text) implements Json {
    @Override
    public String toString() {
      return text;
    }
  }

  /** A boolean. */
  record Bool(boolean value) implements Json {
    @Override
    public String toString() {
      return Boolean.toString(value);
    }
  }

  /** The literal {@code null}. */
  record Null() implements Json {
    @Override
    public String toString() {
      return "null";
    }
  }

  /** The text is not the expected JSON. The message quotes no value, which may be a secret. */
  final class SyntaxException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SyntaxException(String message) {
      super(message);
    }
  }
}
