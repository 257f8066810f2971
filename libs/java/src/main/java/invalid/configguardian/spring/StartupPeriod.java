package invalid.configguardian.spring;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Returns true until a minute after the application has started. Code that reads a value only in
 * this period is assumed to keep it.
 */
final class StartupPeriod implements BooleanSupplier {
  private static final Duration LENGTH = Duration.ofMinutes(1);

  private volatile Long startedAtNanos;

  void markStarted() {
    startedAtNanos = System.nanoTime();
  }

  @Override
  public boolean getAsBoolean() {
    Long startedAt = startedAtNanos;
    return startedAt == null || System.nanoTime() - startedAt < LENGTH.toNanos();
  }
}
