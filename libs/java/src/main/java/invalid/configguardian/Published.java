package invalid.configguardian;

import invalid.configguardian.Status.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The published configs, and how current they are.
 *
 * @param revision counts the complete updates of configs, which are reported and cached
 */
record Published(
    Map<String, Config> configs,
    long index,
    String scope,
    Source source,
    long currentAtMs,
    List<String> unavailable,
    long revision) {
  /** The {@code currentAtMs} of values whose age is unknown: the defaults and a fallback. */
  static final long NEVER_CONFIRMED = Long.MIN_VALUE;

  static final Published NONE =
      new Published(Map.of(), 0, "", Source.DEFAULTS, NEVER_CONFIRMED, List.of(), 0);

  /** The listing's index may be lower than the current one, as after a restore. */
  Published replacedBy(Listing listing, Map<String, Config> listed, Source newSource) {
    if (listing.unavailable().isEmpty()) {
      return new Published(
          listed,
          listing.index(),
          listing.scope(),
          newSource,
          listing.currentAtMs(),
          List.of(),
          revision + 1);
    }
    // A partial listing is not complete up to its index, and the missing configs keep their values.
    // The values of a fallback have no scope.
    Published previous = scope.isEmpty() || scope.equals(listing.scope()) ? this : NONE;
    Map<String, Config> merged = new HashMap<>(listed);
    long mergedAtMs = listing.currentAtMs();
    for (String key : listing.unavailable()) {
      if (previous.configs.containsKey(key)) {
        merged.put(key, previous.configs.get(key));
        mergedAtMs = previous.currentAtMs;
      }
    }
    return new Published(
        merged,
        previous.index,
        listing.scope(),
        newSource,
        mergedAtMs,
        listing.unavailable(),
        revision);
  }

  boolean hasContentsOf(Listing listing) {
    return listing.items().size() == configs.size()
        && listing.items().stream()
            .allMatch(item ->
                configs.containsKey(item.key())
                    && configs.get(item.key()).original().equals(item.content()));
  }

  Published changedTo(Map<String, Config> changed, long changeIndex) {
    return new Published(
        changed, changeIndex, scope, Source.LIVE, currentAtMs, unavailable, revision + 1);
  }

  /** Records that nothing has changed up to an index. */
  Published advancedTo(long laterIndex) {
    return new Published(
        configs, Math.max(index, laterIndex), scope, source, currentAtMs, unavailable, revision);
  }

  /** Records that nothing has changed up to a time. */
  Published confirmedAt(long timeMs) {
    return new Published(
        configs, index, scope, Source.LIVE, Math.max(currentAtMs, timeMs), unavailable, revision);
  }

  Published withScope(String reportedScope) {
    return new Published(configs, index, reportedScope, source, currentAtMs, unavailable, revision);
  }
}
