package invalid.configguardian;

import invalid.configguardian.internal.Json;
import invalid.configguardian.internal.JsonParser;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A developer's file of JSON merge patches (RFC 7396). No message quotes one of its values. */
final class Overrides {
  static final Overrides NONE = new Overrides(Path.of(""), Map.of());

  private final Path file;
  private final Map<String, Json> patches;

  private Overrides(Path file, Map<String, Json> patches) {
    this.file = file;
    this.patches = patches;
  }

  static Overrides read(Path file) {
    String text;
    try {
      text = Files.readString(file).replaceFirst("^\ufeff", "");
    } catch (CharacterCodingException e) {
      throw invalid(file, "it is not valid UTF-8");
    } catch (IOException e) {
      throw invalid(file, e.toString());
    }
    if (text.isBlank()) {
      throw invalid(file, "it is empty. Write {} for no overrides");
    }
    Json document;
    try {
      document = JsonParser.parseEdited(text);
    } catch (Json.SyntaxException e) {
      throw invalid(file, e.getMessage());
    }
    if (!(document instanceof Json.Obj patches)) {
      throw invalid(file, "it must be an object such as {\"checkout\": {\"port\": 3000}}");
    }
    for (String key : patches.fields().keySet()) {
      if (patches.get(key).isNull()) {
        throw invalid(file, key + " is null, but an override cannot remove a whole config");
      }
    }
    return new Overrides(file, patches.fields());
  }

  private static GuardianException invalid(Path file, String problem) {
    return GuardianException.invalidOption(
        "Cannot use the overrides in " + file + ": " + problem + ".");
  }

  /** Returns the patched text of a config. */
  String apply(String key, String text, Log log) {
    Json patch = patches.get(key);
    if (patch == null) {
      return text;
    }
    Json value = Json.parse(text);
    if (!fits(patch, value)) {
      log.warn(
          "Ignoring the fields of "
              + key
              + " in "
              + file
              + ", because the config is not an object.");
      return text;
    }
    return merge(patch, value).toString();
  }

  /** Validates the patches against the first values, and logs what they change. */
  void check(Values values, Log log) {
    List<String> paths = new ArrayList<>();
    patches.forEach((key, patch) -> {
      Config config = values.config(key);
      if (config == null) {
        log.warn(file + " overrides " + key + ", but no such config is loaded.");
        return;
      }
      Json value = Json.parse(config.original());
      if (!fits(patch, value)) {
        throw invalid(file, key + " is not an object, so give its whole value instead of fields");
      }
      describe(key, patch, value, paths);
    });
    if (this != NONE) {
      log.warn("Using the local overrides in " + file + ": " + String.join(", ", paths));
    }
  }

  private static boolean fits(Json patch, Json value) {
    return !(patch instanceof Json.Obj) || value instanceof Json.Obj;
  }

  private static Json merge(Json patch, Json value) {
    if (!(patch instanceof Json.Obj changes)) {
      return patch;
    }
    Map<String, Json> fields = new LinkedHashMap<>(fieldsOf(value));
    for (Map.Entry<String, Json> change : changes.fields().entrySet()) {
      if (change.getValue().isNull()) {
        fields.remove(change.getKey());
      } else {
        fields.put(change.getKey(), merge(change.getValue(), fields.get(change.getKey())));
      }
    }
    return new Json.Obj(fields);
  }

  /** Lists the patched paths, and marks likely mistakes. The value is null for a missing field. */
  private static void describe(String path, Json patch, Json value, List<String> paths) {
    if (value == null) {
      paths.add(path + (patch.isNull() ? " (not found)" : " (new)"));
    } else if (patch instanceof Json.Obj && value instanceof Json.Arr) {
      paths.add(path + " (replaces a list)");
    } else if (fieldsOf(patch).isEmpty()) {
      paths.add(path);
    } else {
      String parent = path.contains("#") ? path : path + "#";
      for (String name : fieldsOf(patch).keySet()) {
        String fieldPath = parent + "/" + name.replace("~", "~0").replace("/", "~1");
        describe(fieldPath, patch.get(name), fieldsOf(value).get(name), paths);
      }
    }
  }

  private static Map<String, Json> fieldsOf(Json value) {
    return value instanceof Json.Obj object ? object.fields() : Map.of();
  }
}
