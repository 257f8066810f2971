package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A rollout in the watch stream's {@code candidates} event, as far as it concerns this instance. A
 * candidate is a new value that the rollout tries. Holders get the candidates, and controls get
 * none, but report their health for comparison.
 *
 * <p>Each instance has a <em>rank</em>, a hash of the rollout's ID and the instance's name. It
 * takes part if its rank is at most its app's <em>cut</em>, or if the rollout has reached {@code
 * everyone}. A null {@code cut} admits no rank, and a null {@code reportCut} lets all report.
 *
 * <p>The event's {@code cut} is not the cut in the server's cuts.rules.ts, above which the controls
 * lie. A node decides the role itself, and sends the rollout only to holders and controls, with the
 * highest possible rank as {@code cut}. Both therefore pass the comparison.
 *
 * @param attempt identifies one run of the rollout. It changes if a halted rollout starts again
 * @param isPicked whether this instance takes part. It is true for both holders and controls
 * @param reportMs the interval of health reports. It is 0 if the rank is above the {@code
 *     reportCut}, which limits the reports of a large app. The instance then reports only if it
 *     rejects a candidate
 * @param isHalted whether the rollout was halted, so that this instance reports its recovery
 * @param periods is empty if the nodes want no work counted
 * @param candidates the JSON text of each candidate, by key. It is empty for a control
 */
record Rollout(
    String id,
    long attempt,
    boolean isPicked,
    long reportMs,
    boolean isHalted,
    Optional<Periods> periods,
    Map<String, String> candidates) {

  /**
   * The periods that determine which requests and jobs a health report counts.
   *
   * @param warmUpMs the time after the start of the process in which work is ignored
   * @param beforeMs the time before the change whose work is reported for comparison
   */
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
