package invalid.configguardian;

import invalid.configguardian.internal.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reports the service's work in a <em>window</em>: the time after a published change in which the
 * nodes watch an app. Further changes can fall into the same window. The nodes <em>offer</em> the
 * window to some instances, and only those report.
 *
 * <p>The watcher thread, which reads the watch stream, joins and leaves windows. The timer thread
 * requests reports, and a background thread sends them. The monitor guards the mutable fields.
 * Points in time are on the monotonic {@link Clock}.
 */
final class WindowReporter {
  /**
   * A node's request to report on a window, from the watch stream's {@code health} event.
   *
   * @param ageMs the time since the window's first change
   * @param changeAgeMs the time since its latest change, which has the log index {@code
   *     changeIndex}
   * @param keys the changed configs
   * @param reportMs the interval between reports
   * @param periods the lengths of the process's warm-up, whose work is left out, and of the
   *     baseline
   * @param recentMs the length of the period just before the latest change that the nodes want
   *     counted
   */
  private record WindowOffer(
      long id,
      long ageMs,
      long changeIndex,
      long changeAgeMs,
      List<String> keys,
      long reportMs,
      Rollout.Periods periods,
      long recentMs) {
    static WindowOffer parse(Json json) {
      return new WindowOffer(
          json.get("id").asLong(),
          json.get("ageMs").asLong(),
          json.get("change").get("index").asLong(),
          json.get("change").get("ageMs").asLong(),
          json.get("keys").asStrings(),
          Math.max(1, json.get("reportMs").asLong()),
          Rollout.Periods.parse(json.get("counters")),
          json.get("counters").get("recentMs").asLong());
    }
  }

  /**
   * The work that a report compares.
   *
   * @param before the work before the window, as a baseline
   * @param recent the work just before the latest change
   * @param since counts the work since the window began
   */
  private record Window(WindowOffer offer, Json before, Json recent, Supplier<Json> since) {}

  private final Session session;
  private final CoalescedTask task;

  /** Kept after the instance leaves, so that the counts continue if the window is offered again. */
  private Optional<Window> window = Optional.empty();

  /** The timer of the next report. It is present exactly while the window is offered. */
  private Optional<Clock.Timer> timer = Optional.empty();

  private long confirmedAtMs;

  WindowReporter(Session session) {
    this.session = session;
    BooleanSupplier sendOnce =
        () -> {
          send();
          // The next report includes the counts of a lost one, so it needs no retry.
          return true;
        };
    // The retry delay of 1000 ms applies only if sending throws.
    task = new CoalescedTask(session.background, session.clock, 1000, sendOnce);
  }

  void handleEvent(String data) {
    Json event = Json.parse(data);
    if (event.get("window").isNull()) {
      leave();
    } else {
      join(WindowOffer.parse(event.get("window")));
    }
  }

  /**
   * Records that the stream was current at this time, as a heartbeat shows. Reports stop after a
   * minute without a confirmation, because the window may have ended.
   */
  synchronized void confirm(long timeMs) {
    confirmedAtMs = Math.max(confirmedAtMs, timeMs);
  }

  synchronized void leave() {
    timer.ifPresent(Clock.Timer::cancel);
    timer = Optional.empty();
  }

  /** Sends one report, if a window is offered. {@link Connection} also calls this as it closes. */
  void send() {
    currentWindow()
        .ifPresent(
            current -> session.nodes.postToAny("/v1/watch/counters", () -> describe(current)));
  }

  private synchronized Optional<Window> currentWindow() {
    boolean isConfirmed = session.clock.nowMs() - confirmedAtMs < Rollouts.MAX_UNCONFIRMED_MS;
    return timer.isPresent() && isConfirmed ? window : Optional.empty();
  }

  private synchronized void join(WindowOffer offer) {
    long nowMs = session.clock.nowMs();
    Optional<Window> known = window.filter(current -> current.offer().id() == offer.id());
    // Leaving cancels the previous window's timer, so a new window is reported immediately.
    if (known.isEmpty()) {
      leave();
    }
    window =
        Optional.of(
            known
                .map(current -> update(current, offer, nowMs))
                .orElseGet(() -> open(offer, nowMs)));
    confirm(nowMs);
    if (timer.isEmpty()) {
      reportAndSchedule();
    }
  }

  private Window open(WindowOffer offer, long nowMs) {
    History history = session.history;
    // A sample has the running totals at one time, so the work in a period is the difference of
    // two.
    Sample atWindowStart = history.at(nowMs - offer.ageMs());
    long warmAtMs = session.startedAtMs + offer.periods().warmUpMs();
    Json before =
        history.count(
            Math.max(warmAtMs, atWindowStart.atMs() - offer.periods().beforeMs()), atWindowStart);
    return new Window(
        offer, before, countRecent(offer, nowMs), history.countFrom(atWindowStart, warmAtMs));
  }

  private Window update(Window current, WindowOffer offer, long nowMs) {
    boolean hasNewChange = offer.changeIndex() != current.offer().changeIndex();
    Json recent = hasNewChange ? countRecent(offer, nowMs) : current.recent();
    return new Window(offer, current.before(), recent, current.since());
  }

  private Json countRecent(WindowOffer offer, long nowMs) {
    Sample last = session.history.at(nowMs - offer.changeAgeMs());
    return session.history.count(last.atMs() - offer.recentMs(), last);
  }

  private synchronized void onTimer() {
    if (timer.isPresent() && !session.background.isStopped()) {
      // If a new window was joined just as this timer fired, the field holds that window's timer.
      // Canceling it prevents two timers from running.
      timer.get().cancel();
      reportAndSchedule();
    }
  }

  private void reportAndSchedule() {
    timer =
        Optional.of(session.clock.schedule(window.orElseThrow().offer().reportMs(), this::onTimer));
    task.request();
  }

  private Map<String, Object> describe(Window current) {
    List<String> keys = current.offer().keys();
    Usages usages = session.store.usages;
    Map<String, Object> report = session.identity.newReport();
    report.put("window", current.offer().id());
    report.put("change", current.offer().changeIndex());
    report.put("uptimeMs", session.uptimeMs());
    // The changed configs that the service has read.
    report.put("used", keys.stream().filter(usages.usedKeys()::contains).toList());
    // A minimum age of 0 lists every config that is pending now.
    Session.putUnlessEmpty(report, "unreadKeys", session.unreadKeys(keys, 0));
    // The configs that the service reads only at startup, whether or not they are pending.
    Session.putUnlessEmpty(report, "startupKeys", usages.startupKeys(keys));
    report.put(
        "counters",
        Map.of(
            "before",
            current.before(),
            "recent",
            current.recent(),
            "since",
            current.since().get()));
    return report;
  }
}
