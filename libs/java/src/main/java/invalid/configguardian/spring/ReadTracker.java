package invalid.configguardian.spring;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Follows the reads through one {@code Live} or proxy, to learn whether a change is in use. A
 * change is <em>unread</em> until the next read. If the last read was during the {@link
 * StartupPeriod}, the reader has probably kept the old value, so an unread change waits for a
 * restart.
 *
 * <p>The application's threads record reads, and the client's listener thread adds changes.
 */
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
  private volatile boolean hasReadLatestChange;

  /**
   * {@code copiedNames} matches the properties whose values startup code or a bean in creation may
   * keep if it reads through this tracker.
   */
  ReadTracker(PropertyReads reads, BooleanSupplier isStartingUp, Predicate<String> copiedNames) {
    this.reads = reads;
    this.isStartingUp = isStartingUp;
    this.copiedNames = copiedNames;
  }

  /** Call this before reading the value, so that an old value never counts as the new one. */
  void onRead() {
    // Most reads have nothing new to record, and must stay fast.
    if (!hasReadLatestChange || lastRead != LastRead.AFTER_STARTUP || reads.isAnyBeanInCreation()) {
      recordRead();
    }
  }

  private void recordRead() {
    reads.onCopy(copiedNames);
    if ((!hasReadLatestChange || lastRead != timeOfThisRead()) && !Callers.isInspector()) {
      markRead();
    }
  }

  synchronized void markRead() {
    unread.clear();
    lastRead = timeOfThisRead();
    hasReadLatestChange = true;
  }

  private LastRead timeOfThisRead() {
    return isStartingUp.getAsBoolean() ? LastRead.AT_STARTUP : LastRead.AFTER_STARTUP;
  }

  synchronized void add(PropertyChange change) {
    unread.add(change);
    hasReadLatestChange = false;
  }

  boolean hasRead(PropertyChange change) {
    return lastRead != LastRead.NEVER && !unread.contains(change);
  }

  /** As in the other SDKs, a value that is read rarely, but after the startup, is not pending. */
  List<PropertyChange> unreadSinceStartup() {
    return lastRead == LastRead.AT_STARTUP ? unread.list() : List.of();
  }
}
