package invalid.configguardian;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Real time. All clients share one timer thread, which ends when no timer is left. */
final class SystemClock implements Clock {
  private static final long ORIGIN_NANOS = System.nanoTime();
  private static final ScheduledThreadPoolExecutor TIMERS = createTimers();

  private static ScheduledThreadPoolExecutor createTimers() {
    var timers = new ScheduledThreadPoolExecutor(1, Background.daemonThreads("timer"));
    timers.setRemoveOnCancelPolicy(true);
    timers.setKeepAliveTime(1, TimeUnit.SECONDS);
    timers.allowCoreThreadTimeOut(true);
    return timers;
  }

  @Override
  public long nowMicros() {
    return (System.nanoTime() - ORIGIN_NANOS) / 1000;
  }

  @Override
  public long wallTimeMs() {
    return System.currentTimeMillis();
  }

  @Override
  public long jitterMs(long minMs, long maxMs) {
    return ThreadLocalRandom.current().nextLong(minMs, maxMs + 1);
  }

  @Override
  public Timer schedule(long delayMs, Runnable task) {
    Future<?> scheduled = TIMERS.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    return () -> scheduled.cancel(false);
  }
}
