package invalid.configguardian.spring;

import invalid.configguardian.Integration;
import invalid.configguardian.Integration.Rejection;
import invalid.configguardian.Integration.Snapshot;
import invalid.configguardian.Integration.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/** Tries each change on copies, and commits it only if everything binds. */
final class ChangeApplier implements Integration.Handler {
  private static final Log log = LogFactory.getLog(ChangeApplier.class);

  /** A change that has passed its checks. */
  private record Plan(
      PropertyValues values,
      List<String> keys,
      List<PropertyChange> changes,
      Set<PropertyChange> maybeHidden,
      List<PropertyBinding> bindings,
      List<Runnable> commits) {}

  private final ConfigurableApplicationContext context;
  private final Connection connection;
  private final Supplier<List<PropertyBinding>> bindings;
  private final ConfigUsage usage;
  private PropertyValues accepted;

  ChangeApplier(
      ConfigurableApplicationContext context,
      Connection connection,
      Supplier<List<PropertyBinding>> bindings,
      ConfigUsage usage) {
    this.context = context;
    this.connection = connection;
    this.bindings = bindings;
    this.usage = usage;
    accepted = connection.values();
  }

  @Override
  public Map<String, Use> uses() {
    return usage.uses();
  }

  @Override
  public void apply(Snapshot snapshot) throws Rejection {
    PropertyValues next = new PropertyValues(snapshot.texts());
    List<String> keys = accepted.changedKeys(next, connection.keys());
    if (keys.isEmpty() || !context.isActive()) {
      return;
    }
    connection.warnAboutNonObjects(next);
    // Validation finds its provider and messages through the thread's class loader.
    ClassLoader previous = ClassUtils.overrideThreadContextClassLoader(context.getClassLoader());
    try {
      if (areSourcesReplaced()) {
        usage.recordUnapplied(changesTo(next, keys));
        accepted = next;
      } else {
        tryAndCommit(next);
      }
    } finally {
      ClassUtils.overrideThreadContextClassLoader(previous);
    }
  }

  /**
   * A library that wraps the sources, for example to decrypt them, would be bypassed by the
   * sandbox.
   */
  private boolean areSourcesReplaced() {
    return connection.sources().stream()
        .<PropertySource<?>>map(
            it -> context.getEnvironment().getPropertySources().get(it.getName()))
        .anyMatch(source -> source != null && !(source instanceof GuardianPropertySource));
  }

  private void tryAndCommit(PropertyValues next) throws Rejection {
    PropertyValues previous = accepted;
    Plan plan = prepare(next);
    try {
      commit(plan);
    } catch (Rejection rejection) {
      // The application's own code has failed after the commit.
      try {
        commit(prepare(previous));
      } catch (Rejection second) {
        log.error("Could not restore the previous properties. " + second.getMessage());
      }
      throw rejection;
    }
    if (!plan.changes().isEmpty()) {
      log.info("Changed properties: " + plan.changes());
    }
  }

  private Plan prepare(PropertyValues next) throws Rejection {
    List<String> keys = accepted.changedKeys(next, connection.keys());
    try (Sandbox sandbox = new Sandbox(context, next)) {
      List<PropertyChange> changes =
          changesTo(next, keys).stream().filter(change -> !sandbox.isHidden(change)).toList();
      List<PropertyBinding> affected =
          bindings.get().stream().filter(it -> !keysAffecting(it, changes).isEmpty()).toList();
      List<Runnable> commits = new ArrayList<>();
      for (PropertyBinding binding : affected) {
        try {
          commits.add(binding.prepare(sandbox));
        } catch (RuntimeException failure) {
          throw rejection(binding, changes, failure);
        }
      }
      Set<PropertyChange> maybeHidden =
          changes.stream().filter(sandbox::mayBeInReplacedList).collect(Collectors.toSet());
      return new Plan(next, keys, changes, maybeHidden, affected, commits);
    }
  }

  private void commit(Plan plan) throws Rejection {
    usage.beforeCommit();
    connection.commit(plan.values());
    accepted = plan.values();
    plan.commits().forEach(Runnable::run);
    usage.recordCommitted(plan.keys(), plan.changes(), plan.maybeHidden());
    Rejection first = null;
    for (PropertyBinding binding : plan.bindings()) {
      try {
        binding.afterCommit();
      } catch (Exception failure) {
        // The others still run, because this commit may be the one that restores their values.
        first = first == null ? rejection(binding, plan.changes(), failure) : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }

  private List<PropertyChange> changesTo(PropertyValues next, List<String> keys) {
    return keys.stream().flatMap(key -> accepted.changes(next, key).stream()).toList();
  }

  private static Rejection rejection(
      PropertyBinding binding, List<PropertyChange> changes, Exception failure) {
    String reason =
        "%s cannot take the change: %s"
            .formatted(binding.description(), BindingFailures.describe(failure));
    return new Rejection(reason, keysAffecting(binding, changes));
  }

  private static Set<String> keysAffecting(PropertyBinding binding, List<PropertyChange> changes) {
    Set<String> keys = new TreeSet<>();
    for (PropertyChange change : changes) {
      if (binding.dependsOn(change.name())) {
        keys.add(change.key());
      }
    }
    return keys;
  }
}
