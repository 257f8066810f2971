package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A boolean or a {@code $flag} object.
 *
 * @param buckets the percentage in hundredths
 */
record Flag(boolean enabled, Set<String> allow, Set<String> deny, long buckets) {
  static final Flag OFF = new Flag(false, Set.of(), Set.of(), 0);

  private static final int BUCKET_COUNT = 10_000;
  private static final Set<String> FIELDS = Set.of("enabled", "allow", "deny", "percent");

  /** Returns nothing if the value is not a well-formed flag. */
  static Optional<Flag> parse(Json value) {
    if (value instanceof Json.Bool bool) {
      return Optional.of(new Flag(bool.value(), Set.of(), Set.of(), BUCKET_COUNT));
    }
    if (value instanceof Json.Obj object
        && object.fields().size() == 1
        && object.get("$flag") instanceof Json.Obj flag
        && FIELDS.containsAll(flag.fields().keySet())) {
      return parseFields(flag.fields());
    }
    return Optional.empty();
  }

  private static Optional<Flag> parseFields(Map<String, Json> fields) {
    Json allow = fields.getOrDefault("allow", new Json.Arr(List.of()));
    Json deny = fields.getOrDefault("deny", new Json.Arr(List.of()));
    if (!(fields.get("enabled") instanceof Json.Bool enabled)
        || !(fields.getOrDefault("percent", new Json.Num("0")) instanceof Json.Num number)
        || !isIdList(allow)
        || !isIdList(deny)) {
      return Optional.empty();
    }
    double percent = Double.parseDouble(number.text());
    long buckets = Math.round(percent * 100);
    if (percent < 0 || percent > 100 || buckets / 100.0 != percent) {
      return Optional.empty();
    }
    Set<String> allowed = new HashSet<>(allow.asStrings());
    Set<String> denied = new HashSet<>(deny.asStrings());
    return Optional.of(new Flag(enabled.value(), allowed, denied, buckets));
  }

  private static boolean isIdList(Json value) {
    return value instanceof Json.Arr list
        && list.items().stream().allMatch(Json.Str.class::isInstance);
  }

  /** An empty ID means that there is none. */
  boolean isOn(String name, String id) {
    if (!enabled) {
      return false;
    }
    if (id.isEmpty()) {
      return buckets == BUCKET_COUNT;
    }
    if (deny.contains(id)) {
      return false;
    }
    if (buckets == BUCKET_COUNT || allow.contains(id)) {
      return true;
    }
    int prefix = ByteBuffer.wrap(Sha256.digest(name + "\n" + id)).getInt();
    return Integer.remainderUnsigned(prefix, BUCKET_COUNT) < buckets;
  }
}
