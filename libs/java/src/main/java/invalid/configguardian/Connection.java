package invalid.configguardian;

import invalid.configguardian.GuardianException.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Starts and ends a client's work with the nodes.
 *
 * <p>{@link #open} loads the first values, and starts the timers and the {@link Watcher}. If the
 * service restarts in <em>turns</em>, which the nodes grant to a few instances at a time, a {@link
 * Restarter} joins them once the service has started.
 *
 * <p>{@link #close} sends the last reports and a <em>goodbye</em>, by which the nodes tell a
 * shutdown from a crash. {@link #abort} omits the goodbye. So does {@code close} if it cannot
 * deliver a <em>rejection</em>, the report that a rollout's candidate has failed here.
 */
final class Connection {
  /** The time for which {@link #open} still waits for the stream once it has the values. */
  private static final long MAX_EXTRA_WAIT_MS = 2000;

  /** Reads within this time belong to the startup of the process. */
  private static final long STARTUP_MS = 60_000;

  private static final long METER_INTERVAL_MS = 200;
  private static final long READINESS_INTERVAL_MS = 200;
  private static final long LAST_COUNTS_TIMEOUT_MS = 500;
  private static final long REJECTION_TIMEOUT_MS = 3000;
  private static final long REJECTION_RETRY_DELAY_MS = 1000;

  /** The nodes wait this long for a process that restarts. */
  private static final long MAX_RESTART_MS = 180_000;

  private static final int MAX_FAILURE_REPORTS = 3;

  private final Session session;
  private final Store store;
  private final Clock clock;
  private final Background background;
  private final Reporters reporters;
  private final Optional<CacheFile> cache;
  private final RestrictedHeaders restrictedHeaders = new RestrictedHeaders();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile Optional<Restarter> restarter = Optional.empty();
  private volatile Clock.Timer startupTimer = () -> {};

  Connection(Settings settings, Store store, Meter meter, Clock clock, Log log) {
    this.store = store;
    this.clock = clock;
    session = new Session(settings, store, meter, clock, log);
    background = session.background;
    reporters = new Reporters(session);
    cache = settings.cacheFile.map(path -> new CacheFile(path, session));
  }

  void open() {
    boolean isOpen = false;
    try {
      loadAndStart();
      isOpen = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new GuardianException(
          Code.NO_VALUES, "The thread was interrupted while it waited for a node.", e);
    } finally {
      if (!isOpen) {
        stop();
      }
    }
  }

  private void loadAndStart() throws InterruptedException {
    long deadlineMs = session.startedAtMs + session.settings.waitMs;
    DefaultsCheck defaultsCheck = new DefaultsCheck(session);
    defaultsCheck.checkListed();
    cache.ifPresent(CacheFile::load);
    boolean isConfirmed = new FirstRead(session, deadlineMs).run();
    session.settings.overrides.check(store.values(), session.log);
    // There is no shutdown hook, so a short program would otherwise never write its cache.
    cache.ifPresent(CacheFile::saveIfChanged);
    if (!isConfirmed) {
      // A listener may end the process, and the next start would then replay the same change.
      cache.ifPresent(file -> store.dispatcher.beforeListeners(file::saveIfChanged));
    }

    if (session.settings.turns.isPresent()) {
      session.meter.ignoreProbesUntil(clock.nowMs() + MAX_RESTART_MS);
    }
    startTimers();
    store.applied.onChange(reporters.applied()::request);
    Watcher watcher = new Watcher(session, reporters, defaultsCheck);
    if (!isConfirmed) {
      background.execute(watcher::run);
      return;
    }
    startWatcherAndAwaitCandidates(watcher, defaultsCheck, deadlineMs);
  }

  /**
   * A service that reads only at startup must get the candidates too, and the warnings about its
   * defaults. A service that restarts in turns waits until the deadline, because a late candidate
   * would make it restart again.
   */
  private void startWatcherAndAwaitCandidates(
      Watcher watcher, DefaultsCheck defaultsCheck, long deadlineMs) throws InterruptedException {
    long remainingMs = deadlineMs - clock.nowMs();
    long waitMs =
        session.settings.turns.isPresent() ? remainingMs : Math.min(MAX_EXTRA_WAIT_MS, remainingMs);
    CompletableFuture<Void> ready = defaultsCheck.checkPermitted();
    if (session.settings.takesRollouts) {
      ready = CompletableFuture.allOf(ready, watcher.candidatesKnown);
    }
    background.execute(watcher::run);
    clock.await(ready, waitMs);
  }

  private void startTimers() {
    session.history.start();
    background.every(METER_INTERVAL_MS, () -> session.history.tick(clock.nowMs()));
    background.every(
        1000,
        () -> {
          store.dispatcher.pollUses();
          reporters.applied().checkUnreadKeys();
          reporters.rollouts().tick();
          cache.ifPresent(CacheFile::tick);
          restrictedHeaders.warnIfChanged(session.log);
        });
    // The startup begins now, because the service cannot read while the client waits for a node.
    startupTimer = clock.schedule(STARTUP_MS, store::endStartup);
  }

  synchronized void startRestarter(Values startedWith, Integration.Restartable service) {
    Optional<TurnSettings> turns = session.settings.turns;
    if (turns.isPresent() && restarter.isEmpty()) {
      background.every(READINESS_INTERVAL_MS, () -> checkReadiness(service));
      restarter = Optional.of(new Restarter(session, turns.get(), startedWith, service));
      var _ = background.submit(restarter.get()::run);
    }
  }

  private void checkReadiness(Integration.Restartable service) {
    if (session.readiness.update(service.isReady())) {
      reporters.applied().reportReadiness();
    }
  }

  void reportFailedStart(Values startedWith, String program) {
    Optional<TurnSettings> turns = session.settings.turns;
    if (turns.isEmpty() || isClosed.get()) {
      return;
    }
    TurnRequests requests = new TurnRequests(session, turns.get(), program, startedWith);
    for (int attempt = 0; attempt < MAX_FAILURE_REPORTS; attempt++) {
      try {
        requests.reportFailedStart();
        return;
      } catch (NodeException e) {
        // If all attempts fail, the other restarts stop anyway, because this turn never ends.
      }
    }
  }

  void close() {
    end(/* saysGoodbye= */ true);
  }

  void abort() {
    end(/* saysGoodbye= */ false);
  }

  private void end(boolean saysGoodbye) {
    if (isClosed.getAndSet(true)) {
      // A shutdown hook must not let the JVM exit while another thread is saying goodbye.
      closed.join();
      return;
    }
    // A thread is often interrupted at shutdown, which must not turn the shutdown into a crash.
    boolean wasInterrupted = Thread.interrupted();
    try {
      store.stopListeners();
      // The stream is still open, because the instance counts as lost from its end to the goodbye.
      sendLastReports();
      boolean owesRejection =
          reporters.rollouts().offered().stream().anyMatch(TrialReporter::owesRejection);
      // The goodbye is built now, because stopping drops the candidates, which would change the
      // configs that it lists as waiting for a restart.
      Map<String, Object> goodbye = reporters.applied().describe();
      background.stop();
      restarter.ifPresent(Restarter::returnUnusedTurn);
      // After an undelivered rejection, the instance must look lost, because that halts the rollout
      // too.
      if (saysGoodbye && !owesRejection) {
        reporters.applied().sayGoodbye(goodbye);
      }
      cache.ifPresent(CacheFile::save);
    } catch (InterruptedException e) {
      wasInterrupted = true;
    } finally {
      stop();
      closed.complete(null);
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Sends all reports in parallel. Only a rejection is retried, so it gets more time. */
  private void sendLastReports() throws InterruptedException {
    long startedAtMs = clock.nowMs();
    List<CompletableFuture<Void>> counts = new ArrayList<>();
    List<CompletableFuture<Void>> rejections = new ArrayList<>();
    counts.add(reporters.applied().stop());
    counts.add(background.submit(reporters.window()::send));
    for (TrialReporter reporter : reporters.rollouts().offered()) {
      if (reporter.reportsRegularly()) {
        counts.add(background.submit(reporter::send));
      } else {
        rejections.add(background.submit(() -> deliverRejection(reporter)));
      }
    }
    awaitAll(counts, startedAtMs + LAST_COUNTS_TIMEOUT_MS);
    awaitAll(rejections, startedAtMs + REJECTION_TIMEOUT_MS);
  }

  private void deliverRejection(TrialReporter reporter) throws InterruptedException {
    while (reporter.owesRejection() && !reporter.send()) {
      clock.sleep(REJECTION_RETRY_DELAY_MS);
    }
  }

  private void awaitAll(List<CompletableFuture<Void>> futures, long deadlineMs)
      throws InterruptedException {
    clock.await(
        CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new)),
        deadlineMs - clock.nowMs());
  }

  private void stop() {
    background.stop();
    startupTimer.cancel();
    reporters.window().leave();
    reporters.rollouts().offered().forEach(TrialReporter::pause);
    store.close();
    session.transport.close();
  }
}
