package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import java.util.Optional;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/** Hands the connection to the new context, or ends it without a goodbye if the start fails. */
final class GuardianApplicationListener
    implements ApplicationListener<SpringApplicationEvent>, Ordered {
  private ConfigurableEnvironment environment;
  private Optional<ImportedConfigs> configs = Optional.empty();

  /** Runs before the configs are loaded, because any later listener can fail the start. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void onApplicationEvent(SpringApplicationEvent event) {
    // A parent context's listeners also get the events of its children.
    if (!event.getSpringApplication().getListeners().contains(this)) {
      return;
    }
    if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
      environment = prepared.getEnvironment();
      configs = Optional.empty();
    } else if (event instanceof ApplicationContextInitializedEvent initialized) {
      ConfigurableApplicationContext context = initialized.getApplicationContext();
      configs = ImportedConfigs.claimFrom(context.getEnvironment());
      configs.ifPresent(claimed -> claimed.verifyImport(context.getEnvironment()));
      String program = RestartableContext.programOf(event.getSpringApplication());
      configs.ifPresent(claimed -> new GuardianLifecycle(context, claimed, program).install());
    } else if (event instanceof ApplicationFailedEvent && environment != null) {
      configs
          .or(() -> ImportedConfigs.claimFrom(environment))
          .ifPresent(claimed -> endFailedStart(claimed.guardian(), event.getSpringApplication()));
    }
  }

  private static void endFailedStart(Guardian guardian, SpringApplication application) {
    guardian.integration().startFailed(RestartableContext.programOf(application));
    guardian.abort();
  }
}
