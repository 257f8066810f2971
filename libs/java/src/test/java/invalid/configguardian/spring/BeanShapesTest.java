package invalid.configguardian.spring;

import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Integration.Use;
import invalid.configguardian.Live;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.Retention;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.validation.annotation.Validated;

/** Properties classes that post-processors, constructors or validators make special. */
class BeanShapesTest {
  static class Account {
    private String password = "";
    private int retries;
    private final List<String> hosts = new ArrayList<>();

    public String getPassword() {
      return password;
    }

    public void setPassword(String password) {
      this.password = password;
    }

    public int getRetries() {
      return retries;
    }

    public void setRetries(int retries) {
      this.retries = retries;
    }

    public List<String> getHosts() {
      return hosts;
    }
  }

  @ConfigurationProperties("early")
  static class DecryptedEarly extends Account {}

  @ConfigurationProperties("late")
  static class DecryptedLate extends Account {}

  @ConfigurationProperties("replaced")
  record Replaced(String password, int retries) {}

  static class Decryptor implements BeanPostProcessor {
    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
      if (bean instanceof DecryptedEarly account) {
        account.setPassword(decrypt(account.getPassword()));
      }
      return bean;
    }

    /** Writes to the field, as a post-processor does that works by reflection. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
      if (bean instanceof Account account && bean instanceof DecryptedLate) {
        account.password = decrypt(account.password);
      }
      if (bean instanceof Replaced replaced) {
        return new Replaced(decrypt(replaced.password()), replaced.retries());
      }
      return bean;
    }

    private static String decrypt(String text) {
      return text == null ? null : text.replace("encrypted-", "");
    }
  }

  /** Its equals ignores the inherited fields, as that of Lombok's {@code @Data} does. */
  @ConfigurationProperties("inherited")
  static class Inherited extends Account {
    @Override
    public boolean equals(Object other) {
      return other instanceof Inherited;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  @ConfigurationProperties("constructors")
  static class TwoConstructors extends Account {
    TwoConstructors() {}

    TwoConstructors(int retries) {
      setRetries(retries);
    }
  }

  @ConfigurationProperties("trace")
  static class Trace extends Account {}

  @Configuration
  @ConfigurationProperties("enhanced")
  static class Enhanced extends Account {}

  record Blocklist(List<Integer> values) {}

  @Retention(RUNTIME)
  @Constraint(validatedBy = NotBlockedValidator.class)
  @interface NotBlocked {
    String message() default "is blocked";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};
  }

  static class NotBlockedValidator implements ConstraintValidator<NotBlocked, Integer> {
    @Autowired Blocklist blocklist;

    @Override
    public boolean isValid(Integer value, ConstraintValidatorContext context) {
      return !blocklist.values().contains(value);
    }
  }

  @Validated
  @ConfigurationProperties("checked")
  record Checked(@NotBlocked int retries) {}

  record Service(Live<Replaced> replaced, Live<Inherited> inherited, Live<Checked> checked) {}

  @AutoConfigurationPackage
  @EnableConfigurationProperties({
    DecryptedEarly.class,
    DecryptedLate.class,
    Replaced.class,
    Inherited.class,
    TwoConstructors.class,
    Trace.class,
    Checked.class
  })
  @Import({Service.class, Enhanced.class, Decryptor.class})
  static class Application {
    @Bean
    Blocklist blocklist() {
      return new Blocklist(List.of(13));
    }
  }

  private TestApplication app;

  private void start(String json, String... arguments) {
    app = TestApplication.start(Application.class, json, arguments);
  }

  @AfterEach
  void stop() {
    app.close();
  }

  @ParameterizedTest
  @ValueSource(classes = {DecryptedEarly.class, DecryptedLate.class})
  void keepsAPasswordThatAPostProcessorHasDecrypted(Class<? extends Account> type) {
    String config = "{'%s': {'password': 'encrypted-a', 'retries': %d}}";
    String prefix = type.getAnnotation(ConfigurationProperties.class).value();
    start(config.formatted(prefix, 1));

    app.set(config.formatted(prefix, 2));
    assertThat(app.bean(type).getPassword()).isEqualTo("a");
    assertThat(app.use()).isEqualTo(Use.PENDING);

    app.set(config.formatted(prefix, 1));
    assertThat(app.bean(type).getPassword()).isEqualTo("a");
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @Test
  void keepsARecordThatAPostProcessorHasReplaced() {
    start("{'replaced': {'password': 'encrypted-a', 'retries': 1}}");

    app.set("{'replaced': {'password': 'encrypted-a', 'retries': 2}}");

    assertThat(app.bean(Service.class).replaced().get()).isEqualTo(new Replaced("a", 1));
    assertThat(app.use()).isEqualTo(Use.PENDING);
  }

  @Test
  void isPendingOnlyWhileAPostProcessorWouldChangeTheNewValue() {
    start("{'early.password': 'a'}");
    Account account = app.bean(DecryptedEarly.class);

    app.set("{'early.password': 'encrypted-b'}");
    assertThat(account.getPassword()).isEqualTo("a");
    assertThat(app.use()).isEqualTo(Use.PENDING);

    app.set("{'early.password': 'a'}");
    app.set("{'early.password': 'c'}");
    assertThat(account.getPassword()).isEqualTo("c");
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @Test
  void keepsWhatTheApplicationHasAddedToACollection() {
    start("{}");
    app.bean(Trace.class).getHosts().add("a");

    app.set("{'trace.retries': 2}");

    assertThat(app.bean(Trace.class).getHosts()).containsExactly("a");
    assertThat(app.use()).isEqualTo(Use.PENDING);
  }

  @Test
  void callsAListenerIfAndOnlyIfAValueHasChangedWhateverEqualsReturns() {
    start("{}");
    List<Integer> seen = new ArrayList<>();
    app.bean(Service.class).inherited().onChange((before, after) -> seen.add(after.getRetries()));

    app.set("{'inherited.retries': 2}");
    app.set("{'inherited.retries': '2'}");

    assertThat(seen).containsExactly(2);
  }

  @ParameterizedTest
  @ValueSource(classes = {TwoConstructors.class, Trace.class, Enhanced.class})
  void triesAndAppliesAChange(Class<? extends Account> type) {
    String prefix = type.getAnnotation(ConfigurationProperties.class).value();
    start("{}");

    app.set("{'" + prefix + ".retries': 2}");
    app.set("{'" + prefix + ".retries': 'many'}");

    assertThat(app.bean(type).getRetries()).isEqualTo(2);
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @Test
  void injectsBeansIntoAConstraintValidator() {
    start("{}");

    app.set("{'checked.retries': 2}");
    app.set("{'checked.retries': 13}");

    assertThat(app.bean(Service.class).checked().get().retries()).isEqualTo(2);
  }

  @Test
  void createsNoProxyIfLiveBeansAreOffButStillUpdatesALive() {
    start("{}", "--cg.live-beans=false");

    app.set("{'checked.retries': 2}");
    assertThat(app.bean(Service.class).checked().get().retries()).isEqualTo(2);
    assertThat(app.use()).isEqualTo(Use.LIVE);

    app.set("{'checked.retries': 2, 'trace.retries': 2}");
    assertThat(app.bean(Trace.class)).isExactlyInstanceOf(Trace.class);
    assertThat(app.use()).isEqualTo(Use.PENDING);
  }
}
