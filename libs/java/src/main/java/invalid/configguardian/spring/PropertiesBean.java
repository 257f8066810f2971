package invalid.configguardian.spring;

import invalid.configguardian.Live;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.InjectionPoint;

/** A singleton with {@code @ConfigurationProperties}. Each change binds a new instance of it. */
final class PropertiesBean implements PropertyBinding {
  private final String beanName;
  private final PropertiesClass properties;
  private final BooleanSupplier isInjected;
  private final PropertyReads reads;
  private final StartupPeriod startup;
  private final PropertyNames names = new PropertyNames();
  private final Map<InjectionPoint, LiveProperties> lives = new ConcurrentHashMap<>();
  private final UnappliedChanges sinceOriginal = new UnappliedChanges();
  private volatile Object current;
  private volatile ReadTracker proxyReads;
  private volatile boolean isModified;

  PropertiesBean(
      String beanName,
      PropertiesClass properties,
      BooleanSupplier isInjected,
      PropertyReads reads,
      StartupPeriod startup) {
    this.beanName = beanName;
    this.properties = properties;
    this.isInjected = isInjected;
    this.reads = reads;
    this.startup = startup;
  }

  PropertiesClass properties() {
    return properties;
  }

  /** Receives the names that Spring looks up as it binds the bean. */
  PropertyNames names() {
    return names;
  }

  Object current() {
    return current;
  }

  void initialize(Object instance) {
    current = instance;
    forgetPrefix();
  }

  /** Spring also looks up the prefix itself, which would cover properties that nothing binds. */
  private void forgetPrefix() {
    if (!Map.class.isAssignableFrom(properties.type())) {
      names.removeIf(properties.prefix()::equals);
    }
  }

  Object createProxy() {
    ReadTracker tracker = new ReadTracker(reads, startup, names::covers);
    Object proxy = PropertiesProxy.create(this, tracker);
    proxyReads = tracker;
    return proxy;
  }

  boolean hasProxy() {
    return proxyReads != null;
  }

  /** A new instance would lose what the application has set, so the current one stays. */
  void markModified() {
    isModified = true;
  }

  /** Each injection point has its own, so that one reader cannot vouch for another. */
  Live<Object> liveFor(InjectionPoint point) {
    return lives.computeIfAbsent(point, unused -> new LiveProperties(this, reads, startup));
  }

  @Override
  public String description() {
    return properties.type().getSimpleName();
  }

  /** An unknown property fails a class with {@code ignoreUnknownFields = false}. */
  @Override
  public boolean dependsOn(String name) {
    return current != null
        && (names.covers(name) || PropertyNames.isAtOrBelow(name, properties.prefix()));
  }

  @Override
  public Runnable prepare(Sandbox sandbox) {
    if (!properties.canCopy()) {
      return () -> {};
    }
    Object next = sandbox.recording(names, () -> sandbox.bind(beanName, properties));
    forgetPrefix();
    return () -> {
      if (properties.canReplace() && !isModified) {
        current = next;
      }
    };
  }

  @Override
  public void afterCommit() throws Exception {
    for (LiveProperties live : lives.values()) {
      live.notifyListeners();
    }
  }

  @Override
  public boolean needsRestart(String name) {
    return (isOriginalInUse() || isModified) && names.covers(name);
  }

  private boolean isOriginalInUse() {
    return proxyReads == null && (lives.isEmpty() || isInjected.getAsBoolean());
  }

  @Override
  public BooleanSupplier track(PropertyChange change) {
    if (!names.covers(change.name())) {
      return () -> false;
    }
    sinceOriginal.add(change);
    trackers().forEach(tracker -> tracker.add(change));
    return () -> trackers().stream().anyMatch(tracker -> tracker.hasRead(change));
  }

  @Override
  public List<PropertyChange> unreadSinceStartup() {
    List<PropertyChange> unread = new ArrayList<>();
    trackers().forEach(tracker -> unread.addAll(tracker.unreadSinceStartup()));
    // A provider or a lazy bean can get the original long after a change.
    if (isOriginalInUse()) {
      unread.addAll(sinceOriginal.list());
    }
    return unread;
  }

  private List<ReadTracker> trackers() {
    List<ReadTracker> trackers = new ArrayList<>();
    lives.values().forEach(live -> trackers.add(live.tracker()));
    if (proxyReads != null) {
      trackers.add(proxyReads);
    }
    return trackers;
  }
}
