package invalid.configguardian.spring;

import invalid.configguardian.Integration;
import java.util.List;
import java.util.Optional;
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

  /** Is empty without Spring Boot's auto-configuration, and there are no readiness probes then. */
  private final Optional<ApplicationAvailability> availability;

  /** An application that refused traffic for its own reasons must keep refusing it. */
  private volatile boolean wasAcceptingTraffic;

  RestartableContext(
      ConfigurableApplicationContext context, String program, BooleanSupplier isClosing) {
    this.context = context;
    this.program = program;
    this.isClosing = isClosing;
    availability =
        Optional.ofNullable(context.getBeanProvider(ApplicationAvailability.class).getIfUnique());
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
  public boolean isReady() {
    return !isClosing.getAsBoolean() && availability.map(this::acceptsTraffic).orElse(true);
  }

  /** Looks past this class's own events, so that a drain does not count as unready. */
  private boolean acceptsTraffic(ApplicationAvailability current) {
    AvailabilityChangeEvent<ReadinessState> last = current.getLastChangeEvent(ReadinessState.class);
    if (last == null) {
      return false;
    }
    return last.getSource() == this
        ? wasAcceptingTraffic
        : last.getState() == ReadinessState.ACCEPTING_TRAFFIC;
  }

  @Override
  public void refuseTraffic(List<String> keys) {
    if (isClosing.getAsBoolean()) {
      return;
    }
    log.info("Refusing traffic, to restart with the changed configs " + keys);
    wasAcceptingTraffic = isReady();
    AvailabilityChangeEvent.publish(context, this, ReadinessState.REFUSING_TRAFFIC);
  }

  @Override
  public void acceptTraffic() {
    if (isReady()) {
      wasAcceptingTraffic = true;
      log.info("Accepting traffic again, because the restart is canceled or postponed");
      AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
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
