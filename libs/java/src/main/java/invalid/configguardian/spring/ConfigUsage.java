package invalid.configguardian.spring;

import invalid.configguardian.Integration.Use;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/** Decides for each config whether the application uses its current properties. */
final class ConfigUsage {
  private static final Log log = LogFactory.getLog(ConfigUsage.class);

  /** The client polls each second, and an application needs a moment to read a new value. */
  private static final int POLLS_BEFORE_WARNING = 4;

  private final PropertyReads reads;
  private final Supplier<List<PropertyBinding>> bindings;
  private final Map<String, Use> initialUses = new HashMap<>();
  private final UnappliedChanges needingRestart = new UnappliedChanges();

  /** For each changed config, the tests of whether a part of its last change is in use. */
  private final Map<String, List<BooleanSupplier>> evidence = new HashMap<>();

  private volatile List<String> pendingNames = List.of();
  private int pollsWithSameNames;

  ConfigUsage(Connection connection, Supplier<List<PropertyBinding>> bindings) {
    reads = connection.reads();
    this.bindings = bindings;
    connection.keys().forEach(key -> initialUses.put(key, initialUse(connection.values(), key)));
  }

  private Use initialUse(PropertyValues values, String key) {
    if (values.textOf(key) == null) {
      return Use.UNREAD;
    }
    List<PropertyBinding> all = bindings.get();
    boolean hasLiveProperty =
        values.propertiesOf(key).keySet().stream()
            .anyMatch(
                name ->
                    !needsRestart(name, all) && all.stream().anyMatch(it -> it.dependsOn(name)));
    return hasLiveProperty ? Use.LIVE : Use.STARTUP;
  }

  private boolean needsRestart(String name, List<PropertyBinding> all) {
    return reads.kept().covers(name)
        || all.stream().anyMatch(binding -> binding.needsRestart(name));
  }

  /** A bean that was created since the last commit keeps its values, even after an undo. */
  void beforeCommit() {
    PropertyNames recent = reads.recent();
    reads.resetRecent();
    needingRestart.pin(recent);
  }

  /** Reading a binding proves nothing about the changes in {@code maybeHidden}. */
  synchronized void recordCommitted(
      List<String> keys, List<PropertyChange> changes, Set<PropertyChange> maybeHidden) {
    // A read during the commit may have returned the previous value.
    needingRestart.pin(reads.recent());
    keys.forEach(key -> evidence.put(key, new ArrayList<>()));
    List<PropertyBinding> all = bindings.get();
    for (PropertyChange change : changes) {
      List<BooleanSupplier> tests = new ArrayList<>();
      if (needsRestart(change.name(), all)) {
        needingRestart.add(change);
        tests.add(() -> !needingRestart.contains(change));
      }
      for (PropertyBinding binding : all) {
        if (binding.dependsOn(change.name())) {
          tests.add(binding.track(change));
        }
      }
      if (!maybeHidden.contains(change)) {
        evidence.get(change.key()).addAll(tests);
      }
    }
  }

  synchronized void recordUnapplied(List<PropertyChange> changes) {
    changes.forEach(change -> evidence.put(change.key(), List.of()));
    changes.forEach(needingRestart::add);
  }

  synchronized Map<String, Use> uses() {
    Map<String, Use> uses = new HashMap<>(initialUses);
    evidence.forEach(
        (key, tests) -> {
          boolean isUsed = tests.stream().anyMatch(BooleanSupplier::getAsBoolean);
          uses.put(key, isUsed ? Use.LIVE : Use.UNREAD);
        });
    List<PropertyChange> pending = new ArrayList<>(needingRestart.list());
    bindings.get().forEach(binding -> pending.addAll(binding.unreadSinceStartup()));
    for (String key : pending.stream().map(PropertyChange::key).distinct().toList()) {
      boolean isAlsoLive = evidence.containsKey(key) && uses.get(key) == Use.LIVE;
      uses.put(key, isAlsoLive ? Use.LIVE_AND_PENDING : Use.PENDING);
    }
    warnOnce(pending.stream().map(PropertyChange::toString).distinct().sorted().toList());
    return uses;
  }

  /** The properties that wait for a restart, each as "NAME in KEY". */
  List<String> pendingNames() {
    return pendingNames;
  }

  private void warnOnce(List<String> names) {
    pollsWithSameNames = names.equals(pendingNames) ? pollsWithSameNames + 1 : 0;
    pendingNames = names;
    if (pollsWithSameNames == POLLS_BEFORE_WARNING && !names.isEmpty()) {
      log.warn("Restart the application to use these changed properties: " + names);
    }
  }
}
