package invalid.configguardian.spring;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Lasts until a minute after the application has started. */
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
