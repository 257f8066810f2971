package invalid.configguardian.spring;

import java.util.List;

/** Recognizes code that reads all properties without using them. Spring offers no hook for this. */
final class Callers {
  static final String REBINDER =
      "org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder";

  private static final String REFRESH = "org.springframework.cloud.context.refresh.";

  private static final List<String> INSPECTORS =
      List.of(
          "org.springframework.boot.actuate.env.",
          "org.springframework.boot.actuate.context.properties.",
          "org.springframework.cloud.bootstrap.encrypt.",
          REFRESH,
          REBINDER);

  private Callers() {}

  static boolean isSpringCloudRefresh() {
    return stackHas(List.of(REFRESH));
  }

  static boolean isSpringCloudRebinder() {
    return stackHas(List.of(REBINDER));
  }

  /** Whether Actuator lists the properties, or Spring Cloud compares or rebinds them. */
  static boolean isInspector() {
    return stackHas(INSPECTORS);
  }

  private static boolean stackHas(List<String> prefixes) {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> startsWithAny(frame.getClassName(), prefixes)));
  }

  private static boolean startsWithAny(String className, List<String> prefixes) {
    for (String prefix : prefixes) {
      if (className.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
