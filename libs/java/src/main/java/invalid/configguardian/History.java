package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Keeps ten minutes of samples of the service's work, because the nodes compare the work after a
 * change with the work before it. A {@link Sample} has the running totals of the {@link Meter},
 * which counts requests and jobs, so the work in a period is the difference between two samples.
 *
 * <p>The timer thread adds one each second. The threads that read the event stream and send the
 * reports read them. Times are from the monotonic {@link Clock#nowMs}.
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

  /**
   * Must run several times a second, because the meter takes a long pause between calls for a stall
   * of the process. It stores only one sample a second.
   */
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

  /**
   * Returns the work from a time up to a sample. All counts are 0 if no sample lies between them.
   */
  Json count(long fromMs, Sample last) {
    return last.since(firstBetween(fromMs, last).orElse(last));
  }

  /**
   * Returns a function that counts the work since a change. It ignores the work before {@code
   * warmAtMs}, while the process is still warming up. The function keeps its first sample, so it
   * outlasts the history.
   */
  Supplier<Json> countFrom(Sample atChange, long warmAtMs) {
    // The count starts at the change or, if that was during the warm-up, at the first sample after
    // the warm-up. Until that sample exists, each call looks for it, and counts nothing.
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
