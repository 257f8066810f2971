package invalid.configguardian.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import invalid.configguardian.spring.GeneratedFeature.Holder;
import invalid.configguardian.spring.GeneratedFeature.Modifier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The source of a Spring application that has random features. */
record GeneratedApplication(int seed, List<GeneratedFeature> features) {
  /** Spring Boot itself looks up {@code trace}. */
  private static final List<String> PREFIXES = List.of("trace", "a", "b", "c", "d", "e");

  @SuppressWarnings("InlineFormatString") // It is too long to be read inside a method.
  private static final String TEMPLATE =
      """
      package seed%d;

      import invalid.configguardian.Live;
      import jakarta.annotation.PostConstruct;
      import jakarta.servlet.*;
      import jakarta.validation.*;
      import java.lang.annotation.*;
      import java.util.List;
      import java.util.function.Supplier;
      import lombok.AllArgsConstructor;
      import lombok.Data;
      import lombok.NoArgsConstructor;
      import lombok.experimental.Accessors;
      import org.springframework.beans.DirectFieldAccessor;
      import org.springframework.beans.factory.*;
      import org.springframework.beans.factory.annotation.*;
      import org.springframework.beans.factory.config.BeanPostProcessor;
      import org.springframework.boot.CommandLineRunner;
      import org.springframework.boot.autoconfigure.*;
      import org.springframework.boot.context.properties.*;
      import org.springframework.cloud.autoconfigure.*;
      import org.springframework.cloud.context.config.annotation.RefreshScope;
      import org.springframework.context.annotation.*;
      import org.springframework.stereotype.Component;
      import org.springframework.validation.annotation.Validated;

      @AutoConfigurationPackage
      @ImportAutoConfiguration({
        RefreshAutoConfiguration.class, ConfigurationPropertiesRebinderAutoConfiguration.class
      })
      @Import({Blocklist.class, %s})
      class Application {
        // A servlet container initializes its filters on the starting thread, outside any bean.
        @Bean
        SmartInitializingSingleton container(ListableBeanFactory beans) {
          return () -> {
            for (Filter filter : beans.getBeansOfType(Filter.class).values()) {
              try {
                filter.init(null);
              } catch (ServletException e) {
                throw new IllegalStateException(e);
              }
            }
          };
        }
      }

      record Retry(int maxAttempts) {}

      class Cipher {
        static String decrypt(Object text) {
          return text == null ? null : text.toString().replace("encrypted-", "");
        }

        static Object decryptField(Object bean) {
          DirectFieldAccessor fields = new DirectFieldAccessor(bean);
          fields.setPropertyValue("secret", decrypt(fields.getPropertyValue("secret")));
          return bean;
        }
      }

      class Blocklist {
        boolean contains(int value) { return value == 13; }
      }

      @Retention(RetentionPolicy.RUNTIME)
      @Constraint(validatedBy = NotBlockedValidator.class)
      @interface NotBlocked {
        String message() default "is blocked";
        Class<?>[] groups() default {};
        Class<? extends Payload>[] payload() default {};
      }

      class NotBlockedValidator implements ConstraintValidator<NotBlocked, Integer> {
        @Autowired Blocklist blocklist;

        public boolean isValid(Integer value, ConstraintValidatorContext context) {
          return !blocklist.contains(value);
        }
      }

      %s
      """;

  static GeneratedApplication random(int seed, Random random) {
    return new GeneratedApplication(
        seed, PREFIXES.stream().map(prefix -> GeneratedFeature.random(prefix, random)).toList());
  }

  /** Compiles the applications together, because starting the compiler takes most of the time. */
  static void compile(List<GeneratedApplication> applications, Path folder) throws IOException {
    String classPath = System.getProperty("java.class.path");
    List<String> arguments = new ArrayList<>();
    Stream.of("-parameters", "-nowarn", "-d", folder.toString()).forEach(arguments::add);
    Stream.of("-classpath", classPath, "-processorpath", classPath).forEach(arguments::add);
    for (GeneratedApplication application : applications) {
      Path file = folder.resolve("Seed" + application.seed + ".java");
      arguments.add(Files.writeString(file, application.source()).toString());
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, arguments.toArray(String[]::new));
    assertThat(status).as(errors.toString(UTF_8)).isZero();
  }

  String mainClassName() {
    return "seed" + seed + ".Application";
  }

  boolean isLive(GeneratedFeature feature) {
    return feature.isLive(
        features.stream().anyMatch(it -> it.modifier() != Modifier.NONE),
        features.stream()
            .anyMatch(it -> it.holder() == Holder.REFRESH_SCOPE && it.copiesAtStartup()));
  }

  private String source() {
    return TEMPLATE.formatted(
        seed,
        features.stream().map(feature -> feature.className() + ".class").collect(joining(", ")),
        features.stream().map(GeneratedFeature::source).collect(joining("\n")));
  }
}
