package invalid.configguardian.spring;

/**
 * A changed property of the config {@code key}. A null value means that the property is missing.
 */
record PropertyChange(String key, String name, Object before, Object after) {
  /** Omits the values, because they may be secrets. */
  @Override
  public String toString() {
    return name + " in " + key;
  }
}
