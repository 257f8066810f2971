package invalid.configguardian;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Warns about defaults that no published value could ever replace. */
final class DefaultsCheck {
  private static final int MAX_KEYS_PER_URL = 25;
  private static final long RETRY_DELAY_MS = 30_000;

  private final Session session;
  private Optional<String> checkedKey = Optional.empty();

  DefaultsCheck(Session session) {
    this.session = session;
  }

  void checkListed() {
    List<String> unlisted = defaultKeys().filter(key -> !session.settings.includes(key)).toList();
    if (!unlisted.isEmpty()) {
      session.log.warn(
          "The configs "
              + unlisted
              + " will keep their defaults, because the option keys omits them.");
    }
  }

  /**
   * Checks in the background, once for each API key. A read of the whole project silently omits the
   * configs that the key does not permit, but a node rejects a request that names one.
   */
  synchronized CompletableFuture<Void> checkPermitted() {
    Credentials.ApiKey apiKey = session.credentials.loaded().orElseThrow();
    if (!session.settings.keys.isEmpty() || checkedKey.equals(Optional.of(apiKey.text()))) {
      return CompletableFuture.completedFuture(null);
    }
    checkedKey = Optional.of(apiKey.text());
    Published published = session.store.published();
    boolean hasSameScope = published.scope().equals(apiKey.scope());
    List<String> unseen =
        defaultKeys()
            .filter(key -> !hasSameScope || !published.configs().containsKey(key))
            .toList();
    return unseen.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : session.background.submit(() -> ask(unseen));
  }

  private void ask(List<String> keys) throws InterruptedException {
    for (int start = 0; start < keys.size(); start += MAX_KEYS_PER_URL) {
      List<String> batch = keys.subList(start, Math.min(start + MAX_KEYS_PER_URL, keys.size()));
      while (!askOnce(batch)) {
        session.clock.sleep(RETRY_DELAY_MS);
      }
    }
  }

  /** Returns whether the response was conclusive. */
  private boolean askOnce(List<String> keys) {
    try {
      session.nodes.checkPermitted(keys);
      return true;
    } catch (NodeException e) {
      if (e.isConfigForbidden()) {
        session.log.warn(
            "Some configs will keep their defaults, whatever is published. " + e.getMessage());
      }
      return e.isFromNode() && e.status != 429 && e.status < 500;
    }
  }

  private Stream<String> defaultKeys() {
    return session.settings.defaults.keySet().stream().sorted();
  }
}
