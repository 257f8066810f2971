package invalid.configguardian;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/** The SDK's only source of time and jitter, so that tests can replace both. */
interface Clock {
  /** A task that is waiting for its time. */
  interface Timer {
    void cancel();
  }

  /** Returns the monotonic time since an arbitrary origin. It is never negative. */
  long nowMicros();

  long wallTimeMs();

  long jitterMs(long minMs, long maxMs);

  /** Runs a task on another thread. The task must not block, because all timers share a thread. */
  Timer schedule(long delayMs, Runnable task);

  default long nowMs() {
    return nowMicros() / 1000;
  }

  /** Waits until the future is complete or the time is up. */
  default void await(CompletableFuture<?> future, long timeoutMs) throws InterruptedException {
    CountDownLatch done = new CountDownLatch(timeoutMs > 0 ? 1 : 0);
    Timer timer = schedule(timeoutMs, done::countDown);
    try {
      var _ = future.whenComplete((result, failure) -> done.countDown());
      done.await();
    } finally {
      timer.cancel();
    }
  }

  default void sleep(long durationMs) throws InterruptedException {
    await(new CompletableFuture<>(), durationMs);
  }
}
