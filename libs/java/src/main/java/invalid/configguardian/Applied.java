package invalid.configguardian;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks how far the service has applied the published values, and which of them have failed. The
 * <em>index</em> is the position in the cluster's log up to which all listeners have run. {@link
 * AppliedReporter} sends both to the nodes. It is thread-safe.
 */
final class Applied {
  private static final int MAX_FAILURES = 20;

  /** A report has only the kind of a failure, because its text could quote a secret. */
  enum Failure {
    /** A parser or a framework has rejected the value. */
    PARSE,
    /** The service's code has thrown or timed out while it applied the value. */
    LISTENER
  }

  /** The failures of parsers and listeners by config, with the oldest first. */
  private final Map<String, Failure> bindingFailures = new LinkedHashMap<>();

  /** The configs that a framework's handler has rejected. Each update replaces the whole map. */
  private Map<String, Failure> handlerFailures = Map.of();

  private long index;
  private volatile Runnable onChange = () -> {};

  /** The action must not block. It runs whenever there is something new to report. */
  void onChange(Runnable action) {
    onChange = action;
  }

  synchronized long index() {
    return index;
  }

  synchronized void advance(long appliedIndex, boolean hasNewConfigs) {
    index = appliedIndex;
    if (hasNewConfigs) {
      onChange.run();
    }
  }

  synchronized void fail(String key, Failure kind) {
    if (bindingFailures.get(key) != kind) {
      bindingFailures.remove(key);
      bindingFailures.put(key, kind);
      onChange.run();
    }
  }

  synchronized void clearFailures(Predicate<String> isApplied) {
    if (bindingFailures.keySet().removeIf(isApplied)) {
      onChange.run();
    }
  }

  synchronized void setHandlerFailures(Map<String, Failure> failures) {
    if (!handlerFailures.equals(failures)) {
      handlerFailures = new TreeMap<>(failures);
      onChange.run();
    }
  }

  /** Returns the latest failures, as a report lists them. */
  synchronized List<Map<String, String>> describeFailures() {
    Map<String, Failure> all = new LinkedHashMap<>(bindingFailures);
    all.putAll(handlerFailures);
    return all.entrySet().stream()
        .skip(Math.max(0, all.size() - MAX_FAILURES))
        .map(failure ->
            Map.of(
                "key",
                failure.getKey(),
                "kind",
                failure.getValue().name().toLowerCase(Locale.ROOT)))
        .toList();
  }
}
