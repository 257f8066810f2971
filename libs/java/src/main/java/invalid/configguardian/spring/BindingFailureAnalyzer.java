package invalid.configguardian.spring;

import java.util.List;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.PlaceholderResolutionException;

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
    if (!hasConfigs()) {
      return null;
    }
    for (Throwable cause : BindingFailures.causesOf(failure)) {
      if (cause instanceof BindException) {
        return analysisOf(BindingFailures.describe(failure));
      }
      // The last value is the application's own expression, and the others are property values.
      if (cause instanceof PlaceholderResolutionException unresolvable
          && unresolvable.getValues().size() > 1) {
        List<String> values = unresolvable.getValues();
        String expression = values.getLast();
        return analysisOf("the value of " + expression + " has an unresolvable placeholder");
      }
    }
    return null;
  }

  private static FailureAnalysis analysisOf(String problem) {
    return new FailureAnalysis(
        "A property is invalid: " + problem,
        "Correct the property in its config or local file. Its value is not shown, because it may"
            + " be a secret.",
        null);
  }

  private boolean hasConfigs() {
    return environment instanceof ConfigurableEnvironment configurable
        && configurable.getPropertySources().stream().anyMatch(GuardianPropertySource::isConfig);
  }
}
