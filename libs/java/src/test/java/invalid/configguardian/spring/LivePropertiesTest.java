package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Integration.Use;
import invalid.configguardian.Live;
import jakarta.validation.constraints.Max;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.aop.interceptor.DebugInterceptor;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.convert.converter.Converter;
import org.springframework.validation.annotation.Validated;

@ExtendWith(OutputCaptureExtension.class)
class LivePropertiesTest {
  private static final String INITIAL =
      "{'checkout.items': 5, 'banner.text': 'Hi', 'retries': 1, 'logging.level.initial': 'debug'}";

  /** The nightly run sets this to 1,000. */
  private static final int CHANGES = Integer.getInteger("changes", 20);

  record Code(String text) {}

  record Retry(int maxAttempts) {}

  static class CodeConverter implements Converter<String, Code> {
    @Override
    public Code convert(String text) {
      return new Code(text.toUpperCase(Locale.ROOT));
    }
  }

  @Validated
  @ConfigurationProperties("checkout")
  record Checkout(
      @Max(10_000) int items,
      int mirror,
      @DefaultValue("2s") Duration timeout,
      Code code,
      Retry retry,
      @DefaultValue Map<String, Integer> limits) {}

  @ConfigurationProperties("routing")
  record Routing(List<String> hosts, List<Route> routes, Map<Integer, String> pages) {}

  record Route(String path, int weight) {}

  record Router(Live<Routing> routing) {}

  @ConfigurationProperties("banner")
  static class Banner {
    private String text = "default";
    private int width;

    public String getText() {
      return text;
    }

    public void setText(String text) {
      this.text = text;
    }

    public int getWidth() {
      return width;
    }

    public void setWidth(int width) {
      this.width = width;
    }
  }

  @Validated
  @ConfigurationProperties("basket")
  static class Basket {
    @Max(100)
    private int size = 10;

    public int getSize() {
      return size;
    }

    public void setSize(int size) {
      this.size = size;
    }
  }

  static class Shop {
    final Live<Checkout> checkout;
    final Banner banner;

    @Value("${retries:3}")
    int retries;

    Shop(Live<Checkout> checkout, Banner banner) {
      this.checkout = checkout;
      this.banner = banner;
    }
  }

  @AutoConfigurationPackage
  @EnableConfigurationProperties({Checkout.class, Banner.class, Basket.class, Routing.class})
  @Import({Shop.class, Router.class})
  static class Application {
    @Bean
    @ConfigurationPropertiesBinding
    static CodeConverter codeConverter() {
      return new CodeConverter();
    }

    @Bean
    static BeanNameAutoProxyCreator aspect() {
      BeanNameAutoProxyCreator creator = new BeanNameAutoProxyCreator();
      creator.setBeanNames("basket-*");
      creator.setInterceptorNames("advice");
      return creator;
    }

    @Bean
    static DebugInterceptor advice() {
      return new DebugInterceptor();
    }
  }

  private static TestApplication app;
  private static Shop shop;

  @BeforeAll
  static void start() {
    app = TestApplication.start(Application.class, INITIAL, "--banner.width=80");
    shop = app.bean(Shop.class);
  }

  @AfterAll
  static void stop() {
    app.close();
  }

  @BeforeEach
  void reset() {
    app.set(INITIAL);
    app.set("application", "{}");
    assertThat(shop.checkout.get().items()).isEqualTo(5);
    assertThat(shop.banner.getText()).isEqualTo("Hi");
    assertThat(app.bean(Basket.class).getSize()).isEqualTo(10);
    assertThat(app.bean(Router.class).routing().get().hosts()).isNull();
  }

  @Test
  void updatesRecordsJavaBeansAndFieldsWithTheApplicationsConverters() {
    app.set(
        "{'checkout': {'timeout': '5s', 'code': 'eu', 'limits': {'a': 1}}, 'banner.text': 'Yo',"
            + " 'retries': 7}");

    assertThat(shop.checkout.get())
        .isEqualTo(new Checkout(0, 0, Duration.ofSeconds(5), new Code("EU"), null, Map.of("a", 1)));
    assertThat(shop.banner.getText()).isEqualTo("Yo");
    assertThat(shop.retries).isEqualTo(7);
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @Test
  void addsNoBeanThatCannotBeLookedUp() {
    assertThat(app.context().getBeansOfType(Object.class)).containsValue(shop);
  }

  @Test
  void returnsRemovedPropertiesToTheirDefaults() {
    app.set("{}");

    assertThat(shop.checkout.get().items()).isZero();
    assertThat(shop.banner.getText()).isEqualTo("default");
    assertThat(shop.retries).isEqualTo(3);
  }

  @Test
  void followsPlaceholdersIntoOtherConfigs() {
    app.set("{'banner.text': '${greeting:none}'}");
    app.set("application", "{'greeting': 'Hello'}");

    assertThat(shop.banner.getText()).isEqualTo("Hello");
    assertThat(app.use("application")).isEqualTo(Use.LIVE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "checkout.items": 987654           | checkout.items violates Max
          "checkout.timeout": "987654x"      | checkout.timeout: IllegalArgumentException
          "retries": "987654x"               | Shop.retries cannot take the change: NumberFormat
          "logging.level.shop": "987654x"    | logging.level.shop: IllegalArgumentException
          """)
  void rejectsAWholeChangeWithoutQuotingValues(String bad, String reason, CapturedOutput output) {
    app.set("{'banner.text': 'Yo', " + bad + "}");

    assertThat(shop.banner.getText()).isEqualTo("Hi");
    assertThat(shop.checkout.get().items()).isEqualTo(5);
    assertThat(shop.retries).isEqualTo(1);
    assertThat(output.getAll()).contains(reason).doesNotContain("987654");
  }

  @Test
  void restoresRemovedLogLevels() {
    LoggingSystem logging = app.bean(LoggingSystem.class);
    logging.setLogLevel("fromFile", LogLevel.WARN);
    app.set("{'logging.level': {'fromFile': 'trace', 'sql': 'error'}}");

    assertThat(configuredLevel("fromFile")).isEqualTo(LogLevel.TRACE);
    assertThat(configuredLevel("org.hibernate.SQL")).isEqualTo(LogLevel.ERROR);
    assertThat(configuredLevel("initial")).isNull();

    app.set("{}");
    assertThat(configuredLevel("fromFile")).isEqualTo(LogLevel.WARN);
    assertThat(configuredLevel("org.hibernate.SQL")).isNull();
  }

  private static LogLevel configuredLevel(String logger) {
    return app.bean(LoggingSystem.class).getLoggerConfiguration(logger).getConfiguredLevel();
  }

  @Test
  void countsAChangeAsUsedOnlyOnceItIsRead() {
    app.set(INITIAL.replace("'Hi'", "'Yo'"));
    assertThat(app.use()).isEqualTo(Use.PENDING);

    assertThat(shop.banner.getText()).isEqualTo("Yo");
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @ParameterizedTest
  @CsvSource({"banner.txet", "banner.width", "other", "checkout.retry.max-atempts", "retries[0]"})
  void doesNotCountAMistypedOrHiddenPropertyAsUsed(String name) {
    app.set(INITIAL.replace("}", ", '" + name + "': 1}"));

    assertThat(shop.banner.getWidth()).isEqualTo(80);
    assertThat(shop.checkout.get().retry()).isNull();
    assertThat(app.use()).isEqualTo(Use.UNREAD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "hosts": "a"               | "hosts": ["b"]               | UNREAD
          "hosts": []                | "hosts": ["b"]               | UNREAD
          "hosts": ["a"]             | "hosts": ["b", "c"]          | UNREAD
          "hosts": ["a"]             | "hosts": "b,c"               | UNREAD
          "routes": [{"path": "/"}]  | "routes": [{"weight": 2}]    | UNREAD
          "routes": [{"path": "/"}]  | "hosts": ["b"]               | LIVE
          "pages[404]": "a"          | "pages[500]": "b"            | LIVE
          """)
  void countsAListAsUsedOnlyIfNoHigherSourceReplacesIt(String higher, String lower, Use use) {
    Live<Routing> routing = app.bean(Router.class).routing();
    app.set(INITIAL.replace("}", ", 'routing': {" + higher + "}}"));
    Routing before = routing.get();
    app.set("application", "{'routing': {" + lower + "}}");

    assertThat(routing.get().equals(before)).isEqualTo(use == Use.UNREAD);
    assertThat(app.use("application")).isEqualTo(use);
  }

  @Test
  void warnsOnceAboutAConfigThatIsNotAnObject(CapturedOutput output) {
    app.set("application", "'retries: 987654'");
    app.set("application", "'retries: 9876543'");

    assertThat(output.getAll())
        .containsOnlyOnce("The config application is not a JSON object")
        .doesNotContain("987654");
  }

  @Test
  void doesNotCountAConfigAsUsedThatSpringBootHasDropped() {
    app.context().getEnvironment().getPropertySources().remove("guardian:shop.on.test");

    app.set("shop.on.test", "{'checkout.mirror': 1}");

    assertThat(shop.checkout.get().mirror()).isZero();
    assertThat(app.use("shop.on.test")).isEqualTo(Use.UNREAD);
  }

  @Test
  void keepsTheStartupValuesForCodeThatReadsAJavaBeansPrivateFields() {
    assertThat(shop.banner.width).isEqualTo(80);
    assertThat(app.bean(Basket.class).size).isEqualTo(10);
  }

  /** Jackson would serialize the getters of {@code Advised}, such as {@code getAdvisors}. */
  @Test
  void hidesTheProxiesOfJavaBeansFromSerializers() {
    assertThat(shop.banner).isNotInstanceOf(Advised.class);
    assertThat(app.bean(Basket.class)).isNotInstanceOf(Advised.class);
  }

  @Test
  void keepsTheAdviceOfAnAspectAroundAJavaBean() {
    DebugInterceptor advice = app.bean(DebugInterceptor.class);
    app.set("{'basket.size': 20}");
    advice.resetCount();

    assertThat(app.bean(Basket.class).getSize()).isEqualTo(20);
    assertThat(advice.getCount()).isEqualTo(1);
  }

  @Test
  void countsAPropertyThatIsSetToItsDefaultAsUsed() {
    app.set(INITIAL.replace("}", ", 'checkout.timeout': '2s'}"));

    assertThat(shop.checkout.get().timeout()).hasSeconds(2);
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @Test
  void restoresThePreviousValuesIfAListenerThrows(CapturedOutput output) {
    List<Integer> seen = new ArrayList<>();
    Live.Subscription subscription =
        shop.checkout.onChange((before, after) -> {
          seen.add(after.items());
          if (after.items() == 13) {
            throw new IllegalStateException("Unlucky 987654");
          }
        });
    app.set("{'checkout.items': 13, 'retries': 9}");
    subscription.cancel();

    assertThat(seen).containsExactly(13, 5);
    assertThat(shop.checkout.get().items()).isEqualTo(5);
    assertThat(shop.retries).isEqualTo(1);
    assertThat(output.getAll()).contains("IllegalStateException").doesNotContain("987654");
  }

  @Test
  void neverShowsAMixedOrDefaultValue() {
    app.set("{'checkout': {'items': 1, 'mirror': 1}}");
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<Void> reader =
        CompletableFuture.runAsync(() -> {
          while (!isDone.get()) {
            Checkout checkout = shop.checkout.get();
            assertThat(checkout.items()).isPositive().isEqualTo(checkout.mirror());
            Thread.onSpinWait();
          }
        });
    try {
      for (int n = 2; n <= CHANGES; n++) {
        app.set("{'checkout': {'items': %d, 'mirror': %d}}".formatted(n, n));
      }
    } finally {
      isDone.set(true);
    }
    reader.join();
    assertThat(shop.checkout.get().items()).isEqualTo(CHANGES);
  }
}
