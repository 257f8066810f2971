package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An entry of a candidates event, as far as it concerns this instance.
 *
 * @param isPicked whether this instance is a holder or a control
 * @param reportMs is 0 if this instance is outside the judged sample, and reports only a rejection
 * @param isHalted whether this instance reports its recovery
 */
record Rollout(
    String id,
    long attempt,
    boolean isPicked,
    long reportMs,
    boolean isHalted,
    Optional<Periods> periods,
    Map<String, String> candidates) {

  /** The lengths of time that the nodes want counted. */
  record Periods(long warmUpMs, long beforeMs) {
    static Periods parse(Json json) {
      return new Periods(json.get("warmUpMs").asLong(), json.get("beforeMs").asLong());
    }
  }

  static Rollout parse(Json json, Identity identity) {
    String id = json.get("id").asString();
    long rank = identity.rankIn(id);
    boolean isPicked = json.get("everyone").isTrue();
    long reportMs = json.get("reportMs").asLong();
    for (Json cut : json.get("cuts").asList()) {
      if (cut.get("app").asString().equals(identity.app())) {
        isPicked |= !cut.get("cut").isNull() && rank <= cut.get("cut").asLong();
        if (!cut.get("reportCut").isNull() && rank > cut.get("reportCut").asLong()) {
          reportMs = 0;
        }
      }
    }
    Map<String, String> candidates = new HashMap<>();
    for (Json candidate : json.get("candidates").asList()) {
      candidates.put(candidate.get("key").asString(), candidate.get("content").asString());
    }
    Optional<Periods> periods =
        Optional.of(json.get("counters"))
            .filter(counters -> !counters.isNull())
            .map(Periods::parse);
    long attempt = json.get("attempt").asLong();
    return new Rollout(
        id, attempt, isPicked, reportMs, json.get("halted").isTrue(), periods, candidates);
  }
}
