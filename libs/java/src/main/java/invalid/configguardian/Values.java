package invalid.configguardian;

import invalid.configguardian.GuardianException.Code;
import invalid.configguardian.internal.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The texts that a service sees at one point in time.
 *
 * @param candidates the candidates that this instance holds, by key
 */
record Values(
    Published published, Map<String, Config> defaults, Map<String, Candidate> candidates) {
  /** The text of a config that a trial tries. */
  record Candidate(Trial trial, String text) {}

  /** Returns the published config or its default, or null. */
  Config config(String key) {
    Config config = published.configs().get(key);
    return config != null ? config : defaults.get(key);
  }

  /** Returns the text without any candidate, or null for a missing config. */
  String publishedText(String key) {
    Config config = config(key);
    return config == null ? null : config.text();
  }

  /** Returns the text that the service should use, or null for a missing config. */
  String text(String key) {
    Candidate candidate = candidates.get(key);
    return candidate == null ? publishedText(key) : candidate.text();
  }

  /** Returns the trial whose candidate the service should use, or null. */
  Trial trial(String key) {
    Candidate candidate = candidates.get(key);
    return candidate == null ? null : candidate.trial();
  }

  SortedMap<String, String> publishedTexts() {
    SortedMap<String, String> texts = new TreeMap<>();
    defaults.forEach((key, config) -> texts.put(key, config.text()));
    published.configs().forEach((key, config) -> texts.put(key, config.text()));
    return texts;
  }

  SortedMap<String, String> texts() {
    SortedMap<String, String> texts = publishedTexts();
    candidates.forEach((key, candidate) -> texts.put(key, candidate.text()));
    return texts;
  }

  /** Ignores a change beneath a candidate, and the publication of a candidate that is in use. */
  boolean hasChangedSince(Values earlier, String key) {
    if (candidates.containsKey(key) || earlier.candidates.containsKey(key)) {
      return !Objects.equals(text(key), earlier.text(key));
    }
    return !Objects.equals(config(key), earlier.config(key));
  }

  Values withoutEndedTrials() {
    Map<String, Candidate> held = new HashMap<>(candidates);
    held.values().removeIf(candidate -> candidate.trial().hasEnded());
    return new Values(published, defaults, held);
  }

  GuardianException missing(String key) {
    if (published.unavailable().contains(key)) {
      return new GuardianException(
          Code.UNAVAILABLE,
          "No node can decrypt the secrets of " + key + ". Correct SECRETS_KEYS on the nodes.");
    }
    return new GuardianException(
        Code.NO_CONFIG,
        "The config "
            + Json.from(key)
            + " does not exist or is not permitted, and has no default.");
  }
}
