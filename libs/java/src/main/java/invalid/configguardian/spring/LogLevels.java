package invalid.configguardian.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.Environment;

/** The {@code logging.level} properties. */
final class LogLevels implements PropertyBinding {
  static final String PREFIX = "logging.level";

  private final LoggingSystem system;
  private final LoggerGroups groups;
  private final PropertyNames names = new PropertyNames();

  /** The level that each logger had before a change first set it. Empty means inherited. */
  private final Map<String, Optional<LogLevel>> originals = new LinkedHashMap<>();

  private Map<String, LogLevel> levels;

  LogLevels(LoggingSystem system, LoggerGroups groups, Sandbox initial) {
    this.system = system;
    this.groups = groups;
    levels = initial.recording(names, () -> bind(initial.environment()));
    // Spring Boot has already overwritten the original levels of these loggers.
    for (String logger : levels.keySet()) {
      boolean isRoot = logger.equals(LoggingSystem.ROOT_LOGGER_NAME);
      originals.put(logger, isRoot ? Optional.of(LogLevel.INFO) : Optional.empty());
    }
  }

  @Override
  public String description() {
    return PREFIX;
  }

  @Override
  public PropertyNames names() {
    return names;
  }

  @Override
  public boolean dependsOn(String name) {
    return PropertyNames.isAtOrBelow(name, PREFIX) || names.covers(name);
  }

  @Override
  public Runnable prepare(Sandbox accepted, Sandbox proposed) {
    Map<String, LogLevel> next = proposed.recording(names, () -> bind(proposed.environment()));
    return () -> commit(next);
  }

  private Map<String, LogLevel> bind(Environment environment) {
    Map<String, LogLevel> byLogger = new LinkedHashMap<>();
    Binder.get(environment)
        .bind(PREFIX, Bindable.mapOf(String.class, LogLevel.class))
        .orElse(Map.of())
        .forEach((name, level) -> loggersOf(name).forEach(logger -> byLogger.put(logger, level)));
    return byLogger;
  }

  private List<String> loggersOf(String name) {
    LoggerGroup group = groups.get(name);
    if (group != null && group.hasMembers()) {
      return group.getMembers();
    }
    boolean isRoot = name.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME);
    return List.of(isRoot ? LoggingSystem.ROOT_LOGGER_NAME : name);
  }

  /** Touches only the levels that changed, so that those set through Actuator stay. */
  private void commit(Map<String, LogLevel> next) {
    for (String logger : levels.keySet()) {
      if (!next.containsKey(logger)) {
        system.setLogLevel(logger, originals.remove(logger).orElse(null));
      }
    }
    next.forEach((logger, level) -> {
      if (level != levels.get(logger)) {
        originals.computeIfAbsent(logger, this::configuredLevel);
        system.setLogLevel(logger, level);
      }
    });
    levels = next;
  }

  private Optional<LogLevel> configuredLevel(String logger) {
    return Optional.ofNullable(system.getLoggerConfiguration(logger))
        .map(LoggerConfiguration::getConfiguredLevel);
  }
}
