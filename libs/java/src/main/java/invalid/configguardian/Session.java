package invalid.configguardian;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts of a connection that its watcher and its reporters share. */
final class Session {
  /** A service that reads on every request needs a moment to read a new value. */
  private static final long MIN_PENDING_MS = 3000;

  final Settings settings;
  final Identity identity;
  final Credentials credentials;
  final Transport transport;
  final Nodes nodes;
  final Optional<FallbackFile> fallback;
  final Store store;
  final Meter meter;
  final History history;
  final Background background;
  final Clock clock;
  final Log log;
  final Readiness readiness = new Readiness();
  final long startedAtMs;

  Session(Settings settings, Store store, Meter meter, Clock clock, Log log) {
    this.settings = settings;
    this.store = store;
    this.meter = meter;
    this.clock = clock;
    this.log = log;
    identity = settings.newIdentity();
    credentials = settings.newCredentials();
    transport = settings.newTransport(clock);
    nodes = new Nodes(settings, credentials, transport, clock);
    fallback = settings.fallbackFile.map(path -> new FallbackFile(path, log));
    history = new History(meter);
    background = new Background(clock);
    startedAtMs = clock.nowMs();
  }

  long uptimeMs() {
    return clock.nowMs() - startedAtMs;
  }

  /** Only a client that takes turns knows whether its service is ready. */
  boolean isUnready() {
    return settings.turns.isPresent() && !readiness.isReady();
  }

  /** Returns those of the keys that have waited for a restart for some time. */
  List<String> unreadKeys(Collection<String> keys, long minAgeMs) {
    List<String> pendingKeys =
        store.usages.pendingKeys(keys, store.state(), clock.nowMs(), minAgeMs);
    return settings.takesRollouts ? pendingKeys : List.of();
  }

  /** Returns all configs that wait for a restart, once the service has had time to read them. */
  List<String> settledUnreadKeys() {
    return unreadKeys(store.usages.usedKeys(), MIN_PENDING_MS);
  }

  static void putUnlessEmpty(Map<String, Object> report, String field, List<?> list) {
    if (!list.isEmpty()) {
      report.put(field, list);
    }
  }
}
