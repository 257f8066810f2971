package invalid.configguardian.spring;

import invalid.configguardian.Live;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Applies config changes to one singleton with {@code @ConfigurationProperties}, and tracks whether
 * the application has used them, which the client reports to the cluster. {@link PropertyBinding}
 * describes the overridden methods.
 *
 * <ul>
 *   <li>The <em>original</em> is the instance that Spring has created. No change modifies it, so
 *       code that holds it needs a restart.
 *   <li>A <em>copy</em> is a new instance that was bound in a {@link Sandbox}.
 *   <li>The <em>current</em> instance is the original, until a change replaces it with a copy.
 *   <li>A <em>view</em> always reads the current instance. It is an injected {@link Live}, or the
 *       proxy that the application gets in place of the original.
 * </ul>
 *
 * <p>A copy replaces the current instance only if binding alone explains the bean's values: a copy
 * with the <em>accepted</em> properties (before the change) equals the current instance, and the
 * custom post-processors do not modify a copy with the <em>proposed</em> ones (after it). This one
 * check notices decrypted values, calls of setters, modified collections and random values.
 *
 * <p>The thread that creates a bean initializes this object and creates its views. The methods of
 * {@link PropertyBinding} run on the client's listener thread. Any thread reads {@link #current}.
 */
final class PropertiesBean implements PropertyBinding {
  private enum State {
    /** Spring has not finished the original. */
    CREATING,
    /** The current instance has the accepted properties. */
    UP_TO_DATE,
    /** The last change could not replace the current instance, so it needs a restart. */
    FROZEN
  }

  private final String beanName;
  private final PropertiesClass properties;

  /** Whether another bean has asked for this bean itself, and not for a {@code Live} of it. */
  private final BooleanSupplier isInjected;

  private final ApplicationCode code;

  // Each view's ReadTracker needs these two.
  private final PropertyReads reads;
  private final StartupPeriod startup;

  /**
   * The property names that Spring has looked up to bind this bean. It <em>contains</em> exactly
   * those, and also <em>covers</em> their other spellings and the names below them.
   */
  private final PropertyNames names = new PropertyNames();

  private final Map<InjectionPoint, LiveProperties> lives = new ConcurrentHashMap<>();

  /** The changes that the original lacks. */
  private final UnappliedChanges sinceOriginal = new UnappliedChanges();

  private volatile State state = State.CREATING;
  private volatile Object current;

  /** Follows the reads through the proxy. It is null if the bean has no proxy. */
  private volatile ReadTracker proxyTracker;

  PropertiesBean(
      String beanName,
      PropertiesClass properties,
      BooleanSupplier isInjected,
      ApplicationCode code,
      PropertyReads reads,
      StartupPeriod startup) {
    this.beanName = beanName;
    this.properties = properties;
    this.isInjected = isInjected;
    this.code = code;
    this.reads = reads;
    this.startup = startup;
  }

  PropertiesClass properties() {
    return properties;
  }

  Object current() {
    return current;
  }

  void initialize(Object original) {
    current = original;
    forgetPrefix();
    state = State.UP_TO_DATE;
  }

  /**
   * Spring also looks up the prefix itself, which would make the bean depend on every property
   * below it. That is true only of a map.
   */
  private void forgetPrefix() {
    if (!Map.class.isAssignableFrom(properties.type())) {
      names.removeIf(properties.prefix()::equals);
    }
  }

  /**
   * Returns the proxy that Spring injects instead of {@code replaced}, which is the original or an
   * AOP proxy of it.
   */
  Object createProxy(Object replaced) {
    ReadTracker tracker = new ReadTracker(reads, startup, names::covers);
    Object proxy = PropertiesProxy.create(this, tracker, replaced);
    proxyTracker = tracker;
    return proxy;
  }

  /**
   * Each injection point has its own view, so that a read through one does not count for another.
   */
  Live<Object> liveFor(InjectionPoint point) {
    return lives.computeIfAbsent(point, _ -> new LiveProperties(this, reads, startup));
  }

  boolean hasViews() {
    return proxyTracker != null || !lives.isEmpty();
  }

  @Override
  public String description() {
    return properties.type().getSimpleName();
  }

  @Override
  public PropertyNames names() {
    return names;
  }

  /**
   * Includes unbound properties below the prefix, because they fail the binding of a class with
   * {@code ignoreUnknownFields = false}.
   */
  @Override
  public boolean dependsOn(String name) {
    return state != State.CREATING
        && (names.covers(name) || PropertyNames.isAtOrBelow(name, properties.prefix()));
  }

  /** Returns the action that commits the change, by installing a copy or by freezing the bean. */
  @Override
  public Runnable prepare(Sandbox accepted, Sandbox proposed) {
    if (!properties.canCopy()) {
      return this::freeze;
    }
    Object copy = proposed.recording(names, () -> proposed.bind(beanName, properties));
    forgetPrefix();
    boolean canReplace =
        properties.canReplace()
            && isCurrentAsBoundIn(accepted)
            && isUnchangedByPostProcessors(copy, proposed);
    return canReplace ? () -> replaceWith(copy) : this::freeze;
  }

  private boolean isCurrentAsBoundIn(Sandbox accepted) {
    try {
      return BeanComparison.haveSameValues(current, accepted.bind(beanName, properties));
    } catch (RuntimeException noLongerValid) {
      // This must not reject the change, which may be the one that corrects the values.
      return false;
    }
  }

  /**
   * A post-processor may act only on the new values, such as the first encrypted one. It gets a
   * second copy, which is then discarded. If it throws, the next start would fail too.
   */
  private boolean isUnchangedByPostProcessors(Object copy, Sandbox proposed) {
    List<BeanPostProcessor> processors = code.customPostProcessors();
    if (processors.isEmpty()) {
      return true;
    }
    Object processed = proposed.bind(beanName, properties);
    for (BeanPostProcessor processor : processors) {
      Object result = processor.postProcessBeforeInitialization(processed, beanName);
      processed = Objects.requireNonNullElse(result, processed);
    }
    for (BeanPostProcessor processor : processors) {
      Object result = processor.postProcessAfterInitialization(processed, beanName);
      processed = Objects.requireNonNullElse(result, processed);
    }
    return BeanComparison.haveSameValues(copy, ProxyPostProcessor.instanceBehind(processed));
  }

  private void replaceWith(Object copy) {
    current = copy;
    state = State.UP_TO_DATE;
  }

  private void freeze() {
    state = State.FROZEN;
  }

  @Override
  public void afterCommit() throws Exception {
    for (LiveProperties live : lives.values()) {
      live.notifyListeners();
    }
  }

  @Override
  public boolean needsRestart(String name) {
    return (state == State.FROZEN || isOriginalInUse()) && names.covers(name);
  }

  /**
   * With a proxy, no code gets the original. Otherwise it is in use if it was injected, or if there
   * is no {@code Live} through which code could read the bean instead.
   */
  private boolean isOriginalInUse() {
    return proxyTracker == null && (lives.isEmpty() || isInjected.getAsBoolean());
  }

  /** Returns a test of whether the application has read the changed value through a view. */
  @Override
  public BooleanSupplier track(PropertyChange change) {
    if (names.covers(change.name())) {
      sinceOriginal.add(change);
    }
    // No read can prove a use if the views still have the old values, or the bean has not bound
    // this exact property.
    if (state == State.FROZEN || !names.contains(change.name())) {
      return () -> false;
    }
    viewTrackers().forEach(tracker -> tracker.add(change));
    return () -> viewTrackers().stream().anyMatch(tracker -> tracker.hasRead(change));
  }

  @Override
  public List<PropertyChange> unreadSinceStartup() {
    List<PropertyChange> unread = new ArrayList<>();
    viewTrackers().forEach(tracker -> unread.addAll(tracker.unreadSinceStartup()));
    // An ObjectProvider or a lazy bean can get the original long after a change.
    if (isOriginalInUse()) {
      unread.addAll(sinceOriginal.list());
    }
    return unread;
  }

  private List<ReadTracker> viewTrackers() {
    List<ReadTracker> trackers = new ArrayList<>();
    lives.values().forEach(live -> trackers.add(live.tracker()));
    if (proxyTracker != null) {
      trackers.add(proxyTracker);
    }
    return trackers;
  }
}
