package invalid.configguardian;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs a connection's blocking and periodic work, until it is stopped. */
final class Background {
  /** Work that ends early if its thread is interrupted. */
  interface Task {
    void run() throws InterruptedException;
  }

  private final Clock clock;
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          15,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          daemonThreads("worker"),
          new ThreadPoolExecutor.DiscardPolicy());

  Background(Clock clock) {
    this.clock = clock;
  }

  /** The threads get the caller's class loader, because they run the service's callbacks. */
  static ThreadFactory daemonThreads(String role) {
    ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
    return task -> {
      Thread thread = new Thread(null, task, "config-guardian-" + role, 0, false);
      thread.setDaemon(true);
      thread.setContextClassLoader(classLoader);
      return thread;
    };
  }

  void execute(Runnable task) {
    threads.execute(task);
  }

  /** Returns a future that is complete once the task has ended in any way. */
  CompletableFuture<Void> submit(Task task) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    execute(() -> {
      try {
        task.run();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } finally {
        ended.complete(null);
      }
    });
    return ended;
  }

  /** Repeats a task on the timer thread, so the task must not block. */
  void every(long intervalMs, Runnable task) {
    clock.schedule(
        intervalMs,
        () -> {
          if (!isStopped()) {
            every(intervalMs, task);
            task.run();
          }
        });
  }

  boolean isStopped() {
    return threads.isShutdown();
  }

  /** Interrupts the running tasks, and discards later ones. */
  void stop() {
    threads.shutdownNow();
  }
}
