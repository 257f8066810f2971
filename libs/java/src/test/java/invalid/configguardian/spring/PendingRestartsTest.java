package invalid.configguardian.spring;

import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Integration.Use;
import invalid.configguardian.Live;
import jakarta.annotation.PostConstruct;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.task.TaskExecutionProperties;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.util.SerializationUtils;

class PendingRestartsTest {
  static class Sized {
    private int size;

    public int getSize() {
      return size;
    }

    public void setSize(int size) {
      this.size = size;
    }
  }

  @ConfigurationProperties("injected")
  record Injected(int size, List<String> hosts) {}

  @ConfigurationProperties("injected.nested")
  record Nested(int size) {}

  @ConfigurationProperties("copied-record")
  record CopiedRecord(int size) {}

  @ConfigurationProperties("provided")
  record Provided(int size) {}

  record ProviderUser(Live<Provided> live, ObjectProvider<Provided> provider) {}

  @ConfigurationProperties("listened")
  record Listened(int size) {}

  @ConfigurationProperties("copied-bean")
  static class CopiedBean extends Sized {}

  @ConfigurationProperties("modified")
  static class Modified extends Sized {}

  @ConfigurationProperties("copied-by-runner")
  static class CopiedByRunner extends Sized {}

  @ConfigurationProperties("copied-when-ready")
  static class CopiedWhenReady extends Sized {}

  @ConfigurationProperties("grown")
  static class Grown extends Sized {
    void grow(int amount) {
      setSize(getSize() + amount);
    }
  }

  @ConfigurationProperties("serialized")
  static class Serialized implements Serializable {
    private static final long serialVersionUID = 1;
  }

  @ConfigurationProperties("final-method")
  static class FinalMethod extends Sized {
    final int twice() {
      return 2 * getSize();
    }
  }

  @ConfigurationProperties("callback")
  static class Callback extends Sized {
    static final AtomicInteger CALLS = new AtomicInteger();

    @PostConstruct
    void initialize() {
      CALLS.incrementAndGet();
    }
  }

  @ConfigurationProperties("global")
  static class Global {
    static int size;

    public void setSize(int value) {
      size = value;
    }
  }

  static class Service {
    final Live<Nested> nested;
    final Live<CopiedRecord> copiedRecord;
    final CopiedBean copiedBean;
    final List<Object> copies;

    @Value("${twice.size:0}")
    int twice;

    @Value("#{${expression.size:0} + 1}")
    int expression;

    Service(
        Injected injected,
        Live<Injected> alsoLive,
        Live<Nested> nested,
        Live<CopiedRecord> copiedRecord,
        Live<Listened> listened,
        CopiedBean copiedBean,
        Modified modified,
        Environment environment,
        @Value("${parameter.size:0}") int parameter,
        @Value("${twice.size:0}") int twice) {
      this.nested = nested;
      this.copiedRecord = copiedRecord;
      this.copiedBean = copiedBean;
      copies =
          List.of(
              injected,
              alsoLive,
              copiedRecord.get().size(),
              listened.get().size(),
              copiedBean.getSize(),
              environment.getProperty("environment.size", "0"),
              parameter,
              twice);
      listened.onChange((before, after) -> {});
      modified.setSize(42);
    }
  }

  static class Initialized {
    @Value("${initialized.size:0}")
    int size;

    @PostConstruct
    void connect() {}
  }

  static class Holder {
    @Value("${holder.size:0}")
    private int size;

    int getSize() {
      return size;
    }
  }

  static class PatternFilter implements Filter {
    @Value("${filter.size:0}")
    int size;

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain) {}
  }

  static class Normalized {
    @Value("${normalized.url:a}")
    String url;

    @PostConstruct
    void addSlash() {
      url += "/";
    }
  }

  static class Sizer {
    @Value("${called.size:0}")
    private int size;

    int twice() {
      return 2 * size;
    }
  }

  static class Caller {
    final int copy;

    Caller(Sizer sizer) {
      copy = sizer.twice();
    }
  }

  static class BufferFactory {
    @Value("${factory.size:0}")
    int size;

    ByteBuffer create() {
      return ByteBuffer.allocate(size);
    }
  }

  @AutoConfigurationPackage
  @EnableConfigurationProperties({
    Injected.class,
    Nested.class,
    CopiedRecord.class,
    Listened.class,
    CopiedBean.class,
    Modified.class,
    CopiedByRunner.class,
    CopiedWhenReady.class,
    Grown.class,
    Serialized.class,
    FinalMethod.class,
    Callback.class,
    Global.class,
    TaskExecutionProperties.class
  })
  @Import({
    Service.class,
    Initialized.class,
    Holder.class,
    BufferFactory.class,
    PatternFilter.class,
    Normalized.class,
    Sizer.class,
    Caller.class
  })
  static class Application {
    final List<Integer> copies = new ArrayList<>();

    @Bean
    ApplicationRunner runner(CopiedByRunner copied, Grown grown) {
      return arguments -> {
        copies.add(copied.getSize());
        grown.grow(42);
      };
    }

    @Bean
    ApplicationListener<ApplicationReadyEvent> whenReady(CopiedWhenReady copied) {
      return event -> copies.add(copied.getSize());
    }

    @Bean
    ByteBuffer buffer(BufferFactory factory) {
      return factory.create();
    }

    @Bean
    @ConfigurationProperties("pool")
    Sized pool() {
      return new Sized();
    }

    @Bean
    @ConditionalOnProperty("condition.size")
    Object conditional() {
      return new Object();
    }

    @Bean
    @Lazy
    StringBuilder lazy(@Value("${lazy.size:0}") String size) {
      return new StringBuilder(size);
    }
  }

  /** Its tests leave it pending until a restart, so each starts its own. */
  @EnableConfigurationProperties({CopiedBean.class, Provided.class})
  @Import(ProviderUser.class)
  @AutoConfigurationPackage
  static class LateReaders {
    @Bean
    List<Integer> eager(@Value("${size:0}") int size, CopiedBean bean) {
      return List.of(size, bean.getSize());
    }

    @Bean
    @Lazy
    AtomicInteger fromParameter(@Value("${size:0}") int size) {
      return new AtomicInteger(size);
    }

    @Bean
    @Lazy
    AtomicInteger fromGetter(CopiedBean bean) {
      return new AtomicInteger(bean.getSize());
    }
  }

  private static TestApplication app;

  @BeforeAll
  static void start() {
    app = TestApplication.start(Application.class, "{}");
  }

  @AfterAll
  static void stop() {
    app.close();
  }

  @AfterEach
  void undo() {
    app.set("{}");
    readLiveValues();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "injected.size",
        "injected.hosts[0]",
        "copiedRecord.size",
        "copied-bean.size",
        "copied-by-runner.size",
        "copied-when-ready.size",
        "modified.size",
        "final-method.size",
        "callback.size",
        "global.size",
        "pool.size",
        "parameter.size",
        "twice.size",
        "expression.size",
        "initialized.size",
        "holder.size",
        "factory.size",
        "filter.size",
        "called.size",
        "debug",
        "environment.size",
        "condition.size",
        "spring.task.execution.pool.core-size",
        "spring.profiles.group.prod"
      })
  void isPendingUntilAnUndoIfTheOldValueMayBeInUse(String name) {
    app.set("{'listened.size': 1, '" + name + "': 7}");
    readLiveValues();
    assertThat(app.use()).isEqualTo(Use.LIVE_AND_PENDING);

    app.set("{'listened.size': 1}");
    readLiveValues();
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @Test
  void isBothLiveAndPendingIfAFieldIsSetThatAConstructorHasAlsoRead() {
    app.set("{'twice.size': 7}");

    assertThat(app.bean(Service.class).twice).isEqualTo(7);
    assertThat(app.use()).isEqualTo(Use.LIVE_AND_PENDING);
  }

  @Test
  void isOnlyPendingIfNothingHasTheNewValue() {
    app.set("{'parameter.size': 7}");

    assertThat(app.use()).isEqualTo(Use.PENDING);
  }

  /** Later reads must not hide the copy that was made at startup. */
  private static void readLiveValues() {
    Service service = app.bean(Service.class);
    assertThat(service.copiedRecord.get().size() + service.copiedBean.getSize()).isNotNegative();
    for (Sized bean : app.context().getBeansOfType(Sized.class).values()) {
      assertThat(bean.getSize()).isNotNegative();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"listened.size", "injected.nested.size"})
  void isLiveBesidePropertiesThatNeedARestart(String name) {
    app.set("{'" + name + "': 7}");

    assertThat(app.bean(Service.class).nested.get()).isNotNull();
    assertThat(app.use()).isEqualTo(Use.LIVE);
  }

  @Test
  void followsTheValueThatALazyBeanWasCreatedWith() {
    app.set("application", "{'lazy.size': 7}");
    assertThat(app.use("application")).isEqualTo(Use.UNREAD);

    assertThat(app.bean(StringBuilder.class)).hasToString("7");
    app.set("application", "{}");
    assertThat(app.use("application")).isEqualTo(Use.PENDING);
  }

  @ParameterizedTest
  @CsvSource({"size, fromParameter", "copied-bean.size, fromGetter"})
  void staysPendingAfterAnUndoIfALazyBeanHasTheWithdrawnValue(String name, String beanName) {
    try (TestApplication lazy = TestApplication.start(LateReaders.class, "{}")) {
      lazy.set("{'" + name + "': 7}");
      assertThat(lazy.context().getBean(beanName, AtomicInteger.class)).hasValue(7);
      lazy.set("{}");

      assertThat(lazy.bean(CopiedBean.class).getSize()).isZero();
      assertThat(lazy.use()).isIn(Use.PENDING, Use.LIVE_AND_PENDING);
    }
  }

  @Test
  void becomesPendingWhenAProviderReturnsTheOriginalOfALiveRecord() {
    try (TestApplication lazy = TestApplication.start(LateReaders.class, "{}")) {
      ProviderUser user = lazy.bean(ProviderUser.class);
      lazy.set("{'provided.size': 7}");
      assertThat(user.live().get().size()).isEqualTo(7);
      assertThat(lazy.use()).isEqualTo(Use.LIVE);

      assertThat(user.provider().getObject().size()).isZero();
      assertThat(lazy.use()).isEqualTo(Use.LIVE_AND_PENDING);
    }
  }

  @Test
  void leavesBeansAloneThatACopyWouldDamage() {
    app.set("{'callback.size': 7, 'global.size': 7, 'modified.size': 7, 'final-method.size': 7}");

    assertThat(Callback.CALLS).hasValue(1);
    assertThat(Global.size).isZero();
    assertThat(app.bean(Modified.class).getSize()).isEqualTo(42);
    assertThat(app.bean(FinalMethod.class)).isExactlyInstanceOf(FinalMethod.class);
  }

  @Test
  void keepsABeanThatAMethodOtherThanASetterHasModified() {
    app.set("{'grown.size': 7}");

    assertThat(app.bean(Grown.class).getSize()).isEqualTo(42);
    assertThat(app.use()).isEqualTo(Use.PENDING);
  }

  @Test
  void keepsAFieldThatTheBeanHasAssignedTo() {
    app.set("{'normalized.url': 'b'}");

    assertThat(app.bean(Normalized.class).url).isEqualTo("a/");
    assertThat(app.use()).isEqualTo(Use.PENDING);
  }

  @Test
  void staysPendingIfAnUndoUncoversAValueThatChangedWhileItWasHidden() {
    try (TestApplication shadowed = TestApplication.start(LateReaders.class, "{}")) {
      shadowed.set("{'size': 1}");
      shadowed.set("application", "{'size': 2}");
      shadowed.set("{}");

      assertThat(shadowed.use()).isEqualTo(Use.PENDING);
    }
  }

  @Test
  void keepsABeanSerializable() {
    assertThat(SerializationUtils.serialize(app.bean(Serialized.class))).isNotEmpty();
  }

  @Test
  void rejectsAValueThatWouldFailTheNextStart() {
    app.set("{'spring.task.execution.pool.core-size': 'many', 'injected.nested.size': 7}");

    assertThat(app.bean(Service.class).nested.get().size()).isZero();
  }

  @Test
  void appliesNothingWhileALibraryWrapsTheSources() {
    MutablePropertySources sources = app.context().getEnvironment().getPropertySources();
    PropertySource<?> original = sources.get("guardian:shop");
    sources.replace("guardian:shop", new MapPropertySource("guardian:shop", Map.of()));
    app.set("{'injected.nested.size': 7}");

    assertThat(app.bean(Service.class).nested.get().size()).isZero();
    assertThat(app.use()).isEqualTo(Use.PENDING);
    app.set("{}");
    sources.replace("guardian:shop", original);
  }
}
