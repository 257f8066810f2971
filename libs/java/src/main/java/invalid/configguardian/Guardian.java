package invalid.configguardian;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a project's configs, and keeps them up to date. Create one for each process. All methods
 * are thread-safe.
 *
 * <pre>{@code
 * Guardian config = Guardian.connect(options -> options.app("shop"));
 * Live<Checkout> checkout = config.bind("checkout", json -> mapper.readValue(json, Checkout.class));
 * checkout.get().timeout();
 * }</pre>
 *
 * <p>This class is not {@link AutoCloseable}, because try-with-resources would also call {@link
 * #close} after a crash, and so hide the crash from a rollout.
 */
public sealed class Guardian permits TestGuardian {
  final Store store;
  private final Meter meter;
  private final Flags flags;
  private final Integration integration;
  private final Optional<Connection> connection;

  Guardian(Store store, Meter meter, Optional<Connection> connection) {
    this.store = store;
    this.meter = meter;
    this.flags = new Flags(store, store.log);
    this.integration = new Integration(store, connection);
    this.connection = connection;
  }

  /**
   * Loads the configs, and keeps them up to date until {@link #close}. If no node responds within
   * {@link Options#waitFor}, it starts from the cache file, the fallback file or the defaults, and
   * connects in the background.
   *
   * @throws GuardianException with the code {@code INVALID_OPTION} or {@code NO_VALUES}
   */
  public static Guardian connect(Consumer<Options> configure) {
    Options options = new Options();
    configure.accept(options);
    Log log = new Log(options.logger);
    Settings settings = new Settings(options, log);
    Store store = new Store(settings.defaults, settings.overrides, options.clock, log);
    if (options.cachesAfterAttach) {
      store.setAcceptedTexts(Map.of());
    }
    Meter meter = new Meter(options.clock, log);
    if (settings.urls.isEmpty()) {
      log.warn("Started with the defaults, because no URL is set. Set CG_URL to load the configs.");
      return new Guardian(store, meter, Optional.empty());
    }
    Connection connection = new Connection(settings, store, meter, options.clock, log);
    connection.open();
    return new Guardian(store, meter, Optional.of(connection));
  }

  /**
   * Returns a client for tests, which has these configs and uses no network.
   *
   * @param jsonByKey the JSON text of each config
   */
  public static TestGuardian fromValues(Map<String, String> jsonByKey) {
    TestGuardian guardian = new TestGuardian(new SystemClock(), new Log(Log.defaultLogger()));
    guardian.set(jsonByKey);
    return guardian;
  }

  /**
   * Parses a config once for each change. An invalid candidate halts its rollout, and the last good
   * value stays if the published one is invalid or deleted. A binding lasts as long as the client,
   * so bind once and keep the result.
   *
   * @throws GuardianException if the config is missing or invalid now
   */
  public <T> Live<T> bind(String key, Parser<T> parser) {
    return store.bind(Objects.requireNonNull(key), Objects.requireNonNull(parser));
  }

  /**
   * Returns the current JSON text of a config. For frequent reads, use {@link #bind}.
   *
   * @throws GuardianException with the code {@code NO_CONFIG} or {@code UNAVAILABLE}
   */
  public String text(String key) {
    return store.read(Objects.requireNonNull(key));
  }

  /**
   * Returns whether a flag is on for a user or customer. A missing or malformed flag is off, and is
   * logged once. It counts as a read of the config.
   *
   * @param path a config key and a JSON Pointer, such as {@code flags/new-checkout}
   * @param id if it is null or empty, only a flag at 100% is on
   */
  public boolean isEnabled(String path, @Nullable String id) {
    return flags.isEnabled(Objects.requireNonNull(path), id == null ? "" : id);
  }

  /** Returns the source and age of the values. */
  public Status status() {
    Status status = store.status();
    if (connection.isPresent() || status.source() == Status.Source.DEFAULTS) {
      return status;
    }
    // Values that a test has set never become stale.
    Optional<Duration> age = Optional.of(Duration.ZERO);
    return new Status(status.source(), status.index(), age, status.unavailable());
  }

  /**
   * Counts work that has no HTTP status, such as a message. Call it for successes too. A client
   * counts at most 10 names of 1 to 64 characters, and ignores others with a warning.
   */
  public void record(String name, boolean ok) {
    meter.record(name, ok);
  }

  /** Counts work as {@link #record} does, and also notices if it hangs. */
  public Job beginJob(String name) {
    return meter.beginJob(name);
  }

  /**
   * Declares that the service counts incoming requests, so that a rollout waits for some even
   * before the first call of {@link #beginRequest}. Call it when you install the filter that counts
   * them. The Spring Boot starter does that in a web application.
   */
  public void expectRequests() {
    meter.expectRequests();
  }

  /**
   * Counts an incoming request, so that a change that harms the responses is noticed.
   *
   * @param userAgent the header of that name, or null. It identifies health probes, which are
   *     counted separately, and Prometheus, which is not counted
   */
  public IncomingRequest beginRequest(@Nullable String userAgent) {
    return meter.beginRequest(userAgent);
  }

  /** Counts an incoming request that is known to be a health probe. */
  public IncomingRequest beginProbe() {
    return meter.beginProbe();
  }

  /** Counts a request to another service. */
  public OutgoingCall beginCall() {
    return meter.beginCall();
  }

  /** Returns the interface for frameworks that bind the configs themselves. */
  public Integration integration() {
    return integration;
  }

  /**
   * Sends the last counts and a goodbye, by which the nodes tell a shutdown from a crash. Call it
   * at the end of an orderly shutdown. It waits for the nodes for at most two seconds, or five to
   * deliver a rejection, and logs any failure. The published values stay readable, and no more
   * listeners are called.
   */
  public void close() {
    connection.ifPresentOrElse(Connection::close, store::close);
  }

  /**
   * Closes the client without a goodbye, so that the instance counts as crashed. Call it if the
   * service has failed. It has no effect after {@link #close}.
   */
  public void abort() {
    connection.ifPresentOrElse(Connection::abort, store::close);
  }
}
