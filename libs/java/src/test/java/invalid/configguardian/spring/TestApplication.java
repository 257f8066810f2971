package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import invalid.configguardian.Integration.Use;
import invalid.configguardian.TestGuardian;
import java.util.List;
import java.util.Map;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;

/** An application named {@code shop}, whose configs a test sets in memory. */
record TestApplication(TestGuardian guardian, ConfigurableApplicationContext context)
    implements AutoCloseable {
  /** Takes the config {@code shop} as JSON with single quotes. */
  static TestApplication start(Class<?> source, String json, String... arguments) {
    TestGuardian guardian = Guardian.fromValues(Map.of("shop", json.replace('\'', '"')));
    ImportedConfigs configs = new ImportedConfigs(guardian);
    StandardEnvironment environment = new StandardEnvironment();
    ConfigSelection selection = new ConfigSelection(List.of("shop"), configs.values());
    configs
        .addSources(selection.sourcesFor(List.of("test")))
        .forEach(environment.getPropertySources()::addLast);
    SpringApplication application = application(source);
    application.setEnvironment(environment);
    return new TestApplication(guardian, application.run(arguments));
  }

  static SpringApplication application(Class<?> source) {
    SpringApplication application = new SpringApplication(source);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setBannerMode(Banner.Mode.OFF);
    application.setLogStartupInfo(false);
    application.setRegisterShutdownHook(false);
    return application;
  }

  void set(String json) {
    set("shop", json);
  }

  void set(String key, String json) {
    guardian.set(Map.of(key, json.replace('\'', '"')));
  }

  Use use() {
    return use("shop");
  }

  Use use(String key) {
    return bean(GuardianLifecycle.class).usage().orElseThrow().uses().get(key);
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  @Override
  public void close() {
    context.close();
  }
}
