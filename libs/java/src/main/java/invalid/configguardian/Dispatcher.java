package invalid.configguardian;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the service's listeners, and a framework's handler, in order on the <em>listener
 * thread</em>, so that a slow one never delays the values. Only afterwards does an update count as
 * applied, and a candidate as healthy. An update without listeners or a handler completes on the
 * calling thread if the listener thread is idle.
 */
final class Dispatcher {
  private static final long MAX_LISTENER_TIME_MS = 30_000;

  private final Store store;
  private final Clock clock;
  private final Log log;
  private final ThreadFactory threads = Background.daemonThreads("listener");
  private final ThreadPoolExecutor executor;
  private volatile Runnable beforeListeners = () -> {};
  private volatile Attachment attachment;
  private volatile Values delivered;

  /** The queued and running tasks of the listener thread. The monitor guards this count. */
  private int unfinishedTasks;

  Dispatcher(Store store, Clock clock, Log log) {
    this.store = store;
    this.clock = clock;
    this.log = log;
    delivered = store.values();
    executor =
        new ThreadPoolExecutor(
            1,
            1,
            5,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            threads,
            new ThreadPoolExecutor.DiscardPolicy());
    executor.allowCoreThreadTimeOut(true);
  }

  /** Sets an action that runs before the service's code learns of a change. */
  void beforeListeners(Runnable action) {
    beforeListeners = action;
  }

  void attach(Attachment newAttachment) {
    if (attachment != null) {
      throw new IllegalStateException("A client can have only one handler.");
    }
    attachment = newAttachment;
  }

  /** The store calls this under its lock, so the updates stay in order. */
  void dispatch(Values earlier, Values values, List<Binding.Change> changes) {
    Optional<Attachment> attached = Optional.ofNullable(attachment);
    boolean hasCalls = changes.stream().anyMatch(change -> !change.calls().isEmpty());
    boolean hasNewConfigs = values.published().revision() != earlier.published().revision();
    Runnable task =
        () -> {
          if (hasCalls) {
            beforeListeners.run();
          }
          attached.ifPresent(handler -> handler.update(values));
          Set<String> failedKeys = deliverAll(values, changes);
          // After a stop the listeners are skipped, so the update must not be reported as applied.
          if (!isStopped()) {
            markApplied(earlier, values, failedKeys, hasNewConfigs);
          }
        };
    if (hasCalls || attached.isPresent()) {
      enqueue(task);
    } else {
      runAfterListeners(task);
    }
  }

  /** Records that the listeners of an update have returned, and that its candidates are healthy. */
  private void markApplied(
      Values earlier, Values values, Set<String> failedKeys, boolean hasNewConfigs) {
    delivered = values;
    store.applied.clearFailures(
        key -> !failedKeys.contains(key) && values.hasChangedSince(earlier, key));
    store.applied.advance(values.published().index(), hasNewConfigs);
    values.candidates().values().forEach(candidate -> candidate.trial().markHealthy(clock.nowMs()));
  }

  /** Returns the latest values that the handler and all listeners have accepted or rejected. */
  Values delivered() {
    return delivered;
  }

  void reportInvalidValue(String key) {
    runAfterListeners(() -> store.applied.fail(key, Applied.Failure.PARSE));
  }

  /** Asks the handler how it uses the configs, unless the listener thread is busy. */
  synchronized void pollUses() {
    if (attachment != null && unfinishedTasks == 0) {
      enqueue(attachment::readUses);
    }
  }

  /**
   * Runs the service's code, and reports a timeout while it is still running. The code is not
   * interrupted, because it may be halfway through a change.
   */
  void callWithTimeout(Binding.Call call, Consumer<String> onTimeout) throws Exception {
    String problem = "It has not returned within 30 s, and blocks all other listeners.";
    Clock.Timer timer =
        clock.schedule(
            MAX_LISTENER_TIME_MS, () -> threads.newThread(() -> onTimeout.accept(problem)).start());
    try {
      call.run();
    } finally {
      timer.cancel();
    }
  }

  boolean isStopped() {
    return executor.isShutdown();
  }

  synchronized void stop() {
    executor.shutdown();
    notifyAll();
  }

  synchronized void awaitIdle() {
    try {
      while (unfinishedTasks > 0 && !isStopped()) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs a quick task on the calling thread if no listener is ahead of it. */
  private void runAfterListeners(Runnable task) {
    synchronized (this) {
      if (unfinishedTasks > 0) {
        enqueue(task);
        return;
      }
    }
    task.run();
  }

  private synchronized void enqueue(Runnable task) {
    unfinishedTasks++;
    executor.execute(() -> {
      try {
        task.run();
      } finally {
        finishTask();
      }
    });
  }

  private synchronized void finishTask() {
    unfinishedTasks--;
    notifyAll();
  }

  /** Returns the keys of the changes that have failed. */
  private Set<String> deliverAll(Values values, List<Binding.Change> changes) {
    Set<String> failedKeys = new HashSet<>();
    for (Binding.Change change : changes) {
      for (Binding.Call call : change.calls()) {
        if (!isStopped() && !callListener(call, problem -> blame(change.key(), values, problem))) {
          failedKeys.add(change.key());
        }
      }
      if (!change.isValid()) {
        store.applied.fail(change.key(), Applied.Failure.PARSE);
        failedKeys.add(change.key());
      }
    }
    return failedKeys;
  }

  /** Returns whether the listener has succeeded. */
  private boolean callListener(Binding.Call call, Consumer<String> onFailure) {
    try {
      callWithTimeout(call, onFailure);
      return true;
    } catch (Throwable failure) {
      onFailure.accept("It threw " + Log.describe(failure));
      return false;
    }
  }

  /**
   * Records that a listener has failed on a config's text in {@code values}. For a candidate that
   * is still held, this rejects its trial. For a published text, it reports a failure. A rollout
   * may have ended while the listener ran, so its candidate may now be published, or withdrawn and
   * irrelevant.
   */
  void blame(String key, Values values, String problem) {
    log.warn("A listener of " + key + " failed. " + problem);
    Trial trial = values.trial(key);
    store.update(() -> {
      Values current = store.values();
      if (trial != null && trial.equals(current.trial(key))) {
        trial.reject(key + ": A listener failed. " + problem);
      } else if (trial == null || values.text(key).equals(current.publishedText(key))) {
        store.applied.fail(key, Applied.Failure.LISTENER);
      }
    });
  }
}
