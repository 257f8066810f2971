package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates flags, and parses each of them once for each change of its config. */
final class Flags {
  // A service may build paths from its callers' input, so both are limited.
  private static final int MAX_CACHED_PATHS = 10_000;
  private static final int MAX_WARNINGS = 1000;

  private static final Pattern PATH = Pattern.compile("([^#/]+)#?(/.*)?", Pattern.DOTALL);
  private static final Pattern INVALID_ESCAPE = Pattern.compile("~(?![01])");
  private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");

  /** The name is the spelling of the path that is hashed. The text is null for a missing config. */
  private record CachedFlag(String key, String name, String text, Flag flag) {}

  private record Content(String text, Json value) {}

  private final Map<String, CachedFlag> byPath = new ConcurrentHashMap<>();
  private final Map<String, Content> contents = new ConcurrentHashMap<>();
  private final Set<String> warnedPaths = ConcurrentHashMap.newKeySet();
  private final Store store;
  private final Log log;

  Flags(Store store, Log log) {
    this.store = store;
    this.log = log;
  }

  @SuppressWarnings("ReferenceEquality")
  boolean isEnabled(String path, String id) {
    CachedFlag cached = byPath.get(path);
    // A reconnect or a finished rollout replaces the text with an equal one. With `equals`, every
    // later call would compare the whole config.
    if (cached == null || cached.text() != store.readOrNull(cached.key())) {
      Matcher match = PATH.matcher(path);
      if (!match.matches() || INVALID_ESCAPE.matcher(path).find()) {
        warn(path);
        return false;
      }
      cached = read(match.group(1), Objects.requireNonNullElse(match.group(2), ""));
      if (byPath.size() >= MAX_CACHED_PATHS) {
        byPath.clear();
      }
      byPath.put(path, cached);
    }
    return cached.flag().isOn(cached.name(), id);
  }

  private CachedFlag read(String key, String pointer) {
    String text = store.readOrNull(key);
    Optional<Flag> flag =
        text == null ? Optional.empty() : Flag.parse(valueAt(parse(key, text), pointer));
    if (flag.isEmpty()) {
      warn(key + pointer);
    }
    return new CachedFlag(key, key + pointer, text, flag.orElse(Flag.OFF));
  }

  private Json parse(String key, String text) {
    Content content = contents.get(key);
    if (content == null || !content.text().equals(text)) {
      content = new Content(text, Json.parse(text));
      contents.put(key, content);
    }
    return content.value();
  }

  private static Json valueAt(Json content, String pointer) {
    Json value = content;
    String[] tokens = pointer.split("/", -1);
    for (int i = 1; i < tokens.length; i++) {
      value = childOf(value, tokens[i].replace("~1", "/").replace("~0", "~"));
    }
    return value;
  }

  private static Json childOf(Json parent, String token) {
    if (parent instanceof Json.Arr list && INDEX.matcher(token).matches()) {
      int index = Integer.parseInt(token);
      return index < list.items().size() ? list.items().get(index) : new Json.Null();
    }
    return parent instanceof Json.Obj ? parent.get(token) : new Json.Null();
  }

  private void warn(String path) {
    if (warnedPaths.size() < MAX_WARNINGS && warnedPaths.add(path)) {
      log.warn(
          "The flag "
              + Json.from(path)
              + " is missing or malformed, so it is off. Check it with cg flag check.");
    }
  }
}
