package invalid.configguardian;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Runs work in the background on request. Requests that arrive before it starts are merged. */
final class CoalescedTask {
  private enum Phase {
    IDLE,
    WAITING,
    RUNNING,
    RUNNING_AND_REQUESTED
  }

  private final Background background;
  private final Clock clock;
  private final long retryDelayMs;
  private final BooleanSupplier work;
  private Phase phase = Phase.IDLE;
  private boolean isStopped;
  private CompletableFuture<Void> lastRun = CompletableFuture.completedFuture(null);
  private Clock.Timer timer = () -> {};

  /** The work returns whether it has succeeded, and is repeated until it does. */
  CoalescedTask(Background background, Clock clock, long retryDelayMs, BooleanSupplier work) {
    this.background = background;
    this.clock = clock;
    this.retryDelayMs = retryDelayMs;
    this.work = work;
  }

  void request() {
    requestAfter(0);
  }

  synchronized void requestAfter(long delayMs) {
    if (phase == Phase.IDLE) {
      startAfter(delayMs);
    } else if (phase == Phase.RUNNING) {
      phase = Phase.RUNNING_AND_REQUESTED;
    }
  }

  /** Unlike {@link #request}, this also cuts short the delay of an earlier request or a retry. */
  synchronized void requestNow() {
    if (phase == Phase.WAITING) {
      timer.cancel();
      startAfter(0);
    } else {
      request();
    }
  }

  /** Starts no further work, and returns a future that is complete once none is running. */
  synchronized CompletableFuture<Void> stop() {
    isStopped = true;
    return lastRun;
  }

  private synchronized void startAfter(long delayMs) {
    phase = Phase.WAITING;
    if (delayMs == 0) {
      background.execute(this::run);
    } else {
      timer = clock.schedule(delayMs, () -> background.execute(this::run));
    }
  }

  private void run() {
    synchronized (this) {
      // A timer can fire just before it is canceled, so two threads may get here.
      if (isStopped || phase != Phase.WAITING) {
        return;
      }
      phase = Phase.RUNNING;
      lastRun = new CompletableFuture<>();
    }
    boolean hasSucceeded = false;
    try {
      hasSucceeded = work.getAsBoolean();
    } finally {
      finish(hasSucceeded);
    }
  }

  private synchronized void finish(boolean hasSucceeded) {
    lastRun.complete(null);
    if (background.isStopped()) {
      return;
    }
    if (!hasSucceeded) {
      startAfter(retryDelayMs);
    } else if (phase == Phase.RUNNING_AND_REQUESTED) {
      startAfter(0);
    } else {
      phase = Phase.IDLE;
    }
  }
}
