package invalid.configguardian.spring;

import java.text.MessageFormat;
import java.util.ResourceBundle;
import org.apache.commons.logging.Log;

/** Sends the client's messages to a log that Spring Boot holds back until logging is set up. */
record CommonsLogger(Log log) implements System.Logger {
  @Override
  public String getName() {
    return "invalid.configguardian";
  }

  @Override
  public boolean isLoggable(Level level) {
    return level.getSeverity() >= Level.WARNING.getSeverity();
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
    if (level == Level.ERROR) {
      log.error(message, thrown);
    } else if (isLoggable(level)) {
      log.warn(message, thrown);
    }
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
    String message = parameters == null ? format : MessageFormat.format(format, parameters);
    log(level, bundle, message, (Throwable) null);
  }
}
