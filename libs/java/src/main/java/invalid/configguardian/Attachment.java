package invalid.configguardian;

import invalid.configguardian.Integration.Handler;
import invalid.configguardian.Integration.Rejection;
import invalid.configguardian.Integration.Snapshot;
import invalid.configguardian.Integration.Use;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Passes changes to a framework's {@link Handler}, which accepts or rejects all configs together.
 * The JSON texts of the configs exist in three versions:
 *
 * <ul>
 *   <li>The <em>requested</em> texts are the published ones, with a rollout's candidates on top.
 *   <li>The <em>running</em> texts are those that the handler has accepted last.
 *   <li>The <em>last good</em> texts are the newest published ones that the handler has accepted.
 * </ul>
 *
 * <p>If the handler rejects a candidate, its trial ends. If it rejects a published change, that
 * change is <em>held back</em>: its configs keep their last good texts, while other configs still
 * change. Each later change tries it again.
 *
 * <p>All methods run on the listener thread.
 */
final class Attachment {
  /** The result of a call of the handler that has failed. */
  private record HandlerError(Applied.Failure kind, String reason, Set<String> keysAtFault) {}

  /** A published change that was rejected. Its configs keep their last good texts together. */
  private record HeldBack(Set<String> keys, HandlerError error) {}

  private final Handler handler;
  private final Store store;
  private final Log log;
  private final List<HeldBack> heldBack = new ArrayList<>();

  private Values values;
  private Map<String, String> requested;
  private Map<String, String> running;
  private final Map<String, String> lastGood;

  /** A handler that has crashed may have applied a part of a change. */
  private boolean hasCrashed;

  Attachment(Handler handler, Snapshot started, Values values, Store store, Log log) {
    this.handler = handler;
    this.store = store;
    this.log = log;
    this.values = values;
    running = started.texts();
    requested = running;
    lastGood = new HashMap<>(running);
    // A halt must not return to a candidate that the service has started with.
    values
        .candidates()
        .keySet()
        .forEach(key -> putOrRemove(lastGood, key, values.publishedText(key)));
    store.setAcceptedTexts(lastGood);
  }

  void update(Values next) {
    if (store.dispatcher.isStopped()) {
      return;
    }
    values = next.withoutEndedTrials();
    Map<String, String> texts = values.texts();
    Set<String> changedKeys = differingKeys(requested, texts);
    requested = texts;
    if (!changedKeys.isEmpty()) {
      applyChange(changedKeys);
    }
    recordGoodTexts();
    store.setAcceptedTexts(lastGood);
    store.applied.setHandlerFailures(findFailures());
    readUses();
  }

  /** Asks the handler which configs are in use, and marks those candidates as used. */
  void readUses() {
    if (store.dispatcher.isStopped()) {
      return;
    }
    Map<String, Use> uses = new HashMap<>();
    try {
      uses.putAll(handler.uses());
    } catch (RuntimeException e) {
      log.warnOnce(
          "uses", "Cannot tell which configs are in use. The handler threw " + Log.describe(e));
      return;
    }
    // Nodes reject a whole report that has an invalid key.
    uses.keySet().removeIf(key -> !Settings.KEY.matcher(key).matches());
    store.usages.setFrameworkUses(uses);
    for (String key : values.candidates().keySet()) {
      if (isRunning(key, requested) && uses.getOrDefault(key, Use.UNREAD).isInEffect()) {
        values.trial(key).markUsed();
      }
    }
  }

  private void applyChange(Set<String> changedKeys) {
    Optional<HandlerError> error = tryToApply(requested, changedKeys);
    List<HeldBack> unrelated =
        heldBack.stream()
            .filter(change -> Collections.disjoint(change.keys(), changedKeys))
            .toList();
    if (error.isPresent() && !unrelated.isEmpty()) {
      // The cause may be an earlier change that is still invalid, and not this one.
      error = tryToApply(withLastGood(unrelated), changedKeys);
    }
    if (error.isEmpty()) {
      return;
    }
    Set<String> publishedKeys = new TreeSet<>(changedKeys);
    publishedKeys.removeAll(values.candidates().keySet());
    boolean includesCandidates = publishedKeys.size() < changedKeys.size();
    if (includesCandidates) {
      rejectCandidates(changedKeys, error.get());
    } else {
      holdBack(publishedKeys, error.get());
    }
  }

  /**
   * Ends the trials of the changed candidates. Published changes that came with them count as not
   * yet tried, so the next update tries them without the candidates.
   */
  private void rejectCandidates(Set<String> changedKeys, HandlerError error) {
    Map<String, String> alreadyTried = new HashMap<>(requested);
    for (String key : changedKeys) {
      Trial trial = values.trial(key);
      if (trial == null) {
        putOrRemove(alreadyTried, key, running.get(key));
      } else {
        trial.reject(key + ": " + error.reason());
      }
    }
    requested = alreadyTried;
    store.refresh();
  }

  /** Holds back a published change, together with the earlier ones that share a config with it. */
  private void holdBack(Set<String> changedKeys, HandlerError error) {
    Set<String> keys = new TreeSet<>(changedKeys);
    for (HeldBack earlier : List.copyOf(heldBack)) {
      if (!Collections.disjoint(earlier.keys(), changedKeys)) {
        keys.addAll(earlier.keys());
        heldBack.remove(earlier);
      }
    }
    heldBack.add(new HeldBack(keys, error));
    log.warn("Keeping the last good values of " + keys + ". " + error.reason());
    // The handler may still run a candidate that was withdrawn.
    if (hasCrashed || !changedKeys.stream().allMatch(key -> isRunning(key, lastGood))) {
      tryToApply(withLastGood(heldBack), changedKeys)
          .ifPresent(last ->
              log.warn(
                  "Cannot return to the last good values. Restart the service. " + last.reason()));
    }
  }

  private Optional<HandlerError> tryToApply(Map<String, String> texts, Set<String> changedKeys) {
    if (texts.equals(running) && !hasCrashed) {
      return Optional.empty();
    }
    Values tried = values;
    try {
      store.dispatcher.callWithTimeout(
          () -> handler.apply(new Snapshot(new TreeMap<>(texts))),
          problem -> changedKeys.forEach(key -> store.dispatcher.blame(key, tried, problem)));
      running = texts;
      hasCrashed = false;
      return Optional.empty();
    } catch (Rejection rejection) {
      return Optional.of(
          new HandlerError(Applied.Failure.PARSE, rejection.getMessage(), rejection.keysAtFault()));
    } catch (Throwable failure) {
      hasCrashed = true;
      String reason = "The handler threw " + Log.describe(failure);
      return Optional.of(new HandlerError(Applied.Failure.LISTENER, reason, Set.of()));
    }
  }

  private Map<String, String> withLastGood(List<HeldBack> changes) {
    Map<String, String> texts = new HashMap<>(requested);
    changes.stream()
        .flatMap(change -> change.keys().stream())
        .filter(key -> values.trial(key) == null)
        .forEach(key -> putOrRemove(texts, key, lastGood.get(key)));
    return texts;
  }

  private void recordGoodTexts() {
    Map<String, String> published = values.publishedTexts();
    heldBack.removeIf(change -> change.keys().stream().allMatch(key -> isRunning(key, published)));
    for (String key : differingKeys(lastGood, published)) {
      if (isRunning(key, published)
          && heldBack.stream().noneMatch(change -> change.keys().contains(key))) {
        putOrRemove(lastGood, key, published.get(key));
      }
    }
  }

  /**
   * Returns the held-back configs that the handler has blamed, or all of a change if it has blamed
   * none. A config that runs an accepted candidate is no failure.
   */
  private Map<String, Applied.Failure> findFailures() {
    Map<String, Applied.Failure> failures = new HashMap<>();
    for (HeldBack change : heldBack) {
      List<String> unapplied =
          change.keys().stream().filter(key -> !isRunning(key, requested)).toList();
      List<String> atFault =
          unapplied.stream().filter(change.error().keysAtFault()::contains).toList();
      (atFault.isEmpty() ? unapplied : atFault)
          .forEach(key -> failures.put(key, change.error().kind()));
    }
    return failures;
  }

  private boolean isRunning(String key, Map<String, String> texts) {
    return Objects.equals(running.get(key), texts.get(key));
  }

  private static Set<String> differingKeys(Map<String, String> first, Map<String, String> second) {
    Set<String> keys = new TreeSet<>(first.keySet());
    keys.addAll(second.keySet());
    keys.removeIf(key -> Objects.equals(first.get(key), second.get(key)));
    return keys;
  }

  private static void putOrRemove(Map<String, String> texts, String key, String text) {
    texts.compute(key, (_, previous) -> text);
  }
}
