package invalid.configguardian;

import invalid.configguardian.GuardianException.Code;
import invalid.configguardian.Status.Source;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Loads the values that a client starts with. It tries the nodes in turn until one returns all
 * values or the deadline passes. The sources are, from best to worst:
 *
 * <ol>
 *   <li>a <em>confirmed</em> read, for which a quorum of nodes vouches
 *   <li>a <em>local</em> read, which is one node's own state, unless the cache file is newer
 *   <li>the cache file, which is already in the store
 *   <li>the fallback file, unless the nodes reject the API key
 *   <li>a <em>partial</em> read, which lacks the configs that the node cannot decrypt
 *   <li>the defaults
 * </ol>
 *
 * <p>The start fails instead if a config is <em>forbidden</em>: the API key is valid, but does not
 * permit it.
 */
final class FirstRead {
  private final Session session;
  private final Nodes nodes;
  private final Clock clock;
  private final long deadlineMs;
  private final Map<String, String> errorByNode = new LinkedHashMap<>();

  private Optional<Listing> confirmed = Optional.empty();

  /** The newest state of any single node. */
  private Optional<Listing> local = Optional.empty();

  private Optional<Listing> partial = Optional.empty();
  private Optional<Listing> fallback = Optional.empty();
  private Optional<NodeException> forbidden = Optional.empty();

  /** Whether every node rejects the API key. */
  private boolean isRejected;

  FirstRead(Session session, long deadlineMs) {
    this.session = session;
    this.nodes = session.nodes;
    this.clock = session.clock;
    this.deadlineMs = deadlineMs;
  }

  /** Returns whether a quorum has confirmed the values. */
  boolean run() throws InterruptedException {
    fallback = session.fallback.flatMap(file -> file.read(session.settings.keysWithoutDefault()));
    Backoff backoff = new Backoff(clock);
    while (remainingMs() > 0) {
      int rejections = tryEachNode();
      if (confirmed.isPresent() || local.isPresent()) {
        break;
      }
      if (rejections > 0 && session.credentials.reload()) {
        continue;
      }
      if (rejections == nodes.count()) {
        isRejected = true;
        break;
      }
      clock.sleep(Math.min(backoff.nextDelayMs(), remainingMs()));
    }
    applyBest();
    Published published = session.store.published();
    if (fallback.isPresent() && published.source() == Source.LIVE) {
      session.fallback.orElseThrow().checkAgainstNode(fallback.get(), published.configs().keySet());
    }
    return confirmed.isPresent();
  }

  /**
   * Returns how many nodes reject the API key. One rejection may come from another cluster. A
   * forbidden config counts as a rejection by all nodes.
   */
  private int tryEachNode() {
    forbidden = Optional.empty();
    int rejections = 0;
    for (int remainingNodes = nodes.count();
        remainingNodes > 0 && remainingMs() > 0;
        remainingNodes--) {
      String node = nodes.current();
      // An unresponsive node must leave enough time for the other nodes, and for a local read.
      Exchange.Limits limits =
          new Exchange.Limits(remainingMs() / (2L * remainingNodes), deadlineMs);
      try {
        confirmed = Optional.of(nodes.read(node, Nodes.ReadMode.CONFIRMED, limits));
        break;
      } catch (NodeException e) {
        // The last attempts have little time, and their timeouts must not hide a better
        // explanation.
        boolean hasResponse = e.status != 0;
        if (hasResponse || !errorByNode.containsKey(node)) {
          errorByNode.put(node, e.getMessage());
        }
        if (e.isConfigForbidden()) {
          forbidden = Optional.of(e);
          return nodes.count();
        } else if (e.isKeyUnknown()) {
          rejections++;
        } else {
          tryWeakerRead(node, e, limits);
        }
      }
      nodes.advance();
    }
    return rejections;
  }

  private void tryWeakerRead(String node, NodeException failure, Exchange.Limits limits) {
    try {
      if (failure.isUndecryptable() && !session.settings.keys.isEmpty()) {
        partial = Optional.of(nodes.read(node, Nodes.ReadMode.PARTIAL, limits));
        return;
      }
      Listing listing = nodes.read(node, Nodes.ReadMode.LOCAL, limits);
      if (local.isEmpty() || listing.index() >= local.get().index()) {
        local = Optional.of(listing);
      }
    } catch (NodeException e) {
      // The failure of the first read is the one to report.
    }
  }

  private void applyBest() {
    Store store = session.store;
    Published cached = store.published();
    // A deployment with a wrong key must fail, or it would run unlisted and never get an update.
    if (fallback.isPresent() && isRejected && cached.source() != Source.CACHE) {
      session.log.warn("Not using the fallback file, because the nodes reject the API key.");
    }
    if (confirmed.isPresent()) {
      store.replace(confirmed.get(), Source.LIVE);
    } else if (forbidden.isPresent()) {
      // Unlike an outage, a missing permission never ends by itself.
      throw GuardianException.invalidOption(forbidden.get().getMessage());
    } else if (local.isPresent() && local.get().index() >= cached.index()) {
      store.replace(local.get(), Source.LIVE);
    } else if (cached.source() == Source.CACHE) {
      session.log.warn("Started with cached values, which may be stale. " + describeErrors());
    } else if (fallback.isPresent() && !isRejected) {
      store.replace(fallback.get().filter(session.settings::includes), Source.CACHE);
      session.log.warn(
          "Started with the values in %s, which may be stale. %s"
              .formatted(session.fallback.orElseThrow().path, describeErrors()));
    } else if (partial.isPresent()) {
      store.replacePartially(partial.get(), describeErrors());
    } else if (session.settings.isOptional || hasAllDefaults()) {
      session.log.warn("Started with the defaults. " + describeErrors());
    } else {
      throw new GuardianException(
          Code.NO_VALUES,
          "Cannot load the configs from a node or a cache file, and not all have defaults. "
              + describeErrors());
    }
  }

  private boolean hasAllDefaults() {
    return !session.settings.defaults.isEmpty() && session.settings.keysWithoutDefault().isEmpty();
  }

  private String describeErrors() {
    if (errorByNode.isEmpty()) {
      return "No node responded within " + session.settings.waitMs + " ms.";
    }
    return String.join(" ", errorByNode.values());
  }

  private long remainingMs() {
    return deadlineMs - clock.nowMs();
  }
}
