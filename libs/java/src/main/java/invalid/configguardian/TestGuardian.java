package invalid.configguardian;

import invalid.configguardian.GuardianException.Code;
import invalid.configguardian.internal.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client whose values a test sets. It uses no network, and need not be closed. */
public final class TestGuardian extends Guardian {
  TestGuardian(Clock clock, Log log) {
    super(new Store(Map.of(), Overrides.NONE, clock, log), new Meter(clock, log), Optional.empty());
  }

  /**
   * Publishes the values atomically, and waits for the listeners.
   *
   * @param jsonByKey the JSON text of each changed config, or null to delete it
   * @throws GuardianException if a text is not JSON
   */
  public synchronized void set(Map<String, ? extends @Nullable String> jsonByKey) {
    long index = store.published().index() + 1;
    List<Item> items = new ArrayList<>();
    jsonByKey.forEach((key, json) -> items.add(new Item(key, index, validate(key, json))));
    store.applyChanges(index, items);
    store.awaitListeners();
  }

  private static String validate(String key, String json) {
    try {
      if (json != null) {
        Json.parse(json);
      }
      return json;
    } catch (Json.SyntaxException e) {
      throw new GuardianException(
          Code.INVALID_VALUE, "Cannot set " + key + ": " + e.getMessage() + ". Pass JSON text.", e);
    }
  }
}
