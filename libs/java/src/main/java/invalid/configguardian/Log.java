package invalid.configguardian;

import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes the SDK's warnings and errors, which never contain a config's value or the API key. */
final class Log {
  private final System.Logger logger;
  private final Set<String> warnedSubjects = ConcurrentHashMap.newKeySet();

  Log(System.Logger logger) {
    this.logger = logger;
  }

  static System.Logger defaultLogger() {
    return System.getLogger(Log.class.getPackageName());
  }

  void warn(String message) {
    logger.log(System.Logger.Level.WARNING, message);
  }

  void error(String message) {
    logger.log(System.Logger.Level.ERROR, message);
  }

  /** Logs only the first warning about each subject. */
  void warnOnce(String subject, String message) {
    if (warnedSubjects.add(subject)) {
      warn(message);
    }
  }

  /** Names an exception and its origin. It omits the message, because parsers quote their input. */
  static String describe(Throwable failure) {
    String origin =
        Arrays.stream(failure.getStackTrace())
            .filter(frame -> !frame.getClassName().startsWith("java."))
            .findFirst()
            .map(frame -> " at " + frame)
            .orElse("");
    return failure.getClass().getName() + origin;
  }
}
