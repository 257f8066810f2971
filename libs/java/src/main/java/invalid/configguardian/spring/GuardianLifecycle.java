package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Ties the client to its application context:
 *
 * <ol>
 *   <li>Before the first bean, {@link #install} begins to record which beans read which properties.
 *   <li>Once the application has started, changes are applied to those beans.
 *   <li>Once it accepts traffic, the client may restart it.
 *   <li>When the context closes, the client sends its <em>goodbye</em>, which tells the nodes that
 *       the shutdown is orderly. An application that never became ready sends none, and counts as
 *       crashed.
 * </ol>
 */
final class GuardianLifecycle implements ApplicationListener<ApplicationEvent>, SmartLifecycle {
  static final String BEAN_NAME = "configGuardianLifecycle";

  private final ConfigurableApplicationContext context;
  private final ImportedConfigs configs;
  private final String program;
  private final StartupPeriod startup = new StartupPeriod();
  private final BindingCollector collector;
  private final RefreshScopedBeans refreshScoped;
  private volatile ConfigUsage usage;
  private volatile boolean isReady;
  private volatile boolean isClosing;

  GuardianLifecycle(
      ConfigurableApplicationContext context, ImportedConfigs configs, String program) {
    this.context = context;
    this.configs = configs;
    this.program = program;
    collector = new BindingCollector(context.getBeanFactory(), configs.reads(), startup);
    refreshScoped = new RefreshScopedBeans(context, configs.reads());
  }

  /** Registers the starter's beans directly, because test slices skip auto-configurations. */
  void install() {
    ConfigurableListableBeanFactory beanFactory = context.getBeanFactory();
    beanFactory.registerSingleton("configGuardian", configs.guardian());
    beanFactory.registerSingleton(BEAN_NAME, this);
    boolean hasLiveBeans =
        context.getEnvironment().getProperty("cg.live-beans", Boolean.class, true);
    beanFactory.registerSingleton(
        "configGuardianProxyPostProcessor",
        new ProxyPostProcessor(beanFactory, collector, hasLiveBeans));
    beanFactory.addBeanPostProcessor(collector);
    LiveResolver.install(beanFactory, collector);
    context.addApplicationListener(this);
    configs.warnAboutNonObjects(configs.values());
    configs.reads().setStartingThread(Thread.currentThread());
    refreshScoped.install();
    configs.reads().narrowLoggingReads();
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    // The events of child contexts arrive here too.
    switch (event) {
      case ApplicationStartedEvent started when context.equals(started.getApplicationContext()) ->
          followChanges();
      case ApplicationReadyEvent ready when context.equals(ready.getApplicationContext()) ->
          isReady = true;
      // Spring Boot sends this after the last listener of ApplicationReadyEvent has returned.
      case AvailabilityChangeEvent<?> change
          when isReady && change.getState() == ReadinessState.ACCEPTING_TRAFFIC -> {
        configs.reads().setStartingThread(null);
        RestartableContext service = new RestartableContext(context, program, () -> isClosing);
        configs.guardian().integration().ready(service);
      }
      case ContextClosedEvent closed when context.equals(closed.getApplicationContext()) ->
          isClosing = true;
      default -> {}
    }
  }

  /** An application can give its events to an executor, but {@link #stop} relies on their order. */
  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  private void followChanges() {
    startup.markStarted();
    configs.reads().markStarted();
    Optional<LogLevels> logLevels = logLevels();
    // Refresh-scoped beans come last, because they may read the others as they are created.
    Supplier<List<PropertyBinding>> bindings =
        () -> {
          List<PropertyBinding> all = collector.bindings();
          logLevels.ifPresent(all::add);
          all.add(refreshScoped);
          return all;
        };
    usage = new ConfigUsage(configs, bindings);
    RebindExclusions.install(context, collector);
    new ChangeApplier(context, configs, bindings, usage).attach();
  }

  private Optional<LogLevels> logLevels() {
    String systemName = LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME;
    String groupsName = LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME;
    if (!context.containsBean(systemName) || !context.containsBean(groupsName)) {
      return Optional.empty();
    }
    try (Sandbox initial = new Sandbox(context, configs.values())) {
      LoggingSystem system = context.getBean(systemName, LoggingSystem.class);
      return Optional.of(
          new LogLevels(system, context.getBean(groupsName, LoggerGroups.class), initial));
    }
  }

  /** Reports a failed start, and ends the connection without a goodbye. */
  void failStart() {
    configs.guardian().integration().startFailed(program);
    configs.guardian().abort();
  }

  ImportedConfigs configs() {
    return configs;
  }

  /** Is empty until the application has started. */
  Optional<ConfigUsage> usage() {
    return Optional.ofNullable(usage);
  }

  /** Stops last, so that the goodbye includes the requests that a graceful shutdown finishes. */
  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }

  @Override
  public boolean isRunning() {
    return true;
  }

  @Override
  public void start() {}

  /** A context can be stopped and started again, so only closing it ends the connection. */
  @Override
  public void stop() {
    Guardian guardian = configs.guardian();
    if (isClosing && isReady) {
      guardian.close();
    } else if (isClosing) {
      guardian.abort();
    }
  }
}
