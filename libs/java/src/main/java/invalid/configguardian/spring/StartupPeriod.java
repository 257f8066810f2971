package invalid.configguardian.spring;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Returns true while the application is starting, and for a minute afterwards. Code that reads a
 * config value only in this period is assumed to store it, and so to need a restart to use a new
 * one.
 */
final class StartupPeriod implements BooleanSupplier {
  private static final Duration LENGTH = Duration.ofMinutes(1);

  /** Null while the application is starting. */
  private volatile Long startedAtNanos;

  /** {@link GuardianLifecycle} calls this on Spring's {@code ApplicationStartedEvent}. */
  void markStarted() {
    startedAtNanos = System.nanoTime();
  }

  @Override
  public boolean getAsBoolean() {
    Long startedAt = startedAtNanos;
    return startedAt == null || System.nanoTime() - startedAt < LENGTH.toNanos();
  }
}
