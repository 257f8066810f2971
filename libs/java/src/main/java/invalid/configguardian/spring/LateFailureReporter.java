package invalid.configguardian.spring;

import org.springframework.boot.SpringBootExceptionReporter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/**
 * Reports a start that fails in a listener of {@code ApplicationReadyEvent}, for which Spring Boot
 * sends no {@code ApplicationFailedEvent}. After that event, the connection has already ended.
 */
final class LateFailureReporter implements SpringBootExceptionReporter, Ordered {
  /** Null if the start has failed before the context was created. */
  private final ConfigurableApplicationContext context;

  LateFailureReporter(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Spring Boot stops at the first reporter that has explained the failure to the user. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public boolean reportException(Throwable failure) {
    if (context != null
        && context.isActive()
        && context.getBeanFactory().getSingleton(GuardianLifecycle.BEAN_NAME)
            instanceof GuardianLifecycle lifecycle) {
      lifecycle.failStart();
    }
    return false;
  }
}
