package invalid.configguardian;

/** A parsed config that stays up to date. */
public interface Live<T> {
  /**
   * Returns the current value, without allocating or locking. Call it on every use. All callers
   * share the value, so do not modify it.
   */
  T get();

  /**
   * Calls the listener after each change. The listeners of a client run one at a time, in order, on
   * a background thread, after all configs of a changeset are updated.
   *
   * <p>A listener fails if it throws, or runs for 30 seconds. That halts the rollout of a
   * candidate. For a published value, the failure is logged and the config's key is reported.
   */
  Subscription onChange(Listener<? super T> listener);

  /** Applies a change, for example by resizing a pool. */
  @FunctionalInterface
  interface Listener<T> {
    /** Receives the previous and the current value. */
    void changed(T before, T after) throws Exception;
  }

  /** A registered listener. */
  @FunctionalInterface
  interface Subscription {
    /** Removes the listener. */
    void cancel();
  }
}
