package invalid.configguardian;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A block of a stream of server-sent events. A missing field is empty. */
record ServerEvent(String id, String name, String data, String age) {
  /** Returns only complete blocks, so a broken connection never applies half of a change. */
  static Optional<ServerEvent> read(BufferedReader reader) throws IOException {
    Map<String, String> fields = new HashMap<>();
    List<String> dataLines = new ArrayList<>();
    for (String line = reader.readLine(); line != null; line = reader.readLine()) {
      if (line.isEmpty()) {
        return Optional.of(
            new ServerEvent(
                fields.getOrDefault("id", ""),
                fields.getOrDefault("event", ""),
                String.join("\n", dataLines),
                fields.getOrDefault("age", "")));
      }
      String[] field = line.split(": ?", 2);
      String value = field.length == 2 ? field[1] : "";
      if (field[0].equals("data")) {
        dataLines.add(value);
      } else {
        fields.put(field[0], value);
      }
    }
    return Optional.empty();
  }
}
