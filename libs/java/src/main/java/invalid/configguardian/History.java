package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Keeps ten minutes of the {@link Meter}'s running totals, because the nodes compare the work after
 * a change with the work before it. The work in a period is the difference between two samples. The
 * timer thread adds one each second, and the watcher and the reporters read them.
 */
final class History {
  private static final long SAMPLE_INTERVAL_MS = 1000;

  /** Ten minutes are 600 intervals, which need a sample at both ends. */
  private static final int MAX_SAMPLES = 601;

  private final Meter meter;
  private final Deque<Sample> samples = new ArrayDeque<>();

  History(Meter meter) {
    this.meter = meter;
  }

  synchronized void start() {
    meter.start();
    samples.add(meter.sample());
  }

  /** Runs several times a second, as the meter requires, but stores only one sample a second. */
  synchronized void tick(long nowMs) {
    meter.countTime();
    if (nowMs - samples.getLast().atMs() < SAMPLE_INTERVAL_MS) {
      return;
    }
    meter.countUnansweredRequests();
    samples.add(meter.sample());
    if (samples.size() > MAX_SAMPLES) {
      samples.removeFirst();
    }
  }

  Sample now() {
    return meter.sample();
  }

  /** Returns the last sample at or before a time, or else the oldest one. */
  synchronized Sample at(long timeMs) {
    return samples.stream()
        .filter(sample -> sample.atMs() <= timeMs)
        .reduce(samples.getFirst(), (earlier, later) -> later);
  }

  /** Returns the work from a time up to a sample. It is empty if no sample lies between them. */
  Json count(long fromMs, Sample last) {
    return last.since(firstBetween(fromMs, last).orElse(last));
  }

  /**
   * Returns a function that counts the work since a change. It ignores the work before {@code
   * warmAtMs}, while the process is still warming up. The function keeps its first sample, so it
   * outlasts the history.
   */
  Supplier<Json> countFrom(Sample atChange, long warmAtMs) {
    // After a change during the warm-up, the count is empty until a sample follows the warm-up.
    AtomicReference<Optional<Sample>> first =
        new AtomicReference<>(Optional.of(atChange).filter(sample -> sample.atMs() >= warmAtMs));
    return () -> {
      Sample last = now();
      return last.since(
          first.updateAndGet(known -> known.or(() -> firstBetween(warmAtMs, last))).orElse(last));
    };
  }

  private synchronized Optional<Sample> firstBetween(long fromMs, Sample last) {
    return samples.stream()
        .filter(sample -> sample.atMs() >= fromMs && sample.atMs() < last.atMs())
        .findFirst();
  }
}
