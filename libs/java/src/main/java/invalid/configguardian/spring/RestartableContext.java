package invalid.configguardian.spring;

import invalid.configguardian.Integration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/** Drains an application through Spring Boot's readiness state, and then ends its process. */
final class RestartableContext implements Integration.Restartable {
  private static final Log log = LogFactory.getLog(RestartableContext.class);

  private final ConfigurableApplicationContext context;
  private final String program;
  private final BooleanSupplier isClosing;

  /** An application that refused traffic for its own reasons must keep refusing it. */
  private boolean wasAcceptingTraffic;

  RestartableContext(
      ConfigurableApplicationContext context, String program, BooleanSupplier isClosing) {
    this.context = context;
    this.program = program;
    this.isClosing = isClosing;
  }

  /** Unlike the command line, the main class is the same for all instances and versions. */
  static String programOf(SpringApplication application) {
    Class<?> mainClass = application.getMainApplicationClass();
    return mainClass == null ? "" : mainClass.getName();
  }

  @Override
  public String program() {
    return program;
  }

  @Override
  public void refuseTraffic(List<String> keys) {
    if (isClosing.getAsBoolean()) {
      return;
    }
    log.info("Refusing traffic, to restart with the changed configs " + keys);
    ApplicationAvailability availability =
        context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
    wasAcceptingTraffic =
        availability == null
            || availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC;
    AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
  }

  @Override
  public void acceptTraffic() {
    if (wasAcceptingTraffic && !isClosing.getAsBoolean()) {
      log.info("Accepting traffic again, because the restart is canceled or postponed");
      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
    }
  }

  /** Closing the context interrupts the client's threads, so it needs a thread of its own. */
  @Override
  public void exit() {
    if (!isClosing.getAsBoolean()) {
      Thread thread = new Thread(this::closeAndExit, "config-guardian-restart");
      thread.setDaemon(false);
      thread.start();
    }
  }

  private void closeAndExit() {
    log.info("Exiting, so that the supervisor starts the application with the changed configs");
    try {
      context.close();
    } finally {
      System.exit(0);
    }
  }
}
