package invalid.configguardian;

/** Turns the JSON text of a config into a value, and validates it. */
@FunctionalInterface
public interface Parser<T> {
  /**
   * Returns the value, which must not be null. It must be quick, and must not bind configs or add
   * listeners.
   *
   * @throws Exception if the config is invalid. Logs and reports name the exception's type and
   *     origin, but omit its message, which may quote a secret
   */
  T parse(String json) throws Exception;
}
