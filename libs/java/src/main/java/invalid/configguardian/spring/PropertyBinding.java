package invalid.configguardian.spring;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A part of the application that the starter can check, and usually update, after a change. The
 * client's listener thread applies one change at a time.
 */
interface PropertyBinding {
  /** Names the binding in the reason for a rejection. */
  String description();

  /** The names that Spring has looked up for this binding, at startup and in sandboxes. */
  PropertyNames names();

  /** Whether a change of the property must be tried. */
  default boolean dependsOn(String name) {
    return names().covers(name);
  }

  /**
   * Computes the new state without changing the application, and throws if it is invalid.
   *
   * @param accepted has the properties from before the change
   * @param proposed has the properties with the change
   * @return the action that commits the new state
   */
  Runnable prepare(Sandbox accepted, Sandbox proposed);

  /** Runs the application's own code, after all bindings have committed. */
  default void afterCommit() throws Exception {}

  /** Whether the application may go on using the property's old value until it restarts. */
  default boolean needsRestart(String name) {
    return false;
  }

  /** Notes a committed change, and returns a test of whether the application has used it. */
  default BooleanSupplier track(PropertyChange change) {
    return () -> names().contains(change.name());
  }

  /** The changes that were committed, but that the application has not read since its startup. */
  default List<PropertyChange> unreadSinceStartup() {
    return List.of();
  }
}
