package invalid.configguardian.spring;

import invalid.configguardian.Live;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The {@code Live<T>} of a properties class, for one injection point. */
final class LiveProperties implements Live<Object> {
  private final PropertiesBean bean;
  private final ReadTracker tracker;
  private final List<Listener<Object>> listeners = new CopyOnWriteArrayList<>();
  private volatile Object delivered;

  LiveProperties(PropertiesBean bean, PropertyReads reads, StartupPeriod startup) {
    this.bean = bean;
    tracker = new ReadTracker(reads, startup, this::isLostInCopy);
    delivered = bean.current();
  }

  /** A bean with a listener is expected to update its copies. */
  private boolean isLostInCopy(String name) {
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
    Object before = delivered;
    Object after = bean.current();
    delivered = after;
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
