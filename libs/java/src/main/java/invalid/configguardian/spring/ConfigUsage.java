package invalid.configguardian.spring;

import invalid.configguardian.Integration.Use;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * Decides for each config whether the application uses its current properties. The result is a
 * {@link Use}, which defines the states. Two questions are answered separately, and each needs
 * proof for the favorable answer:
 *
 * <ul>
 *   <li>A config is <em>used</em> if something has read a property of its last change. Otherwise it
 *       is <em>unread</em>.
 *   <li>A config is <em>pending</em> if any reader may still have an old value of a property.
 * </ul>
 *
 * <p>A <em>reader</em> is code that has looked up a property (see {@link PropertyReads}). A
 * <em>binding</em> is a part of the application that can usually be updated after a change (see
 * {@link PropertyBinding}). To <em>commit</em> a change is to apply it to each binding. A
 * <em>pinned</em> property needs a restart even if its change is undone. A change is
 * <em>hidden</em> if a property source with a higher precedence overrides it (see {@link
 * ChangedProperties}).
 *
 * <p>The starting thread creates this object, and the client's listener thread then updates it.
 */
final class ConfigUsage {
  private static final Log log = LogFactory.getLog(ConfigUsage.class);

  /**
   * The client polls {@link #uses} each second, and an application needs a moment to read a new
   * value.
   */
  private static final int POLLS_BEFORE_WARNING = 4;

  /** A config has this use once any of the proofs returns true, and is unread until then. */
  private record Evidence(Use use, List<BooleanSupplier> proofs) {
    Use evaluate() {
      return proofs.stream().anyMatch(BooleanSupplier::getAsBoolean) ? use : Use.UNREAD;
    }
  }

  private final PropertyReads reads;
  private final Supplier<List<PropertyBinding>> bindings;
  private final Map<String, Use> initialUses = new HashMap<>();
  private final UnappliedChanges needingRestart = new UnappliedChanges();

  /** For each changed config, the evidence that a part of its last change is in use. */
  private final Map<String, Evidence> evidence = new HashMap<>();

  private volatile List<String> pendingNames = List.of();
  private int pollsWithSameNames;

  ConfigUsage(ImportedConfigs configs, Supplier<List<PropertyBinding>> bindings) {
    reads = configs.reads();
    this.bindings = bindings;
    configs.keys().forEach(key -> initialUses.put(key, initialUse(configs.values(), key)));
  }

  /**
   * Before its first change, a config is live if any of its properties can change without a
   * restart.
   */
  private Use initialUse(PropertyValues values, String key) {
    if (values.textOf(key) == null) {
      return Use.UNREAD;
    }
    List<PropertyBinding> all = bindings.get();
    boolean hasLiveProperty =
        values.propertiesOf(key).keySet().stream()
            .anyMatch(name ->
                !needsRestart(name, all) && all.stream().anyMatch(it -> it.dependsOn(name)));
    return hasLiveProperty ? Use.LIVE : Use.STARTUP;
  }

  /**
   * Whether the property's old value may stay in use: in a reader that cannot be updated ({@code
   * reads.kept()}), or in a binding.
   */
  private boolean needsRestart(String name, List<PropertyBinding> all) {
    return reads.kept().covers(name)
        || all.stream().anyMatch(binding -> binding.needsRestart(name));
  }

  /**
   * Pins the properties that were read since the last commit. A bean that was created in that time
   * has read the changed values and keeps them, so an undo must not end their wait for a restart.
   */
  void beforeCommit() {
    PropertyNames recent = reads.recent();
    reads.resetRecent();
    needingRestart.pin(recent);
  }

  /**
   * Records the candidates with which the application has started, given as their differences from
   * the published configs. A candidate is used once one of those properties is read, unless that
   * property may be hidden.
   */
  synchronized void recordStartedWith(ChangedProperties candidates) {
    for (String key : candidates.keys()) {
      List<PropertyChange> changes = candidates.certainIn(key);
      evidence.put(key, new Evidence(initialUses.get(key), List.of(() -> wasAnyRead(changes))));
    }
  }

  /**
   * Nothing can read a removed property. If all changes are removals, it is therefore enough that a
   * reader would have read one.
   */
  private boolean wasAnyRead(List<PropertyChange> changes) {
    boolean onlyRemoves = changes.stream().allMatch(change -> change.after() == null);
    List<PropertyNames> readers = new ArrayList<>(List.of(reads.kept()));
    bindings.get().forEach(binding -> readers.add(binding.names()));
    for (PropertyNames reader : readers) {
      Predicate<String> wasRead = onlyRemoves ? reader::wouldHaveRead : reader::contains;
      if (changes.stream().map(PropertyChange::name).anyMatch(wasRead)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Records a change that the bindings have applied. Only a property that no other source hides can
   * prove its use.
   */
  synchronized void recordCommitted(ChangedProperties changes) {
    // A read during the commit may have returned the previous value.
    needingRestart.pin(reads.recent());
    changes.keys().forEach(key -> evidence.put(key, new Evidence(Use.LIVE, new ArrayList<>())));
    List<PropertyBinding> all = bindings.get();
    for (PropertyChange change : changes.visible()) {
      List<BooleanSupplier> proofs = track(change, all);
      if (!changes.maybeHidden().contains(change)) {
        evidence.get(change.key()).proofs().addAll(proofs);
      }
    }
    // A pending property may override one of the hidden ones. Removing it would then uncover the
    // changed value instead of the one in use, so it is pinned.
    PropertyNames hiddenNames = new PropertyNames();
    changes.hidden().forEach(change -> hiddenNames.add(change.name()));
    needingRestart.pin(hiddenNames);
  }

  /** Returns the checks that can prove that the application uses the new value. */
  private List<BooleanSupplier> track(PropertyChange change, List<PropertyBinding> all) {
    List<BooleanSupplier> proofs = new ArrayList<>();
    if (needsRestart(change.name(), all)) {
      needingRestart.add(change);
      // After an undo, the value that the reader has kept is current again, which counts as a use.
      proofs.add(() -> !needingRestart.contains(change));
    }
    for (PropertyBinding binding : all) {
      if (binding.dependsOn(change.name())) {
        proofs.add(binding.track(change));
      }
    }
    return proofs;
  }

  /**
   * Records changes that could not be applied, as when a library has wrapped the property sources.
   * All of them need a restart.
   */
  synchronized void recordUnapplied(List<PropertyChange> changes) {
    // Evidence without proofs always evaluates to UNREAD.
    changes.forEach(change -> evidence.put(change.key(), new Evidence(Use.LIVE, List.of())));
    changes.forEach(needingRestart::add);
  }

  synchronized Map<String, Use> uses() {
    Map<String, Use> uses = new HashMap<>(initialUses);
    evidence.forEach((key, ofLastChange) -> uses.put(key, ofLastChange.evaluate()));
    List<PropertyChange> pending = new ArrayList<>(needingRestart.list());
    bindings.get().forEach(binding -> pending.addAll(binding.unreadSinceStartup()));
    for (String key : pending.stream().map(PropertyChange::key).distinct().toList()) {
      uses.put(key, uses.get(key) == Use.LIVE ? Use.LIVE_AND_PENDING : Use.PENDING);
    }
    warnOnce(pending.stream().map(PropertyChange::toString).distinct().sorted().toList());
    return uses;
  }

  /** The properties that wait for a restart, each as "NAME in KEY". */
  List<String> pendingNames() {
    return pendingNames;
  }

  /** Warns when the same properties have been pending for {@link #POLLS_BEFORE_WARNING} polls. */
  private void warnOnce(List<String> names) {
    pollsWithSameNames = names.equals(pendingNames) ? pollsWithSameNames + 1 : 0;
    pendingNames = names;
    if (pollsWithSameNames == POLLS_BEFORE_WARNING && !names.isEmpty()) {
      log.warn("Restart the application to use these changed properties: " + names);
    }
  }
}
