package invalid.configguardian.spring;

import java.util.List;
import java.util.function.BooleanSupplier;

/** A part of the application that the starter can check, and usually update, after a change. */
interface PropertyBinding {
  /** Names the binding in the reason for a rejection. */
  String description();

  /** Whether a change of the property must be tried. */
  boolean dependsOn(String name);

  /**
   * Computes the new state without changing the application, and throws if it is invalid.
   *
   * @return the action that commits the new state
   */
  Runnable prepare(Sandbox sandbox);

  /** Runs the application's own code, after all bindings have committed. */
  default void afterCommit() throws Exception {}

  /** Whether the application may go on using the property's old value until it restarts. */
  default boolean needsRestart(String name) {
    return false;
  }

  /** Notes a committed change, and returns a test of whether the application has used it. */
  default BooleanSupplier track(PropertyChange change) {
    return () -> true;
  }

  /** The changes that were committed, but that the application has not read since its startup. */
  default List<PropertyChange> unreadSinceStartup() {
    return List.of();
  }
}
