package invalid.configguardian.testing;

import java.util.Arrays;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.CopyOnWriteArrayList;

/** Collects the messages that a client logs. */
public final class RecordingLogger implements System.Logger {
  private final List<String> messages = new CopyOnWriteArrayList<>();

  public List<String> messages() {
    return List.copyOf(messages);
  }

  @Override
  public String getName() {
    return "test";
  }

  @Override
  public boolean isLoggable(Level level) {
    return true;
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
    messages.add(message + " " + thrown);
  }

  @Override
  public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
    messages.add(parameters == null ? format : format + Arrays.toString(parameters));
  }
}
