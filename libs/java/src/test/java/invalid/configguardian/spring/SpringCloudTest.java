package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Integration.Use;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

class SpringCloudTest {
  @RefreshScope
  static class Pool {
    private final int size;

    Pool(@Value("${pool.size:1}") int size) {
      this.size = size;
    }

    public int size() {
      return size;
    }
  }

  /** Has chained setters, as Lombok's {@code @Accessors(chain = true)} generates them. */
  static class Routing {
    private final List<String> hosts = new ArrayList<>();
    private int retries;

    public List<String> getHosts() {
      return hosts;
    }

    public int getRetries() {
      return retries;
    }

    public Routing setRetries(int retries) {
      this.retries = retries;
      return this;
    }
  }

  @ConfigurationProperties("live")
  static class LiveRouting extends Routing {}

  @AutoConfigurationPackage
  @ImportAutoConfiguration({
    RefreshAutoConfiguration.class,
    ConfigurationPropertiesRebinderAutoConfiguration.class
  })
  @EnableConfigurationProperties(LiveRouting.class)
  @Import(Pool.class)
  static class Application {
    @Bean
    @ConfigurationProperties("fixed")
    Routing fixed() {
      return new Routing();
    }
  }

  @Import(Application.class)
  static class CopyInConstructor {
    final int size;

    CopyInConstructor(Pool pool) {
      size = pool.size();
    }
  }

  @Import(Application.class)
  static class CopyInRunner implements ApplicationRunner {
    final Pool pool;
    int size;

    CopyInRunner(Pool pool) {
      this.pool = pool;
    }

    @Override
    public void run(ApplicationArguments arguments) {
      size = pool.size();
    }
  }

  private static void rebind(TestApplication app) {
    app.bean(ConfigurationPropertiesRebinder.class).rebind();
  }

  @Test
  void refreshesAScopedBean() {
    try (TestApplication app = TestApplication.start(Application.class, "{}")) {
      app.set("{'pool.size': 2}");

      assertThat(app.bean(Pool.class).size()).isEqualTo(2);
      assertThat(app.use()).isEqualTo(Use.LIVE);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {CopyInConstructor.class, CopyInRunner.class})
  void refreshesAScopedBeanThatStartupCodeHasCalledAndIsAlsoPending(Class<?> source) {
    try (TestApplication app = TestApplication.start(source, "{}")) {
      app.set("{'pool.size': 2}");

      assertThat(app.bean(Pool.class).size()).isEqualTo(2);
      assertThat(app.use()).isEqualTo(Use.LIVE_AND_PENDING);
    }
  }

  @Test
  void keepsTheRebinderAwayFromALiveJavaBean() {
    String config = "{'live': {'hosts': ['a'], 'retries': %d}}";
    try (TestApplication app = TestApplication.start(Application.class, config.formatted(1))) {
      LiveRouting routing = app.bean(LiveRouting.class);
      Iterator<String> openIterator = routing.getHosts().iterator();

      rebind(app);
      // The iterator throws if the list was emptied for a moment.
      assertThat(openIterator.next()).isEqualTo("a");

      app.set(config.formatted(2));
      assertThat(routing.getRetries()).isEqualTo(2);
      assertThat(app.use()).isEqualTo(Use.LIVE);
    }
  }

  @Test
  void keepsTheApplicationsOwnExclusionsFromRebinding() {
    String argument = "--spring.cloud.refresh.never-refreshable=fixed";
    try (TestApplication app = TestApplication.start(Application.class, "{}", argument)) {
      app.set("{'fixed.retries': 2}");
      rebind(app);

      assertThat(app.context().getBean("fixed", Routing.class).getRetries()).isZero();
    }
  }

  @Test
  void staysPendingAfterAnUndoIfTheRebinderHasAppliedTheWithdrawnValue() {
    try (TestApplication app = TestApplication.start(Application.class, "{'fixed.retries': 1}")) {
      app.set("{'fixed.retries': 2}");
      rebind(app);
      app.set("{'fixed.retries': 1}");

      assertThat(app.context().getBean("fixed", Routing.class).getRetries()).isEqualTo(2);
      assertThat(app.use()).isEqualTo(Use.PENDING);
    }
  }
}
