package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.internal.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Names this process in streams and reports.
 *
 * @param group is empty for none
 * @param client is random, and distinguishes processes of the same instance
 */
record Identity(String app, String instance, String group, String client) {
  private static final int MAX_NAME_BYTES = 64;
  private static final String PROCESS_SUFFIX = UUID.randomUUID().toString().substring(0, 8);

  Identity {
    validate("app", app);
    validate("instance", instance);
    validate("group", group);
  }

  private static void validate(String option, String name) {
    boolean isText = name.indexOf(0) < 0 && UTF_8.newEncoder().canEncode(name);
    if (!isText || encode(name).length() > MAX_NAME_BYTES) {
      throw GuardianException.invalidOption(
          "The option %s must have at most %d bytes when percent-encoded, and no NUL. It is %s."
              .formatted(option, MAX_NAME_BYTES, Json.from(name)));
    }
  }

  static String encode(String name) {
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }

  static String defaultInstance() {
    String host = findHostName();
    // On Cloud Run every host has this name, so a rollout would take all of them for one instance.
    if (host.equals("localhost")) {
      return host + "-" + PROCESS_SUFFIX;
    }
    return host.substring(0, Math.min(host.length(), MAX_NAME_BYTES));
  }

  /** The JDK's lookup comes last, because it needs DNS, which may be slow or not know the name. */
  private static String findHostName() {
    Path linuxHostName = Path.of("/proc/sys/kernel/hostname");
    try {
      if (Files.isReadable(linuxHostName)) {
        return String.join("", Files.readAllLines(linuxHostName));
      }
      return InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      return "localhost";
    }
  }

  /** Returns the fields that every report begins with. */
  Map<String, Object> newReport() {
    Map<String, Object> report = new LinkedHashMap<>();
    report.put("app", app);
    report.put("instance", instance);
    report.put("client", client);
    return report;
  }

  /** Equals the server's function, because the server derives the cuts from the same ranks. */
  long rankIn(String rolloutId) {
    String digest = Sha256.hex(Json.from(List.of(rolloutId, app, instance)).toString());
    return Long.parseLong(digest.substring(0, 12), 16);
  }
}
