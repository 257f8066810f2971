package invalid.configguardian.spring;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.boot.availability.ReadinessState.ACCEPTING_TRAFFIC;
import static org.springframework.boot.availability.ReadinessState.REFUSING_TRAFFIC;

import invalid.configguardian.Guardian;
import invalid.configguardian.Integration.Use;
import invalid.configguardian.Live;
import invalid.configguardian.testing.FakeNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ObjectUtils;

@ExtendWith(OutputCaptureExtension.class)
class StartupTest {
  @ConfigurationProperties("db")
  record Database(int port) {}

  @EnableConfigurationProperties(Database.class)
  @ImportAutoConfiguration(PropertyPlaceholderAutoConfiguration.class)
  static class Application {
    final Live<Database> database;
    final int retries;

    Application(Live<Database> database, @Value("${retries:0}") int retries) {
      this.database = database;
      this.retries = retries;
    }
  }

  static class AsynchronousEvents {
    @Bean
    ApplicationEventMulticaster applicationEventMulticaster() {
      SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
      multicaster.setTaskExecutor(CompletableFuture.delayedExecutor(1, TimeUnit.HOURS));
      return multicaster;
    }
  }

  record Unregistered(Live<Database> database) {}

  @Test
  void startsWithLocalPropertiesIfTheImportIsOptional() {
    String[] arguments = {"--spring.config.import=optional:guardian:", "--cg.url=", "--db.port=5"};
    try (ConfigurableApplicationContext context =
        TestApplication.application(Application.class).run(arguments)) {
      assertThat(context.getBean(Application.class).database.get().port()).isEqualTo(5);
      assertThat(context.getBean(Guardian.class)).isNotNull();
    }
  }

  @Test
  void failsWithoutAUrlIfTheImportIsRequired() {
    assertThatThrownBy(() ->
            TestApplication.application(Application.class)
                .run("--spring.config.import=guardian:", "--cg.url="))
        .hasMessageContaining("CG_URL");
  }

  @ParameterizedTest
  @CsvSource({
    "db.port, db.port: NumberFormatException",
    "retries, ${retries:0} is not a valid int"
  })
  void reportsAnInvalidPropertyWithoutItsValue(String name, String reason, CapturedOutput output) {
    assertThatThrownBy(() -> TestApplication.start(Application.class, "{'" + name + "': 'sesame'}"))
        .isInstanceOf(RuntimeException.class);

    assertThat(output.getAll()).contains(reason).doesNotContain("sesame");
  }

  /** Replaces each config's source with a wrapper of the same name, as jasypt does. */
  static class WrappedSources extends Application {
    WrappedSources(Live<Database> database) {
      super(database, 0);
    }

    @Bean
    static BeanFactoryPostProcessor wrapper(ConfigurableEnvironment environment) {
      return beanFactory -> {
        MutablePropertySources sources = environment.getPropertySources();
        for (PropertySource<?> source : sources) {
          if (source instanceof GuardianPropertySource) {
            CompositePropertySource wrapper = new CompositePropertySource(source.getName());
            wrapper.addPropertySource(source);
            sources.replace(source.getName(), wrapper);
          }
        }
      };
    }
  }

  @Test
  void omitsAnInvalidValueIfALibraryWrapsTheSources(CapturedOutput output) {
    assertThatThrownBy(() -> TestApplication.start(WrappedSources.class, "{'db.port': 'sesame'}"))
        .isInstanceOf(RuntimeException.class);

    assertThat(output.getAll()).contains("db.port: NumberFormatException").doesNotContain("sesame");
  }

  private static String[] argumentsFor(FakeNode node) {
    return new String[] {
      "--spring.config.import=guardian:" + node.url(),
      "--spring.application.name=shop",
      "--spring.profiles.active=eu",
      "--cg.api-key=" + FakeNode.API_KEY
    };
  }

  @Test
  void startsWithACandidateAndSaysGoodbyeWhenTheContextCloses() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{\"db.port\": 1}"))) {
      node.offer(Map.of("shop-eu", "{\"db.port\": 2}"));
      try (ConfigurableApplicationContext context =
          TestApplication.application(Application.class).run(argumentsFor(node))) {
        Live<Database> database = context.getBean(Application.class).database;
        assertThat(database.get().port()).isEqualTo(2);

        context.stop();
        context.start();
        node.withdraw();
        eventually(() -> assertThat(database.get().port()).isEqualTo(1));
      }
      assertThat(node.lastReport("applied").toString()).contains("\"leaving\":true");
    }
  }

  @Test
  void isPendingAfterAHaltIfItStartedWithACandidateThatNeedsARestart() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{\"retries\": 1}"))) {
      node.offer(Map.of("shop", "{\"retries\": 2}"));
      try (ConfigurableApplicationContext context =
          TestApplication.application(Application.class).run(argumentsFor(node))) {
        ConfigUsage usage = context.getBean(GuardianLifecycle.class).usage().orElseThrow();
        assertThat(context.getBean(Application.class).retries).isEqualTo(2);
        assertThat(usage.uses()).containsEntry("shop", Use.STARTUP);

        node.withdraw();
        eventually(() -> assertThat(usage.uses()).containsEntry("shop", Use.PENDING));
      }
    }
  }

  @Test
  void warnsAboutAConfigThatIsNotAnObjectEvenIfTheStartFails(CapturedOutput output) {
    assertThatThrownBy(() -> TestApplication.start(Unregistered.class, "'db.port: 5'"))
        .isInstanceOf(RuntimeException.class);

    assertThat(output.getAll()).containsOnlyOnce("The config shop is not a JSON object");
  }

  @Test
  void saysGoodbyeIfTheApplicationDeliversEventsAsynchronously() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{}"))) {
      TestApplication.application(AsynchronousEvents.class).run(argumentsFor(node)).close();

      assertThat(node.reports("applied").toString()).contains("\"leaving\":true");
    }
  }

  @Test
  void disconnectsWithoutAGoodbyeIfTheStartFails() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{\"db.port\": \"x\"}"))) {
      assertThatThrownBy(
              () -> TestApplication.application(Application.class).run(argumentsFor(node)))
          .isInstanceOf(RuntimeException.class);

      eventually(() -> assertThat(node.openConnectionCount()).isZero());
      assertThat(node.reports("applied").toString()).doesNotContain("leaving");
    }
  }

  @Test
  void keepsARejectedValueOutOfTheCacheFileEvenAfterAFailedStart(@TempDir Path folder) {
    SpringApplication application = TestApplication.application(Application.class);
    String[] arguments;
    try (FakeNode node = new FakeNode(Map.of("shop", "{\"db.port\": 1}"))) {
      String[] connected =
          ObjectUtils.addObjectToArray(argumentsFor(node), "--cg.cache-file=" + folder + "/cache");
      arguments = ObjectUtils.addObjectToArray(connected, "--cg.wait=1ms");
      ConfigurableApplicationContext running = application.run(connected);
      node.publish(Map.of("shop", "{\"db.port\": 2}"));
      eventually(() -> assertThat(folder.resolve("cache")).exists().content().contains("port\":2"));

      node.publish(Map.of("shop", "{\"db.port\": \"x\"}"));
      eventually(() -> assertThat(node.lastReport("applied").toString()).contains("failures"));
      running.close();
      assertThatThrownBy(() -> application.run(connected)).hasStackTraceContaining("db.port");
    }

    try (ConfigurableApplicationContext context = application.run(arguments)) {
      assertThat(context.getBean(Application.class).database.get().port()).isEqualTo(2);
    }
  }

  private static String[] argumentsWithTurns(FakeNode node) {
    return ObjectUtils.addObjectToArray(
        ObjectUtils.addObjectToArray(argumentsFor(node), "--cg.max-unavailable=25%"),
        "--cg.unready-for=1h");
  }

  @Test
  void reportsAFailedStartToTheRestartTurns() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{\"db.port\": \"x\"}"))) {
      assertThatThrownBy(
              () -> TestApplication.application(Application.class).run(argumentsWithTurns(node)))
          .isInstanceOf(RuntimeException.class);

      assertThat(node.reports("turns/results"))
          .singleElement()
          .asString()
          .contains("\"result\":\"failed\"", "\"kind\":\"start\"");
    }
  }

  @Import({Application.class, ApplicationAvailabilityBean.class})
  static class WithAvailability {}

  @Test
  void refusesTrafficDuringItsTurnUntilTheChangeIsUndone() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{\"retries\": 1}"));
        ConfigurableApplicationContext context =
            TestApplication.application(WithAvailability.class).run(argumentsWithTurns(node))) {
      ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
      node.respondToTurns("{\"status\":\"granted\",\"drain\":true}");

      node.publish(Map.of("shop", "{\"retries\": 2}"));
      eventually(() -> assertThat(availability.getReadinessState()).isEqualTo(REFUSING_TRAFFIC));

      node.publish(Map.of("shop", "{\"retries\": 1}"));
      eventually(() -> assertThat(availability.getReadinessState()).isEqualTo(ACCEPTING_TRAFFIC));
    }
  }

  private static void awaitUnready(FakeNode node, boolean isUnready) {
    eventually(
        () -> assertThat(node.lastReport("applied").get("unready").isTrue()).isEqualTo(isUnready));
  }

  @Test
  void reportsAStartThatFailsInAListenerOfTheReadyEvent() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{}"))) {
      assertThatThrownBy(
              () -> TestApplication.application(FailingWarmUp.class).run(argumentsWithTurns(node)))
          .hasStackTraceContaining("The cache is cold.");

      assertThat(node.reports("turns/results"))
          .singleElement()
          .asString()
          .contains("\"result\":\"failed\"");
      assertThat(node.reports("applied").toString()).doesNotContain("leaving");
    }
  }

  static class FailingWarmUp {
    @Bean
    ApplicationListener<ApplicationReadyEvent> warmUp() {
      return event -> {
        throw new IllegalStateException("The cache is cold.");
      };
    }
  }

  @Test
  void isUnreadyWhileTheApplicationRefusesTraffic() {
    try (FakeNode node = new FakeNode(Map.of("shop", "{}"));
        ConfigurableApplicationContext context =
            TestApplication.application(WithAvailability.class).run(argumentsWithTurns(node))) {
      eventually(() -> assertThat(node.reports("turns/results").toString()).contains("healthy"));
      assertThat(node.reports("applied").toString()).contains("\"unready\":true");
      awaitUnready(node, false);

      AvailabilityChangeEvent.publish(context, REFUSING_TRAFFIC);
      awaitUnready(node, true);

      AvailabilityChangeEvent.publish(context, ACCEPTING_TRAFFIC);
      awaitUnready(node, false);
    }
  }

  @Test
  void staysReadyDuringItsOwnDrainAndKeepsARefusalOfTheApplication() {
    try (TestApplication application = TestApplication.start(WithAvailability.class, "{}")) {
      RestartableContext service = new RestartableContext(application.context(), "", () -> false);
      ApplicationAvailability availability = application.bean(ApplicationAvailability.class);

      service.refuseTraffic(List.of("shop"));
      assertThat(availability.getReadinessState()).isEqualTo(REFUSING_TRAFFIC);
      assertThat(service.isReady()).isTrue();

      AvailabilityChangeEvent.publish(application.context(), REFUSING_TRAFFIC);
      service.acceptTraffic();
      assertThat(availability.getReadinessState()).isEqualTo(REFUSING_TRAFFIC);
      assertThat(service.isReady()).isFalse();

      service.refuseTraffic(List.of("shop"));
      assertThat(service.isReady()).isFalse();
    }
  }

  @Test
  void omitsAValueWithAnUnresolvablePlaceholder(CapturedOutput output) {
    assertThatThrownBy(() -> TestApplication.start(Application.class, "{'retries': 'sesame${x}'}"))
        .isInstanceOf(RuntimeException.class);
    assertThat(output.getAll()).contains("${retries:0}").doesNotContain("sesame");
  }

  @Test
  void explainsALiveWithoutAPropertiesBean() {
    assertThatThrownBy(() -> TestApplication.start(Unregistered.class, "{}"))
        .hasStackTraceContaining("@EnableConfigurationProperties");
  }
}
