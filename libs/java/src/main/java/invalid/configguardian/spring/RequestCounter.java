package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import invalid.configguardian.IncomingRequest;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Tells the application's work from requests to Actuator, which must not vouch for a change. */
final class RequestCounter {
  /** Spring Boot's additional paths for the probes, which are outside the base path. */
  private static final Set<String> PROBE_PATHS = Set.of("/livez", "/readyz");

  private final Guardian guardian;
  private final String healthPath;
  private final Supplier<Collection<String>> actuatorPaths;

  /** The endpoints' paths are requested on first use, and only if they share no base path. */
  RequestCounter(
      Guardian guardian, Environment environment, Supplier<Collection<String>> endpointPaths) {
    this.guardian = guardian;
    String basePath =
        StringUtils.trimTrailingCharacter(
            environment.getProperty("management.endpoints.web.base-path", "/actuator"), '/');
    String health =
        environment.getProperty("management.endpoints.web.path-mapping.health", "health");
    healthPath = basePath + "/" + StringUtils.trimLeadingCharacter(health, '/');
    actuatorPaths =
        SingletonSupplier.of(basePath.isEmpty() ? endpointPaths : () -> List.of(basePath));
  }

  /** Takes the path within the application, and returns null if the request does not count. */
  IncomingRequest begin(String path, String userAgent) {
    if (isAtOrBelow(path, healthPath) || PROBE_PATHS.contains(path)) {
      return guardian.beginProbe();
    }
    for (String actuatorPath : actuatorPaths.get()) {
      if (isAtOrBelow(path, actuatorPath)) {
        return null;
      }
    }
    return guardian.beginRequest(userAgent);
  }

  private static boolean isAtOrBelow(String path, String parent) {
    return path.startsWith(parent)
        && (path.length() == parent.length() || path.charAt(parent.length()) == '/');
  }
}
