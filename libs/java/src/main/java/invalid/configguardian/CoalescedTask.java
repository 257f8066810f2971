package invalid.configguardian;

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

  private synchronized void startAfter(long delayMs) {
    phase = Phase.WAITING;
    if (delayMs == 0) {
      background.execute(this::run);
    } else {
      clock.schedule(delayMs, () -> background.execute(this::run));
    }
  }

  private void run() {
    synchronized (this) {
      phase = Phase.RUNNING;
    }
    boolean hasSucceeded = false;
    try {
      hasSucceeded = work.getAsBoolean();
    } finally {
      finish(hasSucceeded);
    }
  }

  private synchronized void finish(boolean hasSucceeded) {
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
