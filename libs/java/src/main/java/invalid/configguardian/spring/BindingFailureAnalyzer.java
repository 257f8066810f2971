package invalid.configguardian.spring;

import java.util.List;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Replaces Spring Boot's report of a property that fails the start, which prints its value. */
final class BindingFailureAnalyzer implements FailureAnalyzer, Ordered {
  private final Environment environment;

  BindingFailureAnalyzer(Environment environment) {
    this.environment = environment;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public FailureAnalysis analyze(Throwable failure) {
    List<Throwable> causes = BindingFailures.causesOf(failure);
    if (!hasConfigs() || causes.stream().noneMatch(BindException.class::isInstance)) {
      return null;
    }
    return new FailureAnalysis(
        "A property is invalid: " + BindingFailures.describe(failure),
        "Correct the property in its config or local file. Its value is not shown, because it may"
            + " be a secret.",
        null);
  }

  private boolean hasConfigs() {
    return environment instanceof ConfigurableEnvironment configurable
        && configurable.getPropertySources().stream()
            .anyMatch(GuardianPropertySource.class::isInstance);
  }
}
