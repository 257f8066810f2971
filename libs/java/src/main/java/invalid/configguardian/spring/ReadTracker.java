package invalid.configguardian.spring;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Follows the reads through one {@code Live} or proxy, to learn whether a change is in use. */
final class ReadTracker {
  private enum LastRead {
    NEVER,
    AT_STARTUP,
    AFTER_STARTUP
  }

  private final PropertyReads reads;
  private final BooleanSupplier isStartingUp;
  private final Predicate<String> copiedNames;
  private final UnappliedChanges unread = new UnappliedChanges();
  private volatile LastRead lastRead = LastRead.NEVER;
  private volatile boolean isCurrent;

  /** Startup code and beans in creation are taken to keep the values of {@code copiedNames}. */
  ReadTracker(PropertyReads reads, BooleanSupplier isStartingUp, Predicate<String> copiedNames) {
    this.reads = reads;
    this.isStartingUp = isStartingUp;
    this.copiedNames = copiedNames;
  }

  /** Call this before reading the value, so that an old value never counts as the new one. */
  void onRead() {
    if (!isCurrent || lastRead != LastRead.AFTER_STARTUP || reads.isAnyBeanInCreation()) {
      recordRead();
    }
  }

  private void recordRead() {
    reads.onCopy(copiedNames);
    if ((!isCurrent || lastRead != phase()) && !Callers.isInspector()) {
      markRead();
    }
  }

  synchronized void markRead() {
    unread.clear();
    lastRead = phase();
    isCurrent = true;
  }

  private LastRead phase() {
    return isStartingUp.getAsBoolean() ? LastRead.AT_STARTUP : LastRead.AFTER_STARTUP;
  }

  synchronized void add(PropertyChange change) {
    unread.add(change);
    isCurrent = false;
  }

  boolean hasRead(PropertyChange change) {
    return lastRead != LastRead.NEVER && !unread.contains(change);
  }

  /** As in the other SDKs, a value that is read rarely, but after the startup, is not pending. */
  List<PropertyChange> unreadSinceStartup() {
    return lastRead == LastRead.AT_STARTUP ? unread.list() : List.of();
  }
}
