package invalid.configguardian.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Waits for something that happens on another thread. */
public final class Eventually {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private Eventually() {}

  /** Repeats the assertions until they pass, and throws their last failure after a minute. */
  public static void eventually(Runnable assertions) {
    long startedAtNanos = System.nanoTime();
    while (true) {
      try {
        assertions.run();
        return;
      } catch (AssertionError failure) {
        long elapsedNanos = System.nanoTime() - startedAtNanos;
        if (elapsedNanos > TIMEOUT.toNanos()) {
          throw failure;
        }
        LockSupport.parkNanos(1_000_000 + elapsedNanos / 20);
      }
    }
  }
}
