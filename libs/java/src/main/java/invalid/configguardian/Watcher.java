package invalid.configguardian;

import invalid.configguardian.Status.Source;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the values up to date: by streaming, or by polling where {@link WatchMode} finds that
 * streams do not get through. Its fields belong to one thread. Each kind of attempt returns the
 * delay before the next attempt.
 *
 * <p>After a failure, it tries the next node immediately, and backs off once a round has tried all
 * nodes. There are three exceptions:
 *
 * <ul>
 *   <li>If the API key is rejected, it tries again after 30 to 60 seconds.
 *   <li>After a 429, it waits for as long as the node asks.
 *   <li>If a round fails and a node could not decrypt a secret, it reads the other configs from
 *       that node.
 * </ul>
 */
final class Watcher {
  /** Values that no node has confirmed for this long mean an outage, and not just a failover. */
  private static final long OUTAGE_AFTER_MS = 60_000;

  private static final long MIN_STABLE_STREAM_MS = 10_000;

  /** A node that cannot decrypt a secret. */
  private record KeylessNode(String url, String error) {}

  /** This is complete once a stream has stated its candidates, or has failed to. */
  final CompletableFuture<Void> candidatesKnown = new CompletableFuture<>();

  private final Session session;
  private final Nodes nodes;
  private final Clock clock;
  private final Reporters reporters;
  private final DefaultsCheck defaultsCheck;
  private final Backoff backoff;
  private final WatchMode mode;
  private final Set<String> nodesRejectingKey = new HashSet<>();

  /** The ETag of the last poll. It is dropped when the values or the API key change otherwise. */
  private Optional<String> etag = Optional.empty();

  private long outageLoggedAtMs = Published.NEVER_CONFIRMED;

  /** Whether the API key, a proxy or a secret was logged since a stream last worked. */
  private boolean hasWarned;

  // A round is one attempt at each node.
  private int failuresInRound;
  private Optional<KeylessNode> keylessNodeInRound = Optional.empty();

  Watcher(Session session, Reporters reporters, DefaultsCheck defaultsCheck) {
    this.session = session;
    this.nodes = session.nodes;
    this.clock = session.clock;
    this.reporters = reporters;
    this.defaultsCheck = defaultsCheck;
    backoff = new Backoff(clock);
    mode = new WatchMode(clock);
    // A start without a node has logged the outage already.
    if (session.store.published().source() != Source.LIVE) {
      outageLoggedAtMs = clock.nowMs();
    }
  }

  void run() {
    while (!session.background.isStopped()) {
      try {
        clock.sleep(attempt());
      } catch (InterruptedException e) {
        // Only a stop ends the watcher. A parser may have interrupted this thread too.
      }
    }
  }

  private long attempt() {
    try {
      return mode.shouldPoll() ? poll() : watch();
    } catch (NodeException e) {
      return session.background.isStopped() ? 0 : handleFailure(e);
    } catch (RuntimeException | Error e) {
      // The values would otherwise freeze in silence, for example after a brief lack of memory.
      session.log.warnOnce("watcher", "Reconnecting after an unexpected " + Log.describe(e));
      return backoff.nextDelayMs();
    } finally {
      candidatesKnown.complete(null);
    }
  }

  private long watch() throws NodeException {
    long startedAtMs = clock.nowMs();
    mode.onStreamAttempt();
    WatchStream stream = new WatchStream(session, reporters, () -> candidatesKnown.complete(null));
    WatchStream.Ending ending = stream.follow(this::onStreamEvent);
    if (session.background.isStopped()) {
      return 0;
    }
    if (session.store.published().currentAtMs() < startedAtMs) {
      warnAboutOutage("The stream of " + nodes.current() + " ended without current values.");
    }
    boolean wasStable = clock.nowMs() - startedAtMs >= MIN_STABLE_STREAM_MS;
    if (wasStable) {
      backoff.reset();
      startRound();
    }
    if (!wasStable || ending == WatchStream.Ending.NODE_FAILED) {
      leaveNode();
    }
    return backoff.nextDelayMs();
  }

  private void onStreamEvent() {
    mode.onStreamEvent();
    hasWarned = false;
    etag = Optional.empty();
    keylessNodeInRound = Optional.empty();
    nodesRejectingKey.clear();
    var _ = defaultsCheck.checkPermitted();
  }

  private long poll() throws NodeException {
    Nodes.Read read =
        nodes.readIfChanged(nodes.current(), Nodes.ReadMode.CONFIRMED, etag, Exchange.Limits.IDLE);
    backoff.reset();
    startRound();
    if (read.listing().isPresent()) {
      session.store.replace(read.listing().get(), Source.LIVE);
      etag = read.etag();
    } else {
      session.store.updatePublished(
          published -> published.advancedTo(read.index()).confirmedAt(read.currentAtMs()));
      reporters.applied().request();
    }
    var _ = defaultsCheck.checkPermitted();
    mode.onSuccessfulPoll();
    if (mode.areStreamsBlocked()) {
      warnOnceUntilStream(
          "Watch streams are not getting through, probably because of a proxy. Polling every ten seconds instead.");
    }
    return clock.jitterMs(8000, 10_000);
  }

  private long handleFailure(NodeException failure) {
    String node = nodes.current();
    // A gateway may check API keys too, so any 401 is a reason to look for a new key.
    if ((failure.isConfigForbidden() || failure.status == 401) && session.credentials.reload()) {
      etag = Optional.empty();
      return backoff.nextDelayMs();
    }
    leaveNode();
    if (isKeyRejected(node, failure)) {
      warnOnceUntilStream(
          "The API key was rejected, so the values are no longer updated. " + failure.getMessage());
      return clock.jitterMs(30_000, 60_000);
    }
    if (failure.isUndecryptable()) {
      keylessNodeInRound = Optional.of(new KeylessNode(node, failure.getMessage()));
    }
    if (failure.status == 0 || failure.isUndecryptable()) {
      mode.onOutage();
    }
    if (keylessNodeInRound.isEmpty()) {
      warnAboutOutage(failure.getMessage());
    }
    if (failure.status == 429) {
      return Math.max(failure.retryAfterMs, backoff.nextDelayMs());
    }
    return failuresInRound < nodes.count() ? 0 : endRound();
  }

  /** Warns once per outage. It ends when a node confirms the values, not when a stream opens. */
  private void warnAboutOutage(String reason) {
    long currentAtMs = session.store.published().currentAtMs();
    long nowMs = clock.nowMs();
    if (currentAtMs < nowMs - OUTAGE_AFTER_MS && currentAtMs >= outageLoggedAtMs) {
      outageLoggedAtMs = nowMs;
      session.log.warn("Cannot watch any node, so the values are becoming stale. " + reason);
    }
  }

  /** This needs a 401 from every node, because a freshly installed one knows no keys yet. */
  private boolean isKeyRejected(String node, NodeException failure) {
    if (failure.isKeyUnknown()) {
      nodesRejectingKey.add(node);
    } else {
      nodesRejectingKey.remove(node);
    }
    return failure.isConfigForbidden() || nodesRejectingKey.size() == nodes.count();
  }

  private void leaveNode() {
    nodes.advance();
    failuresInRound++;
  }

  private void startRound() {
    failuresInRound = 0;
    keylessNodeInRound = Optional.empty();
  }

  private long endRound() {
    Optional<KeylessNode> keylessNode = keylessNodeInRound;
    startRound();
    return keylessNode.isPresent() ? readPartially(keylessNode.get()) : backoff.nextDelayMs();
  }

  private long readPartially(KeylessNode node) {
    etag = Optional.empty();
    try {
      Listing listing = nodes.read(node.url(), Nodes.ReadMode.PARTIAL, Exchange.Limits.IDLE);
      session.store.replacePartially(listing, node.error());
    } catch (NodeException e) {
      warnOnceUntilStream(
          "The nodes cannot serve the configs until SECRETS_KEYS is corrected. " + e.getMessage());
    }
    return clock.jitterMs(4000, 5000);
  }

  private void warnOnceUntilStream(String message) {
    if (!hasWarned && !session.background.isStopped()) {
      session.log.warn(message);
    }
    hasWarned = true;
  }
}
