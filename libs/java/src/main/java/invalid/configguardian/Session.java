package invalid.configguardian;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The parts of a connection that its watcher and its reporters share. */
final class Session {
  final Settings settings;
  final Identity identity;
  final Credentials credentials;
  final Transport transport;
  final Nodes nodes;
  final Store store;
  final History history;
  final Background background;
  final Clock clock;
  final Log log;
  final long startedAtMs;

  /** This is false for older nodes, which reject the fields about pending restarts. */
  volatile boolean acceptsUnreadKeys;

  Session(Settings settings, Store store, Meter meter, Clock clock, Log log) {
    this.settings = settings;
    this.store = store;
    this.clock = clock;
    this.log = log;
    identity = settings.newIdentity();
    credentials = settings.newCredentials();
    transport = settings.newTransport(clock);
    nodes = new Nodes(settings, credentials, transport, clock);
    history = new History(meter);
    background = new Background(clock);
    startedAtMs = clock.nowMs();
  }

  long uptimeMs() {
    return clock.nowMs() - startedAtMs;
  }

  /**
   * Returns those of the keys that have waited for a restart for some time, if nodes accept them.
   */
  List<String> unreadKeys(Collection<String> keys, long minAgeMs) {
    List<String> pendingKeys =
        store.usages.pendingKeys(keys, store.state(), clock.nowMs(), minAgeMs);
    return acceptsUnreadKeys ? pendingKeys : List.of();
  }

  /** Reports omit empty lists, so that older nodes accept them. */
  static void putUnlessEmpty(Map<String, Object> report, String field, List<?> list) {
    if (!list.isEmpty()) {
      report.put(field, list);
    }
  }
}
