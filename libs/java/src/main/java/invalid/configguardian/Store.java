package invalid.configguardian;

import invalid.configguardian.GuardianException.Code;
import invalid.configguardian.Integration.Handler;
import invalid.configguardian.Integration.Snapshot;
import invalid.configguardian.Status.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/**
 * Holds the values in memory. Each update edits the published configs or the rollouts' {@link
 * Offer}s, and then <em>commits</em>: it parses the bound configs, rejects invalid candidates,
 * replaces the {@link State}, and hands the change to the listeners.
 *
 * <p>A <em>candidate</em> is a new value that a rollout tries on some instances. While its offer is
 * <em>held</em>, reads return it instead of the published value. A <em>handler</em> is a framework
 * that applies all configs itself (see {@link Attachment}).
 *
 * <p>Updates come mostly from the watcher thread, and take a lock. Reads never do.
 */
final class Store {
  private static final long MAX_LOCK_WAIT_MS = 500;

  /**
   * Everything that a reader can see. It is immutable, so the configs of a changeset switch
   * together.
   */
  static final class State {
    final Values values;

    /** Increases with each new state. */
    final long generation;

    /** One for each binding. */
    final Reading[] readings;

    /** This is false while a binding rejects its published value. */
    final boolean arePublishedValuesValid;

    State(Values values, long generation, List<Binding<?>> bindings) {
      this.arePublishedValuesValid = bindings.stream().allMatch(Binding::isPublishedValueValid);
      this.values = values;
      this.generation = generation;
      this.readings =
          bindings.stream()
              .map(binding -> binding.toReading(values, generation))
              .toArray(Reading[]::new);
    }
  }

  final Usages usages = new Usages();
  final Applied applied = new Applied();
  final Dispatcher dispatcher;
  final Log log;

  private final Map<String, Config> defaults = new HashMap<>();
  private final Overrides overrides;
  private final Clock clock;
  private volatile State state;
  private volatile boolean isClosed;

  /** The last published texts that a handler has accepted. It is empty without a handler. */
  private volatile Optional<Map<String, String>> acceptedTexts = Optional.empty();

  /** Guards the changes of the fields below. */
  private final ReentrantLock updateLock = new ReentrantLock();

  private final List<Binding<?>> bindings = new CopyOnWriteArrayList<>();

  /** The published configs as updates have edited them. Readers see them after the commit. */
  private Published nextPublished = Published.NONE;

  private List<Offer> offers = List.of();

  Store(Map<String, String> defaultTexts, Overrides overrides, Clock clock, Log log) {
    this.overrides = overrides;
    this.clock = clock;
    this.log = log;
    defaultTexts.forEach((key, text) -> defaults.put(key, toConfig(new Item(key, 0, text))));
    state = new State(new Values(Published.NONE, defaults, Map.of()), 0, List.of());
    dispatcher = new Dispatcher(this, clock, log);
  }

  State state() {
    return state;
  }

  Values values() {
    return state.values;
  }

  Published published() {
    return state.values.published();
  }

  /** Returns the published configs, unless the service has rejected one or has yet to try it. */
  Optional<Published> publishedIfAccepted() {
    State current = state;
    boolean isAcceptedByHandler =
        acceptedTexts.map(texts -> texts.equals(current.values.publishedTexts())).orElse(true);
    return current.arePublishedValuesValid && isAcceptedByHandler
        ? Optional.of(current.values.published())
        : Optional.empty();
  }

  void setAcceptedTexts(Map<String, String> texts) {
    acceptedTexts = Optional.of(Map.copyOf(texts));
  }

  Status status() {
    Published published = published();
    Optional<Duration> age =
        published.currentAtMs() == Published.NEVER_CONFIRMED
            ? Optional.empty()
            : Optional.of(Duration.ofMillis(clock.nowMs() - published.currentAtMs()));
    return new Status(published.source(), published.index(), age, published.unavailable());
  }

  String read(String key) {
    State current = state;
    String text = readFrom(current, key);
    if (text == null) {
      throw current.values.missing(key);
    }
    return text;
  }

  String readOrNull(String key) {
    return readFrom(state, key);
  }

  private String readFrom(State current, String key) {
    String text = current.values.text(key);
    usages.noteRead(key, new Reading(null, text, current.values.trial(key), current.generation));
    return text;
  }

  <T> Live<T> bind(String key, Parser<T> parser) {
    lock();
    try {
      Binding<T> binding = new Binding<>(key, parser, this, bindings.size());
      // If the new parser rejects a candidate, the commit withdraws it before the binding starts.
      rejectInvalidCandidates(binding);
      commit();
      start(binding);
      bindings.add(binding);
      state = new State(state.values, state.generation + 1, bindings);
      return binding;
    } finally {
      updateLock.unlock();
    }
  }

  private void start(Binding<?> binding) {
    try {
      binding.start(state.values);
    } catch (GuardianException e) {
      if (e.code() == Code.INVALID_VALUE) {
        dispatcher.reportInvalidValue(binding.key);
      }
      throw e;
    }
  }

  void attach(Snapshot running, Handler handler) {
    update(() -> dispatcher.attach(new Attachment(handler, running, state.values, this, log)));
  }

  void replace(Listing listing, Source source) {
    Map<String, Config> configs = withItems(Map.of(), listing.items());
    update(() -> nextPublished = nextPublished.replacedBy(listing, configs, source));
  }

  /** Keeps the other configs up to date while no node can decrypt some. */
  void replacePartially(Listing listing, String reason) {
    if (!listing.unavailable().isEmpty()
        && !listing.unavailable().equals(published().unavailable())) {
      log.warn(
          "The configs "
              + listing.unavailable()
              + " are not updated until SECRETS_KEYS is corrected. "
              + reason);
    }
    replace(listing, Source.LIVE);
  }

  /** Applies one log entry, unless the values already include it. */
  void applyChanges(long index, List<Item> items) {
    updatePublished(published ->
        index <= published.index()
            ? published
            : published.changedTo(withItems(published.configs(), items), index));
  }

  void updatePublished(UnaryOperator<Published> change) {
    update(() -> nextPublished = change.apply(nextPublished));
  }

  /** Replaces all offers. */
  void offer(long index, List<Offer> newOffers) {
    update(() -> {
      offers = newOffers;
      nextPublished = nextPublished.advancedTo(index);
    });
  }

  /** Withdraws the candidates of trials that have ended. */
  void refresh() {
    update(() -> {});
  }

  /** Takes no lock, because it runs on the timer thread. */
  void endStartup() {
    usages.endStartup();
    bindings.forEach(Binding::forgetLastRead);
  }

  /** Waits until the listeners have handled all changes. */
  void awaitListeners() {
    dispatcher.awaitIdle();
  }

  /** Waits briefly for an update that is under way, so that a last report includes it. */
  void stopListeners() {
    unlessStuck(() -> {});
    dispatcher.stop();
  }

  /** Returns to the published values, because a closed client cannot learn of a halt. */
  void close() {
    dispatcher.stop();
    isClosed = true;
    unlessStuck(this::commit);
  }

  /**
   * Runs an action under the lock, or skips it if the lock is not free soon. A parser that hangs
   * holds the lock, and must not block the shutdown too.
   */
  private void unlessStuck(Runnable action) {
    try {
      if (!updateLock.isHeldByCurrentThread()
          && updateLock.tryLock(MAX_LOCK_WAIT_MS, TimeUnit.MILLISECONDS)) {
        try {
          action.run();
        } finally {
          updateLock.unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs an edit under the lock, and derives the next state. */
  void update(Runnable edit) {
    lock();
    try {
      edit.run();
      commit();
    } finally {
      updateLock.unlock();
    }
  }

  private void lock() {
    if (updateLock.isHeldByCurrentThread()) {
      throw new IllegalStateException("A parser must not bind configs or add listeners.");
    }
    updateLock.lock();
  }

  private void commit() {
    bindings.forEach(this::rejectInvalidCandidates);
    Values earlier = state.values;
    Values values = new Values(nextPublished, defaults, heldCandidates());
    for (Offer offer : offers) {
      // A candidate that equals the published value needs no read to count as used.
      if (offer.isHeld() && !offer.isUnpublished(values)) {
        offer.trial().markUsed();
      }
    }
    List<Binding.Change> changes = new ArrayList<>();
    for (Binding<?> binding : bindings) {
      binding.update(earlier, values, log).ifPresent(changes::add);
    }
    state = new State(values, state.generation + 1, bindings);
    dispatcher.dispatch(earlier, values, changes);
  }

  /**
   * One invalid candidate ends its trial, so the service sees none of that rollout's candidates.
   */
  private void rejectInvalidCandidates(Binding<?> binding) {
    for (Offer offer : offers) {
      String text = offer.candidates().get(binding.key);
      if (text != null && offer.isHeld()) {
        Binding.Parsed<?> parsed = binding.tryCandidate(text);
        if (parsed.value() == null) {
          offer.trial().reject(binding.key + ": " + parsed.describeFailure());
        }
      }
    }
  }

  private Map<String, Values.Candidate> heldCandidates() {
    Map<String, Values.Candidate> candidates = new HashMap<>();
    for (Offer offer : offers) {
      if (offer.isHeld() && !isClosed) {
        offer
            .candidates()
            .forEach((key, text) -> candidates.put(key, new Values.Candidate(offer.trial(), text)));
      }
    }
    return candidates;
  }

  private Map<String, Config> withItems(Map<String, Config> configs, List<Item> items) {
    Map<String, Config> changed = new HashMap<>(configs);
    for (Item item : items) {
      if (item.content() == null) {
        changed.remove(item.key());
      } else {
        changed.put(item.key(), toConfig(item));
      }
    }
    return changed;
  }

  private Config toConfig(Item item) {
    return new Config(
        item.version(), item.content(), overrides.apply(item.key(), item.content(), log));
  }
}
