package invalid.configguardian.spring;

import invalid.configguardian.Guardian;
import invalid.configguardian.IncomingRequest;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Tells the application's work from requests to Actuator, which must not vouch for a change. */
final class RequestCounter {
  private final Guardian guardian;
  private final String actuatorPath;
  private final String healthPath;

  RequestCounter(Guardian guardian, Environment environment) {
    this.guardian = guardian;
    String basePath = environment.getProperty("management.endpoints.web.base-path", "/actuator");
    actuatorPath = StringUtils.trimTrailingCharacter(basePath, '/');
    healthPath = actuatorPath + "/health";
  }

  /** Takes the path within the application, and returns null if the request does not count. */
  IncomingRequest begin(String path, String userAgent) {
    if (isAtOrBelow(path, healthPath)) {
      return guardian.beginProbe();
    }
    if (!actuatorPath.isEmpty() && isAtOrBelow(path, actuatorPath)) {
      return null;
    }
    return guardian.beginRequest(userAgent);
  }

  private static boolean isAtOrBelow(String path, String parent) {
    return path.startsWith(parent)
        && (path.length() == parent.length() || path.charAt(parent.length()) == '/');
  }
}
