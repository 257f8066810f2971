package invalid.configguardian;

import java.util.Objects;

/**
 * The JDK reads the headers that its HTTP client may send only once, at the latest when the first
 * client connects. Spring Cloud Gateway sets them later, and would fail without an explanation.
 */
final class RestrictedHeaders {
  private static final String PROPERTY = "jdk.httpclient.allowRestrictedHeaders";

  private final String valueAtConnection = System.getProperty(PROPERTY);

  void warnIfChanged(Log log) {
    String value = System.getProperty(PROPERTY);
    if (value != null && !Objects.equals(value, valueAtConnection)) {
      log.warnOnce(
          PROPERTY,
          ("The JDK ignores %s, because it was set after this client had loaded HttpClient."
                  + " Start Java with -D%s=%s")
              .formatted(PROPERTY, PROPERTY, value));
    }
  }
}
