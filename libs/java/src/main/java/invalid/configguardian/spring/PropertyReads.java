package invalid.configguardian.spring;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Attributes each read of a property to its <em>reader</em>, which is represented by the set of
 * names that it has read:
 *
 * <ul>
 *   <li>A properties bean in creation has its own set, because the starter can update that bean.
 *   <li>The <em>scoped</em> beans, those with {@code @RefreshScope}, share a set, because they are
 *       created again after a change.
 *   <li>All other reads go to {@link #kept}: the reader may keep the value until a restart.
 * </ul>
 *
 * <p>Code that calls a properties bean while another bean is created, or during the startup, may
 * <em>copy</em> its values, which counts as reading all its properties. Reads by Actuator and
 * Spring Cloud that only list or compare the properties are <em>inspections</em>, and do not count.
 *
 * <p>Each read is recorded on the thread that makes it. The client's listener thread uses the
 * results.
 */
@SuppressWarnings("ThreadLocalUsage") // Each application has its own, and removes its entries.
final class PropertyReads implements GuardianPropertySource.ReadListener {
  /** Receives the reads of the current thread while it creates a bean. */
  private static final class Creation {
    final String beanName;
    final BooleanSupplier isInProgress;
    final PropertyNames reader;

    /** The reads to ignore, once each. See {@link PropertyReads#expect}. */
    final List<String> expectedReads = new ArrayList<>();

    Creation(String beanName, BooleanSupplier isInProgress, PropertyNames reader) {
      this.beanName = beanName;
      this.isInProgress = isInProgress;
      this.reader = reader;
    }
  }

  private final PropertyNames kept = new PropertyNames();

  /** A stack for each thread, because creating one bean can create others. Null if it is empty. */
  private final ThreadLocal<Deque<Creation>> creations = new ThreadLocal<>();

  private final AtomicInteger creationCount = new AtomicInteger();
  private final ThreadLocal<List<String>> captured = new ThreadLocal<>();
  private volatile PropertyNames recent = new PropertyNames();
  private volatile Supplier<PropertyNames> scopedReader = () -> null;
  private volatile Thread startingThread;
  private volatile boolean hasStarted;

  /** The properties that need a restart. */
  PropertyNames kept() {
    return kept;
  }

  /** The properties that were read, and may have been kept, since {@link #resetRecent}. */
  PropertyNames recent() {
    return recent;
  }

  void resetRecent() {
    recent = new PropertyNames();
  }

  /** Takes a function that returns the reader for a scoped bean in creation, or else null. */
  void setScopedReader(Supplier<PropertyNames> reader) {
    scopedReader = reader;
  }

  /** Takes the thread that runs the application's startup code, and null once that has ended. */
  void setStartingThread(Thread thread) {
    startingThread = thread;
  }

  /** Corrects what was recorded of Spring Boot's own reads, before the first bean is created. */
  void narrowLoggingReads() {
    // LogLevels updates the levels.
    kept.removeIf(name -> PropertyNames.isAtOrBelow(name, LogLevels.PREFIX));
    // These are flags, but an application may use them as prefixes too.
    kept.markScalar("debug");
    kept.markScalar("trace");
  }

  void markStarted() {
    hasStarted = true;
  }

  @Override
  public void onRead(String name, boolean exists) {
    List<String> capture = captured.get();
    if (capture != null) {
      capture.add(name);
      return;
    }
    // A singleton and a scoped bean can be in creation together, if one of them needs the other.
    PropertyNames scoped = scopedReader.get();
    if (scoped != null) {
      scoped.add(name);
    }
    Creation creation = currentCreation();
    if (creation != null) {
      recent.add(name);
      if (!creation.expectedReads.remove(name)) {
        creation.reader.add(name);
      }
    } else if (scoped == null && !isAlreadyKept(name)) {
      onUnattributedRead(name, exists);
    }
  }

  /** Whether recording the read would change nothing. This saves a slow walk of the stack. */
  private boolean isAlreadyKept(String name) {
    return kept.has(name) && recent.has(name);
  }

  private void onUnattributedRead(String name, boolean exists) {
    if (!isInspection(exists)) {
      kept.add(name);
      recent.add(name);
    } else if (Callers.isSpringCloudRebinder()) {
      // Spring Cloud rebinds a bean that already needs a restart. The bean now has the changed
      // value, so undoing the change must not end its wait for the restart.
      recent.add(name);
    }
  }

  /** Walking the stack is too slow for the thousands of missing names that a startup looks up. */
  private boolean isInspection(boolean exists) {
    return (exists || hasStarted) && Callers.isInspector();
  }

  /** Records that a bean in creation, or startup code, may keep values from a properties bean. */
  void onCopy(Predicate<String> copiedNames) {
    PropertyNames scoped = scopedReader.get();
    if (scoped != null) {
      scoped.include(copiedNames);
    }
    Creation creation = currentCreation();
    if (creation != null) {
      recent.include(copiedNames);
      creation.reader.include(copiedNames);
    } else if (isStartupCode()) {
      keep(copiedNames);
    }
  }

  /** Records that a singleton in creation, or startup code, may keep values from a scoped bean. */
  void onCopyFromScopedBean(Predicate<String> copiedNames) {
    if (currentCreation() != null || isStartupCode()) {
      keep(copiedNames);
    }
  }

  /** A scoped bean is created again after a change, so its constructor is not startup code. */
  private boolean isStartupCode() {
    return Thread.currentThread().equals(startingThread) && scopedReader.get() == null;
  }

  private void keep(Predicate<String> copiedNames) {
    kept.include(copiedNames);
    recent.include(copiedNames);
  }

  /** Returns the names that the action reads, without attributing them to anyone. */
  List<String> capture(Runnable action) {
    List<String> names = new ArrayList<>();
    captured.set(names);
    try {
      action.run();
      return names;
    } finally {
      captured.remove();
    }
  }

  /**
   * Ignores one read of each of the names by the bean in creation. Spring makes those reads to
   * inject {@code @Value} fields, which the starter can update.
   */
  void expect(String beanName, List<String> names) {
    Creation creation = currentCreation();
    if (creation != null && creation.beanName.equals(beanName)) {
      creation.expectedReads.addAll(names);
    }
  }

  /** Whether any thread is creating a singleton. It is fast enough for every use of a value. */
  boolean isAnyBeanInCreation() {
    return creationCount.get() > 0;
  }

  void beginCreation(String beanName, BooleanSupplier isInProgress, PropertyNames reader) {
    if (creations.get() == null) {
      creations.set(new ArrayDeque<>());
    }
    creations.get().push(new Creation(beanName, isInProgress, reader));
    creationCount.incrementAndGet();
  }

  void endCreation(String beanName) {
    Creation creation = currentCreation();
    if (creation != null && creation.beanName.equals(beanName)) {
      pop();
    }
  }

  /** Spring does not announce a failed creation, so such entries are dropped here. */
  private Creation currentCreation() {
    for (Deque<Creation> stack = creations.get(); stack != null; stack = creations.get()) {
      if (stack.element().isInProgress.getAsBoolean()) {
        return stack.element();
      }
      pop();
    }
    return null;
  }

  private void pop() {
    creations.get().pop();
    creationCount.decrementAndGet();
    if (creations.get().isEmpty()) {
      creations.remove();
    }
  }
}
