package invalid.configguardian;

import java.util.Comparator;
import java.util.Optional;
import java.util.TreeSet;

/** Moves only when it is advanced. Every random delay has its minimum. */
final class ManualClock implements Clock {
  private record Scheduled(long atMs, long sequence, Runnable task) {}

  private final TreeSet<Scheduled> timers =
      new TreeSet<>(
          Comparator.comparingLong(Scheduled::atMs).thenComparingLong(Scheduled::sequence));
  private long nowMs;
  private long lastSequence;

  @Override
  public synchronized long nowMicros() {
    return 1000 * nowMs;
  }

  @Override
  public long wallTimeMs() {
    return 1_700_000_000_000L + nowMs();
  }

  @Override
  public long jitterMs(long minMs, long maxMs) {
    return minMs;
  }

  @Override
  public synchronized Timer schedule(long delayMs, Runnable task) {
    Scheduled scheduled = new Scheduled(nowMs + Math.max(0, delayMs), ++lastSequence, task);
    timers.add(scheduled);
    return () -> remove(scheduled);
  }

  /** Runs the timers that are due in order, each at its own time. */
  void advance(long durationMs) {
    long endMs = nowMs() + durationMs;
    for (var due = moveToNextTimer(endMs); due.isPresent(); due = moveToNextTimer(endMs)) {
      due.get().run();
    }
  }

  synchronized int timerCount() {
    return timers.size();
  }

  private synchronized Optional<Runnable> moveToNextTimer(long endMs) {
    if (timers.isEmpty() || timers.first().atMs() > endMs) {
      nowMs = endMs;
      return Optional.empty();
    }
    Scheduled next = timers.pollFirst();
    nowMs = next.atMs();
    return Optional.of(next.task());
  }

  private synchronized void remove(Scheduled scheduled) {
    timers.remove(scheduled);
  }
}
