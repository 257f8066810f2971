package invalid.configguardian;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Tracks how far the service has applied the published values, and which of them have failed. */
final class Applied {
  private static final int MAX_FAILURES = 20;

  /** A report has only the kind of a failure, because its text could quote a secret. */
  enum Failure {
    PARSE,
    LISTENER
  }

  /** The oldest failure comes first. */
  private final Map<String, Failure> bindingFailures = new LinkedHashMap<>();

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
        .map(
            failure ->
                Map.of(
                    "key",
                    failure.getKey(),
                    "kind",
                    failure.getValue().name().toLowerCase(Locale.ROOT)))
        .toList();
  }
}
