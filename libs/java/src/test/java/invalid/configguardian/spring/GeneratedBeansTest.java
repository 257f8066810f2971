package invalid.configguardian.spring;

import static invalid.configguardian.spring.GeneratedFeature.pick;
import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.Integration.Use;
import invalid.configguardian.internal.Json;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeansException;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.util.ClassUtils;

/**
 * Makes random changes to generated applications, and compares each result with a fresh start.
 *
 * <ul>
 *   <li>A change is rejected if and only if a fresh start fails with it.
 *   <li>Each feature has the values of a fresh start, or one of its properties is pending.
 *   <li>A feature that is documented as live has those values, and is not pending.
 *   <li>A change of only a mistyped property does not count as used.
 * </ul>
 *
 * <p>{@code -DfirstSeed=N -Dseeds=1} repeats a failure.
 */
class GeneratedBeansTest {
  private static final int FIRST_SEED = Integer.getInteger("firstSeed", 1);
  private static final int SEEDS = Integer.getInteger("seeds", 4);
  private static final int CHANGES_PER_SEED = 10;
  private static final String TYPO = ".retry.max-atempts";
  private static final String QUIET = "--logging.level.root=off";

  /** Sizes of 13 fail the constraint validator, where a feature has one. */
  private static final Map<String, List<Object>> VALUES =
      new TreeMap<>(
          Map.of(
              ".size", List.of(1, 2, 3, 4, 5, 6, 13),
              ".secret", List.of("x", "y", "encrypted-x", "encrypted-z"),
              ".hosts", List.of("x,y", List.of("x"), List.of("y", "z")),
              ".retry.max-attempts", List.of(1, 2, 3)));

  private static final Map<Integer, GeneratedApplication> applications = new HashMap<>();
  private static URLClassLoader loader;
  private static ClassLoader previousLoader;

  static IntStream seeds() {
    return IntStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
  }

  /** The first numbers of {@code Random} are similar for similar seeds. */
  private static Random randomFor(long seed) {
    return new Random(new SplittableRandom(seed).nextLong());
  }

  @BeforeAll
  static void compile(@TempDir Path folder) throws IOException {
    seeds()
        .forEach(
            seed -> applications.put(seed, GeneratedApplication.random(seed, randomFor(seed))));
    GeneratedApplication.compile(List.copyOf(applications.values()), folder);
    loader =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, ClassUtils.getDefaultClassLoader());
    previousLoader = ClassUtils.overrideThreadContextClassLoader(loader);
  }

  @AfterAll
  static void unload() throws IOException {
    ClassUtils.overrideThreadContextClassLoader(previousLoader);
    loader.close();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void hasTheValuesOfAFreshStartUnlessPendingOrRejected(int seed) throws ClassNotFoundException {
    GeneratedApplication application = applications.get(seed);
    Class<?> mainClass = loader.loadClass(application.mainClassName());
    new Scenario(application, mainClass, randomFor(-seed)).run();
  }

  /** One application's changes. A config maps the names of its properties to their values. */
  private static final class Scenario {
    private final GeneratedApplication application;
    private final Class<?> mainClass;
    private final Random random;
    private final List<Map<String, Object>> acceptedConfigs = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private Map<GeneratedFeature, String> expected;

    Scenario(GeneratedApplication application, Class<?> mainClass, Random random) {
      this.application = application;
      this.mainClass = mainClass;
      this.random = random;
    }

    void run() {
      Map<String, Object> initial = edit(Map.of(), 12);
      initial.values().removeIf(Integer.valueOf(13)::equals);
      acceptedConfigs.add(initial);
      steps.add("start with " + initial);
      try (TestApplication app = TestApplication.start(mainClass, jsonOf(initial), QUIET)) {
        expected = valuesOf(app);
        for (int count = 0; count < CHANGES_PER_SEED; count++) {
          step(app);
        }
      }
    }

    private void step(TestApplication app) {
      Map<String, Object> current = acceptedConfigs.getLast();
      switch (random.nextInt(8)) {
        case 0 -> change(app, pick(acceptedConfigs, random));
        case 1 -> change(app, with(edit(current, 2), anyPrefix() + ".size", "many"));
        case 2 -> {
          change(app, with(current, anyPrefix() + TYPO, steps.size()));
          assertThat(app.use()).as(describe("A typo counts as used")).isIn(Use.UNREAD, Use.PENDING);
        }
        case 3 -> {
          steps.add("rebind");
          app.bean(ConfigurationPropertiesRebinder.class).rebind();
          change(app, edit(current, 4));
        }
        default -> change(app, edit(current, 4));
      }
    }

    private void change(TestApplication app, Map<String, Object> config) {
      steps.add("change to " + config);
      Optional<Map<GeneratedFeature, String>> fresh = startFresh(config);
      app.set(jsonOf(config));
      String running = app.bean(GuardianLifecycle.class).configs().values().textOf("shop");
      assertThat(running.equals(jsonOf(config)))
          .as(describe("The change is accepted if and only if a fresh start succeeds"))
          .isEqualTo(fresh.isPresent());
      if (fresh.isPresent()) {
        acceptedConfigs.add(config);
        expected = fresh.get();
      }
      check(app);
    }

    private void check(TestApplication app) {
      Map<GeneratedFeature, String> actual = valuesOf(app);
      Use use = app.use();
      List<String> pending = app.bean(GuardianLifecycle.class).usage().orElseThrow().pendingNames();
      assertThat(use.name().endsWith("PENDING")).isEqualTo(!pending.isEmpty());
      for (GeneratedFeature feature : application.features()) {
        if (pending.stream().anyMatch(name -> name.startsWith(feature.prefix() + "."))) {
          assertThat(application.isLive(feature))
              .as(describe("A live feature is pending: " + feature))
              .isFalse();
        } else {
          assertThat(actual.get(feature))
              .as(describe("A feature has wrong values, but is not pending: " + feature))
              .isEqualTo(expected.get(feature));
        }
      }
    }

    /** Returns nothing if the start fails. */
    private Optional<Map<GeneratedFeature, String>> startFresh(Map<String, Object> config) {
      try (TestApplication fresh = TestApplication.start(mainClass, jsonOf(config), QUIET)) {
        return Optional.of(valuesOf(fresh));
      } catch (BeansException invalid) {
        return Optional.empty();
      }
    }

    private Map<GeneratedFeature, String> valuesOf(TestApplication app) {
      Map<GeneratedFeature, String> values = new HashMap<>();
      for (GeneratedFeature feature : application.features()) {
        Supplier<?> reader = app.context().getBean(feature.readerBeanName(), Supplier.class);
        values.put(feature, reader.get().toString());
      }
      return values;
    }

    /** Sets or removes random properties. */
    private Map<String, Object> edit(Map<String, Object> config, int count) {
      Map<String, Object> edited = new TreeMap<>(config);
      for (int index = 0; index < count; index++) {
        String suffix = pick(List.copyOf(VALUES.keySet()), random);
        String name = anyPrefix() + suffix;
        if (edited.containsKey(name) && random.nextInt(3) == 0) {
          edited.remove(name);
        } else {
          edited.put(name, pick(VALUES.get(suffix), random));
        }
      }
      return edited;
    }

    private String anyPrefix() {
      return pick(application.features(), random).prefix();
    }

    private Supplier<String> describe(String problem) {
      return () ->
          "Seed %d. %s%n%s%n".formatted(application.seed(), problem, String.join("\n", steps));
    }

    private static Map<String, Object> with(Map<String, Object> config, String name, Object value) {
      Map<String, Object> edited = new TreeMap<>(config);
      edited.put(name, value);
      return edited;
    }

    private static String jsonOf(Map<String, Object> config) {
      return Json.from(config).toString();
    }
  }
}
