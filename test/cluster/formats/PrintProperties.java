import java.io.*;
import java.nio.ByteBuffer;
import java.nio.charset.*;
import java.util.*;

/** Reads one Base64-encoded file per line, and prints its properties as one line of JSON. */
class PrintProperties {
  public static void main(String[] args) throws IOException {
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) System.out.println(toJson(Base64.getDecoder().decode(line)));
  }

  static String toJson(byte[] bytes) throws IOException {
    var properties = new Properties();
    try {
      try {
        properties.load(new StringReader(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString()));
      } catch (CharacterCodingException notUtf8) {
        properties.load(new ByteArrayInputStream(bytes));
      }
    } catch (IllegalArgumentException malformedEscape) {
      return "null";
    }
    var json = new StringJoiner(",", "{", "}");
    properties.forEach((name, value) -> json.add(quote(name) + ":" + quote(value)));
    return json.toString();
  }

  static String quote(Object text) {
    var quoted = new StringBuilder("\"");
    for (char c : text.toString().toCharArray()) quoted.append("\\u").append(Integer.toHexString(0x10000 | c), 1, 5);
    return quoted.append('"').toString();
  }
}
