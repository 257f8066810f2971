package invalid.configguardian;

import java.util.concurrent.CompletableFuture;

/**
 * Whether a service that restarts in turns accepts traffic. The nodes count it as unavailable while
 * it does not, which includes its startup. It is thread-safe.
 */
final class Readiness {
  private boolean isReady;
  private CompletableFuture<Void> nextChange = new CompletableFuture<>();

  synchronized boolean isReady() {
    return isReady;
  }

  /** Returns a future that is complete once the readiness has changed. */
  synchronized CompletableFuture<Void> nextChange() {
    return nextChange;
  }

  /** Returns whether this is a change. */
  synchronized boolean update(boolean isReadyNow) {
    if (isReadyNow == isReady) {
      return false;
    }
    isReady = isReadyNow;
    nextChange.complete(null);
    nextChange = new CompletableFuture<>();
    return true;
  }
}
