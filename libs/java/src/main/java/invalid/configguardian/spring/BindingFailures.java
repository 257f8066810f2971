package invalid.configguardian.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/** Describes failures by names and types. Spring's messages quote values, passwords included. */
final class BindingFailures {
  private static final int MAX_CAUSES = 50;

  private BindingFailures() {}

  static String describe(Throwable failure) {
    List<Throwable> causes = causesOf(failure);
    String problem = causes.getLast().getClass().getSimpleName();
    String property = null;
    for (Throwable cause : causes) {
      if (cause instanceof BindValidationException invalid) {
        return invalid.getValidationErrors().getAllErrors().stream()
            .map(BindingFailures::describe)
            .sorted()
            .collect(Collectors.joining(", "));
      }
      if (cause instanceof UnboundConfigurationPropertiesException unbound) {
        return unbound.getUnboundProperties().stream()
            .map(unknown -> unknown.getName() + " is unknown")
            .collect(Collectors.joining(", "));
      }
      if (cause instanceof BindException bind) {
        property = bind.getName().toString();
      }
    }
    return property == null || property.isEmpty() ? problem : property + ": " + problem;
  }

  private static String describe(ObjectError error) {
    String field = error instanceof FieldError fieldError ? "." + fieldError.getField() : "";
    return error.getObjectName() + field + " violates " + error.getCode();
  }

  static List<Throwable> causesOf(Throwable failure) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable cause = failure;
        cause != null && causes.size() < MAX_CAUSES;
        cause = cause.getCause()) {
      causes.add(cause);
    }
    return causes;
  }
}
