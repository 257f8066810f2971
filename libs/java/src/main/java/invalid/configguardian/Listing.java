package invalid.configguardian;

import invalid.configguardian.internal.Json;
import invalid.configguardian.internal.JsonParser;
import java.util.List;
import java.util.function.Predicate;

/**
 * All configs, from a read, a resync event or the cache file.
 *
 * @param unavailable the configs that the node cannot decrypt, and has omitted
 * @param scope the scope of the API key that has read them
 * @param currentAtMs the clock's time at which they were known to be current
 */
record Listing(
    long index, List<Item> items, List<String> unavailable, String scope, long currentAtMs) {
  static Listing parse(String text, String scope, long currentAtMs) {
    Json json = JsonParser.parseMessage(text);
    long index = json.get("index").isNull() ? 0 : json.get("index").asLong();
    Json unavailable = json.get("unavailable");
    List<String> unavailableKeys = unavailable.isNull() ? List.of() : unavailable.asStrings();
    return new Listing(
        index, Item.parseAll(json.get("items")), unavailableKeys, scope, currentAtMs);
  }

  Listing at(long otherIndex) {
    return new Listing(otherIndex, items, unavailable, scope, currentAtMs);
  }

  Listing filter(Predicate<String> isIncluded) {
    List<Item> included = items.stream().filter(item -> isIncluded.test(item.key())).toList();
    return new Listing(index, included, unavailable, scope, currentAtMs);
  }
}
