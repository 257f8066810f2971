package invalid.configguardian;

import invalid.configguardian.Integration.Use;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Records how the process uses its configs, and finds those that wait for a restart.
 *
 * <ul>
 *   <li>The <em>startup</em> is the first minute after the client has connected.
 *   <li>A config is <em>live</em> if it has a listener, or was read after the startup.
 *   <li>A <em>startup config</em> was read, but is not live. The process probably keeps its value.
 *   <li>A startup config is <em>pending</em> while its text differs from the one that was last
 *       read. The <em>text</em> is its content as JSON.
 *   <li>A <em>generation</em> numbers the {@link Store}'s snapshots of all configs, so a higher one
 *       is newer.
 * </ul>
 *
 * <p>A framework, such as the Spring Boot starter, reads all configs itself, and states a {@link
 * Use} for each on the listener thread. The service's threads record their reads without a lock.
 * The threads that report to the nodes, and the client's timer, ask for the results. Times are from
 * the monotonic {@link Clock#nowMs}.
 */
final class Usages {
  /** This bounds the memory of a service that looks up keys from its input. */
  private static final int MAX_MISSING_KEYS = 1000;

  private static final int MAX_REPORTED_KEY_BYTES = 8192;

  /**
   * When a config was first found to be pending, and the generation of its last read at that time.
   * A newer read starts the time again.
   */
  private record Pending(long sinceMs, long readGeneration) {}

  private final Map<String, Usage> byKey = new ConcurrentHashMap<>();
  private final AtomicInteger missingKeyCount = new AtomicInteger();
  private final Map<String, Pending> pendingByKey = new HashMap<>();
  private volatile Map<String, Use> frameworkUses = Map.of();
  private volatile boolean isStartupOver;

  /** The reads and listeners of one config. */
  final class Usage {
    final AtomicInteger listenerCount = new AtomicInteger();
    private final AtomicReference<Reading> lastRead = new AtomicReference<>(Reading.NONE);
    private volatile boolean wasReadAfterStartup;

    /** This is on the path of reads, so it writes only when there is something new to record. */
    void noteRead(Reading reading) {
      if (!wasReadAfterStartup && isStartupOver) {
        wasReadAfterStartup = true;
      }
      // A slow thread must not overwrite another thread's read of a newer state.
      Reading last = lastRead.get();
      while (last.generation() < reading.generation()) {
        if (lastRead.compareAndSet(last, reading) && reading.trial() != null) {
          // The value is a rollout's candidate. Its trial, which is this process's part in the
          // rollout, reports to the nodes that the service has read it.
          reading.trial().markUsed();
        }
        last = lastRead.get();
      }
    }

    private boolean isLive() {
      return wasReadAfterStartup || listenerCount.get() > 0;
    }

    private boolean isReadOnlyAtStartup() {
      return !isLive() && lastRead.get().generation() != Reading.NONE.generation();
    }
  }

  Usage of(String key) {
    return byKey.computeIfAbsent(key, _ -> new Usage());
  }

  void noteRead(String key, Reading reading) {
    // A null text means that the config is missing.
    if (reading.text() != null || byKey.containsKey(key) || admitMissingKey(key)) {
      of(key).noteRead(reading);
    }
  }

  /**
   * A read of a missing config counts too, because creating that config would change the result.
   */
  private boolean admitMissingKey(String key) {
    return Settings.KEY.matcher(key).matches()
        && missingKeyCount.get() < MAX_MISSING_KEYS
        && missingKeyCount.incrementAndGet() <= MAX_MISSING_KEYS;
  }

  void endStartup() {
    isStartupOver = true;
  }

  void setFrameworkUses(Map<String, Use> uses) {
    frameworkUses = uses;
  }

  /**
   * Returns the configs that the service or a framework uses. The nodes blame only these for a
   * failure.
   */
  Set<String> usedKeys() {
    Set<String> keys = new HashSet<>(byKey.keySet());
    keys.addAll(frameworkUses.keySet());
    return keys;
  }

  /** Returns those of the keys that are startup configs, once the startup is over. */
  List<String> startupKeys(Collection<String> keys) {
    return isStartupOver ? limitForReport(keys.stream().filter(this::isStartupConfig)) : List.of();
  }

  private Use frameworkUse(String key) {
    return frameworkUses.getOrDefault(key, Use.UNREAD);
  }

  private boolean isStartupConfig(String key) {
    Usage usage = byKey.get(key);
    Use use = frameworkUse(key);
    // The framework needs a restart for a change, but the service's own code may use it live.
    if (use == Use.STARTUP || use.isPending()) {
      return usage == null || !usage.isLive();
    }
    return use != Use.LIVE && usage != null && usage.isReadOnlyAtStartup();
  }

  /**
   * Returns those of the keys that have been pending for at least {@code minAgeMs}. That time
   * counts from the first call that found the key pending, which this method records.
   */
  synchronized List<String> pendingKeys(
      Collection<String> keys, Store.State state, long nowMs, long minAgeMs) {
    List<String> pendingKeys = new ArrayList<>();
    for (String key : keys) {
      Optional<Pending> pending = findPending(key, state, nowMs);
      pendingByKey.compute(key, (_, previous) -> pending.orElse(null));
      if (pending.isPresent() && Math.max(0, nowMs - pending.get().sinceMs()) >= minAgeMs) {
        pendingKeys.add(key);
      }
    }
    return limitForReport(pendingKeys.stream());
  }

  private Optional<Pending> findPending(String key, Store.State state, long nowMs) {
    Usage usage = byKey.get(key);
    Reading lastRead = usage == null ? Reading.NONE : usage.lastRead.get();
    // The read is outdated if its text differs from the current one. But if the read is newer than
    // the caller's state, a difference only means that the state is outdated.
    boolean isReadOutdated =
        usage != null
            && usage.isReadOnlyAtStartup()
            && lastRead.generation() <= state.generation
            && !Objects.equals(lastRead.text(), state.values.text(key));
    if (!isReadOutdated && !frameworkUse(key).isPending()) {
      return Optional.empty();
    }
    Pending known = pendingByKey.get(key);
    boolean isStillPending = known != null && known.readGeneration() == lastRead.generation();
    return Optional.of(isStillPending ? known : new Pending(nowMs, lastRead.generation()));
  }

  /** Sorts the keys, and keeps as many as the nodes accept. */
  private static List<String> limitForReport(Stream<String> keys) {
    List<String> accepted = new ArrayList<>();
    int size = 0;
    for (String key : keys.sorted().limit(Settings.MAX_KEYS).toList()) {
      size += key.length();
      if (size > MAX_REPORTED_KEY_BYTES) {
        break;
      }
      accepted.add(key);
    }
    return accepted;
  }
}
