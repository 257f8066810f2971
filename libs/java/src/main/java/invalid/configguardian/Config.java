package invalid.configguardian;

/**
 * A published value or a default.
 *
 * @param original the JSON text
 * @param text the same with local overrides
 */
record Config(long version, String original, String text) {}
