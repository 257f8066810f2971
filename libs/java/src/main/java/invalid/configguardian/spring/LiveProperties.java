package invalid.configguardian.spring;

import invalid.configguardian.Live;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The {@code Live<T>} of a properties class, for one injection point. Any thread reads it, and the
 * client's listener thread calls its listeners.
 */
final class LiveProperties implements Live<Object> {
  private final PropertiesBean bean;
  private final ReadTracker tracker;
  private final List<Listener<Object>> listeners = new CopyOnWriteArrayList<>();
  private volatile Object lastNotified;

  LiveProperties(PropertiesBean bean, PropertyReads reads, StartupPeriod startup) {
    this.bean = bean;
    tracker = new ReadTracker(reads, startup, this::mayKeepOldValue);
    lastNotified = bean.current();
  }

  /** A bean that reads at startup may keep the values, unless it has a listener to update them. */
  private boolean mayKeepOldValue(String name) {
    return listeners.isEmpty() && bean.names().covers(name);
  }

  @Override
  public Object get() {
    tracker.onRead();
    return bean.current();
  }

  @Override
  public Subscription onChange(Listener<? super Object> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  ReadTracker tracker() {
    return tracker;
  }

  void notifyListeners() throws Exception {
    Object before = lastNotified;
    Object after = bean.current();
    lastNotified = after;
    if (listeners.isEmpty()) {
      return;
    }
    tracker.markRead();
    if (!BeanComparison.haveSameValues(before, after)) {
      for (Listener<Object> listener : listeners) {
        listener.changed(before, after);
      }
    }
  }
}
