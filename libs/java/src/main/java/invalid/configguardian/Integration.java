package invalid.configguardian;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets a framework, such as the Spring Boot starter, bind all configs itself. The framework starts
 * the service from a {@link #snapshot}, and then {@linkplain #attach attaches} a handler for
 * changes.
 */
public final class Integration {
  private final Store store;
  private final Optional<Connection> connection;

  /** The values of the first snapshot. */
  private final AtomicReference<Values> startedWith = new AtomicReference<>();

  Integration(Store store, Optional<Connection> connection) {
    this.store = store;
    this.connection = connection;
  }

  /** Returns the current configs, with candidates and overrides. This does not count as a read. */
  public Snapshot snapshot() {
    Values values = store.values();
    startedWith.compareAndSet(null, values);
    return new Snapshot(values.texts());
  }

  /** Returns the current configs without candidates, to tell what a candidate changes. */
  public Snapshot publishedSnapshot() {
    return new Snapshot(store.values().publishedTexts());
  }

  /**
   * Sends all changes to a handler, including any since {@code running} was taken.
   *
   * @param running the configs that the service has started with
   * @throws IllegalStateException if a handler is already attached
   */
  public void attach(Snapshot running, Handler handler) {
    store.attach(Objects.requireNonNull(running), Objects.requireNonNull(handler));
  }

  /**
   * Declares that the service has started with the first {@link #snapshot}, and lets the client
   * restart it from now on. The start counts as healthy once {@link Restartable#isReady} is true.
   * It does nothing without {@link Options#restartInTurns}, or when called again.
   */
  public void ready(Restartable service) {
    connection.ifPresent(open -> open.startRestarter(valuesAtStart(), service));
  }

  /**
   * Reports that the service could not start with the first {@link #snapshot}, which stops the
   * restarts of the other instances. Call {@link Guardian#abort} afterwards.
   *
   * @param program as {@link Restartable#program} would return it
   */
  public void startFailed(String program) {
    connection.ifPresent(open -> open.reportFailedStart(valuesAtStart(), program));
  }

  private Values valuesAtStart() {
    return Objects.requireNonNull(startedWith.get(), "Start the service from a snapshot first.");
  }

  /** A service that a supervisor starts again after it exits. Background threads call it. */
  public interface Restartable {
    /** Returns a name that is equal for all instances that run the same program. */
    String program();

    /**
     * Returns whether the service accepts traffic, or would without {@link #refuseTraffic}. This is
     * called several times a second, so it must not block.
     */
    boolean isReady();

    /** Fails the readiness probes but keeps serving, because these configs need a restart. */
    void refuseTraffic(List<String> keys);

    /** Reverts {@link #refuseTraffic}, because the restart is canceled or postponed. */
    void acceptTraffic();

    /** Begins an orderly shutdown on another thread, which closes the client and then exits. */
    void exit();
  }

  /**
   * All configs at one point in time.
   *
   * @param texts the JSON text of each config, by key
   */
  public record Snapshot(SortedMap<String, String> texts) {
    /** Copies the texts. */
    public Snapshot {
      texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    }

    /** Omits the texts, which may contain secrets. */
    @Override
    public String toString() {
      return "Snapshot" + texts.keySet();
    }
  }

  /** Applies changes. Its methods run one at a time, on the thread of the client's listeners. */
  public interface Handler {
    /**
     * Applies all of a published change, a candidate or a withdrawal, or none of it.
     *
     * <p>A rejected candidate halts its rollout. A rejected published change is reported, and does
     * not block other configs: if the handler rejects their next change too, it gets that change
     * again with the last good texts of the rejected configs. Any other exception, or 30 seconds
     * without a result, also counts as a failure.
     */
    void apply(Snapshot next) throws Rejection;

    /**
     * Returns how the service uses each config that it binds or has looked for. This is called
     * after each change and every second, so it must be quick.
     */
    Map<String, Use> uses();
  }

  /** How a service uses the text of a config that its handler has accepted last. */
  public enum Use {
    /** The service has not yet read anything that the config's last change touched. */
    UNREAD,
    /** The text is in effect, and a change may take effect without a restart. */
    LIVE,
    /** The text is in effect, but any change needs a restart. */
    STARTUP,
    /** A part of the text needs a restart, and no part of the last change is in effect. */
    PENDING,
    /** A part of the last change is in effect, and a part of the text needs a restart. */
    LIVE_AND_PENDING;

    /** Whether the service's work may already depend on the text. */
    boolean isInEffect() {
      return this == LIVE || this == STARTUP || this == LIVE_AND_PENDING;
    }

    boolean isPending() {
      return this == PENDING || this == LIVE_AND_PENDING;
    }
  }

  /** A handler refuses a change, and has applied none of it. */
  public static final class Rejection extends Exception {
    private static final long serialVersionUID = 1;

    private final TreeSet<String> keysAtFault;

    /**
     * Creates a rejection.
     *
     * @param reason is logged and reported, so it must not quote a value
     * @param keysAtFault the invalid configs. If it is empty, all changed configs are reported
     */
    public Rejection(String reason, Set<String> keysAtFault) {
      super(Objects.requireNonNull(reason));
      this.keysAtFault = new TreeSet<>(keysAtFault);
    }

    /** Returns the keys of the invalid configs. */
    public Set<String> keysAtFault() {
      return Collections.unmodifiableSet(keysAtFault);
    }
  }
}
