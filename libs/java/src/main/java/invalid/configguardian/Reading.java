package invalid.configguardian;

/**
 * The result of reading one config from one state. The store prepares one for each binding, so that
 * a read allocates nothing.
 *
 * @param value the parsed value, if the config is bound
 * @param text is null for a missing config
 * @param trial is null unless the text is a candidate
 * @param generation orders the states
 */
record Reading(Object value, String text, Trial trial, long generation) {
  static final Reading NONE = new Reading(null, null, null, -1);
}
