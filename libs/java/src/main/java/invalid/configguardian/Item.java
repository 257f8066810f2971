package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.List;

/**
 * A config as a node sends it.
 *
 * @param content the JSON text, or null if the config was deleted
 */
record Item(String key, long version, String content) {
  /** Takes a result of {@code JsonParser.parseMessage}. */
  static Item parse(Json json) {
    long version = json.get("version").isNull() ? 0 : json.get("version").asLong();
    String content = json.get("deleted").isTrue() ? null : json.get("content").asString();
    return new Item(json.get("key").asString(), version, content);
  }

  static List<Item> parseAll(Json list) {
    return list.asList().stream().map(Item::parse).toList();
  }
}
