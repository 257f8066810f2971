package invalid.configguardian.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses JSON, so that the SDK adds no library to a service's classpath. */
public final class JsonParser {
  private static final int MAX_DEPTH = 1000;
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

  private enum Dialect {
    STANDARD,
    MESSAGE,
    EDITED
  }

  private final String text;
  private final Dialect dialect;
  private final Matcher number;
  private int position;

  private JsonParser(String text, Dialect dialect) {
    this.text = text;
    this.dialect = dialect;
    this.number = NUMBER.matcher(text);
  }

  static Json parse(String text) {
    return new JsonParser(text, Dialect.STANDARD).readDocument();
  }

  /**
   * Parses a node's message. Each field named {@code content} becomes a string of its exact text.
   */
  public static Json parseMessage(String text) {
    return new JsonParser(text, Dialect.MESSAGE).readDocument();
  }

  /**
   * Parses a file that people edit. It may have comments and trailing commas, but no duplicates.
   */
  public static Json parseEdited(String text) {
    return new JsonParser(text, Dialect.EDITED).readDocument();
  }

  private Json readDocument() {
    Json value = readValue(0);
    skipWhitespace();
    if (position < text.length()) {
      throw invalid();
    }
    return value;
  }

  private Json readValue(int depth) {
    if (depth > MAX_DEPTH) {
      throw failure("more than " + MAX_DEPTH + " levels of nesting");
    }
    if (accept("{")) {
      return readObject(depth + 1);
    } else if (accept("[")) {
      return readArray(depth + 1);
    } else if (accept("\"")) {
      return new Json.Str(readString());
    } else if (accept("true")) {
      return new Json.Bool(true);
    } else if (accept("false")) {
      return new Json.Bool(false);
    } else if (accept("null")) {
      return new Json.Null();
    } else if (number.region(position, text.length()).lookingAt()) {
      position = number.end();
      return new Json.Num(number.group());
    }
    throw invalid();
  }

  private Json readObject(int depth) {
    Map<String, Json> fields = new LinkedHashMap<>();
    while (hasNextEntry("}", fields.isEmpty())) {
      expect("\"");
      String name = readString();
      expect(":");
      skipWhitespace();
      int start = position;
      Json value = readValue(depth);
      if (dialect == Dialect.MESSAGE && name.equals("content")) {
        value = new Json.Str(text.substring(start, position));
      }
      if (fields.put(name, value) != null && dialect == Dialect.EDITED) {
        throw failure("the field " + new Json.Str(name) + " appears twice");
      }
    }
    return new Json.Obj(Collections.unmodifiableMap(fields));
  }

  private Json readArray(int depth) {
    List<Json> items = new ArrayList<>();
    while (hasNextEntry("]", items.isEmpty())) {
      items.add(readValue(depth));
    }
    return new Json.Arr(Collections.unmodifiableList(items));
  }

  /** Consumes the comma before the next entry, or the closing bracket. */
  private boolean hasNextEntry(String closingBracket, boolean isFirst) {
    if (accept(closingBracket)) {
      return false;
    }
    if (isFirst) {
      return true;
    }
    expect(",");
    return dialect != Dialect.EDITED || !accept(closingBracket);
  }

  private String readString() {
    StringBuilder value = new StringBuilder();
    for (char character = next(); character != '"'; character = next()) {
      if (character < ' ') {
        throw invalid();
      }
      value.append(character == '\\' ? readEscape() : character);
    }
    return value.toString();
  }

  private char readEscape() {
    char letter = next();
    int shortEscape = "\"\\/bfnrt".indexOf(letter);
    if (shortEscape >= 0) {
      return "\"\\/\b\f\n\r\t".charAt(shortEscape);
    }
    String digits = new String(new char[] {next(), next(), next(), next()});
    if (letter != 'u' || !digits.chars().allMatch(HexFormat::isHexDigit)) {
      throw invalid();
    }
    return (char) HexFormat.fromHexDigits(digits);
  }

  private char next() {
    if (position == text.length()) {
      throw invalid();
    }
    return text.charAt(position++);
  }

  private boolean accept(String token) {
    skipWhitespace();
    if (!text.startsWith(token, position)) {
      return false;
    }
    position += token.length();
    return true;
  }

  private void expect(String token) {
    if (!accept(token)) {
      throw invalid();
    }
  }

  private void skipWhitespace() {
    while (position < text.length()) {
      if (" \t\r\n".indexOf(text.charAt(position)) >= 0) {
        position++;
      } else if (dialect == Dialect.EDITED && text.startsWith("//", position)) {
        int end = text.indexOf('\n', position);
        position = end < 0 ? text.length() : end;
      } else if (dialect == Dialect.EDITED && text.startsWith("/*", position)) {
        int end = text.indexOf("*/", position + 2);
        if (end < 0) {
          throw invalid();
        }
        position = end + 2;
      } else {
        return;
      }
    }
  }

  private Json.SyntaxException invalid() {
    return failure("invalid JSON");
  }

  private Json.SyntaxException failure(String problem) {
    long line = 1 + text.chars().limit(position).filter(character -> character == '\n').count();
    return new Json.SyntaxException(problem + " in line " + line);
  }
}
