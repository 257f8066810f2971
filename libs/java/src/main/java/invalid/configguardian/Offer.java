package invalid.configguardian;

import java.util.Map;

/**
 * A rollout that has picked this instance. Without candidates, the instance is a control, and only
 * reports.
 *
 * @param candidates the JSON text of each candidate, by key
 */
record Offer(Trial trial, Map<String, String> candidates) {
  /** Returns whether the service gets the candidates instead of the published values. */
  boolean isHeld() {
    return !candidates.isEmpty() && !trial.hasEnded();
  }

  /** Returns whether a candidate differs from the published value. */
  boolean isUnpublished(Values values) {
    return candidates.keySet().stream()
        .anyMatch(key -> !candidates.get(key).equals(values.publishedText(key)));
  }
}
