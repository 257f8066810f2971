package invalid.configguardian;

/** A client cannot start, or cannot provide a config. */
public final class GuardianException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** The kind of failure. Programs should read it instead of the message. */
  public enum Code {
    /** An option is invalid, or the API key does not permit all requested configs. */
    INVALID_OPTION,
    /** No node responded in time, and neither the cache file nor the defaults could be used. */
    NO_VALUES,
    /** A config does not exist or is not permitted, and has no default. */
    NO_CONFIG,
    /** No node can decrypt a config's secrets, and there is no earlier value or default. */
    UNAVAILABLE,
    /** A config cannot be parsed. */
    INVALID_VALUE
  }

  private final Code code;

  GuardianException(Code code, String message) {
    this(code, message, null);
  }

  GuardianException(Code code, String message, Throwable cause) {
    super(message, cause);
    this.code = code;
  }

  static GuardianException invalidOption(String message) {
    return new GuardianException(Code.INVALID_OPTION, message);
  }

  /** Returns the kind of failure. */
  public Code code() {
    return code;
  }
}
