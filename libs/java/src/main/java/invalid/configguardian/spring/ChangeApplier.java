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
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/**
 * Applies each change completely or not at all, on the client's listener thread:
 *
 * <ol>
 *   <li><em>Prepare</em>: each affected {@link PropertyBinding} computes its new state in a {@link
 *       Sandbox}, which the application cannot see. A failure rejects the change.
 *   <li><em>Commit</em>: the property sources and the bindings switch to the new state.
 *   <li>The application's own code runs, such as listeners. If it fails, the previous properties
 *       are committed again, and the change is rejected.
 * </ol>
 */
final class ChangeApplier implements Integration.Handler {
  private static final Log log = LogFactory.getLog(ChangeApplier.class);

  /** A change that has passed its checks. */
  private record Plan(
      PropertyValues values,
      ChangedProperties changes,
      List<PropertyBinding> bindings,
      List<Runnable> commits) {}

  private final ConfigurableApplicationContext context;
  private final ImportedConfigs configs;
  private final Supplier<List<PropertyBinding>> bindings;
  private final ConfigUsage usage;

  /** The properties of the last change that was not rejected. */
  private PropertyValues accepted;

  ChangeApplier(
      ConfigurableApplicationContext context,
      ImportedConfigs configs,
      Supplier<List<PropertyBinding>> bindings,
      ConfigUsage usage) {
    this.context = context;
    this.configs = configs;
    this.bindings = bindings;
    this.usage = usage;
    accepted = configs.values();
  }

  /** Follows changes from now on. The application may have started with a rollout's candidates. */
  void attach() {
    Integration integration = configs.guardian().integration();
    PropertyValues published = new PropertyValues(integration.publishedSnapshot().texts());
    usage.recordStartedWith(changesSince(published));
    integration.attach(configs.initialSnapshot(), this);
  }

  private ChangedProperties changesSince(PropertyValues published) {
    if (areSourcesReplaced()) {
      return ChangedProperties.allVisible(published, accepted, configs.keys());
    }
    try (Sandbox sandbox = new Sandbox(context, accepted)) {
      return ChangedProperties.between(published, accepted, configs.keys(), sandbox);
    }
  }

  @Override
  public Map<String, Use> uses() {
    return usage.uses();
  }

  @Override
  public void apply(Snapshot snapshot) throws Rejection {
    PropertyValues next = new PropertyValues(snapshot.texts());
    List<String> keys = accepted.changedKeys(next, configs.keys());
    if (keys.isEmpty() || !context.isActive()) {
      return;
    }
    configs.warnAboutNonObjects(next);
    // Validation finds its provider and messages through the thread's class loader.
    ClassLoader previous = ClassUtils.overrideThreadContextClassLoader(context.getClassLoader());
    try {
      if (areSourcesReplaced()) {
        usage.recordUnapplied(accepted.changes(next, keys));
        accepted = next;
      } else {
        tryAndCommit(next);
      }
    } finally {
      ClassUtils.overrideThreadContextClassLoader(previous);
    }
  }

  /**
   * Whether a library has wrapped the property sources, for example to decrypt them. A sandbox
   * would bypass the wrappers, so changes cannot be tried, and wait for a restart.
   */
  private boolean areSourcesReplaced() {
    return configs.sources().stream()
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
    if (!plan.changes().visible().isEmpty()) {
      log.info("Changed properties: " + plan.changes().visible());
    }
  }

  private Plan prepare(PropertyValues next) throws Rejection {
    try (Sandbox before = new Sandbox(context, accepted);
        Sandbox after = new Sandbox(context, next)) {
      ChangedProperties changes = ChangedProperties.between(accepted, next, configs.keys(), after);
      List<PropertyBinding> affected =
          bindings.get().stream().filter(it -> !keysAffecting(it, changes).isEmpty()).toList();
      List<Runnable> commits = new ArrayList<>();
      for (PropertyBinding binding : affected) {
        try {
          commits.add(binding.prepare(before, after));
        } catch (RuntimeException failure) {
          throw rejection(binding, changes, failure);
        }
      }
      return new Plan(next, changes, affected, commits);
    }
  }

  private void commit(Plan plan) throws Rejection {
    usage.beforeCommit();
    configs.commit(plan.values());
    accepted = plan.values();
    plan.commits().forEach(Runnable::run);
    usage.recordCommitted(plan.changes());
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

  private static Rejection rejection(
      PropertyBinding binding, ChangedProperties changes, Exception failure) {
    String reason =
        "%s cannot take the change: %s"
            .formatted(binding.description(), BindingFailures.describe(failure));
    return new Rejection(reason, keysAffecting(binding, changes));
  }

  private static Set<String> keysAffecting(PropertyBinding binding, ChangedProperties changes) {
    Set<String> keys = new TreeSet<>();
    for (PropertyChange change : changes.visible()) {
      if (binding.dependsOn(change.name())) {
        keys.add(change.key());
      }
    }
    return keys;
  }
}
