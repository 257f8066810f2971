package invalid.configguardian;

import invalid.configguardian.GuardianException.Code;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A config with a parser. It selects the value that the service gets: a rollout's candidate if the
 * instance holds one, or else the last published value that the parser has accepted.
 *
 * <p>Any thread calls {@link #get} without a lock. The store's update lock guards the parsed
 * values.
 */
final class Binding<T> implements Live<T> {
  /** The result of parsing a text. The value is null if the text is missing or invalid. */
  record Parsed<T>(String text, T value, Throwable failure) {
    String describeFailure() {
      if (text == null) {
        return "It was deleted, and has no default.";
      }
      return failure == null
          ? "The parser returned null."
          : "The parser threw " + Log.describe(failure);
    }
  }

  /** A call of one listener with the values of one change. */
  interface Call {
    void run() throws Exception;
  }

  /**
   * What one update has done to one binding.
   *
   * @param isValid is false if the published value is invalid or deleted, so the last good one is
   *     used
   */
  record Change(String key, boolean isValid, List<Call> calls) {}

  final String key;

  private final Parser<T> parser;
  private final Store store;

  /** The position of this binding in {@link Store.State#readings}. */
  private final int slot;

  private final Usages.Usage usage;
  private final List<Registration> registrations = new CopyOnWriteArrayList<>();

  /** The last read that was recorded. Further reads of the same store state have nothing to add. */
  private volatile Reading lastNoted = Reading.NONE;

  private Parsed<T> published = missing();
  private Parsed<T> candidate = missing();

  /** The last valid published value, to which a halt returns. */
  private Optional<Parsed<T>> lastGood = Optional.empty();

  private Parsed<T> current = missing();

  Binding(String key, Parser<T> parser, Store store, int slot) {
    this.key = key;
    this.parser = parser;
    this.store = store;
    this.slot = slot;
    this.usage = store.usages.of(key);
  }

  @Override
  @SuppressWarnings("unchecked") // Only this binding fills its slot.
  public T get() {
    Store.State state = store.state();
    Reading reading = lastNoted;
    if (reading.generation() != state.generation) {
      reading = state.readings[slot];
      // In this order, a concurrent end of the startup is noticed by this read or by the next.
      lastNoted = reading;
      usage.noteRead(reading);
    }
    return (T) reading.value();
  }

  /** Makes the next read count, even if the state has not changed. */
  void forgetLastRead() {
    lastNoted = Reading.NONE;
  }

  @Override
  public Subscription onChange(Listener<? super T> listener) {
    Registration registration = new Registration(Objects.requireNonNull(listener));
    store.update(() -> {
      registrations.add(registration);
      usage.listenerCount.incrementAndGet();
    });
    return registration;
  }

  /** Parses a candidate before the store decides whether to hold it. */
  Parsed<T> tryCandidate(String text) {
    candidate = parse(text);
    return candidate;
  }

  /** Selects the first value. */
  void start(Values values) {
    refresh(values);
    if (current.value() != null) {
      return;
    }
    if (published.text() == null) {
      throw values.missing(key);
    }
    throw new GuardianException(
        Code.INVALID_VALUE,
        "The config " + key + " is invalid. " + published.describeFailure(),
        published.failure());
  }

  /** Selects the current value, and returns the change if the config has changed. */
  Optional<Change> update(Values earlier, Values values, Log log) {
    Parsed<T> before = current;
    refresh(values);
    Trial trial = values.trial(key);
    // A listener receives the candidate, so it counts as used even without a read.
    if (trial != null && !registrations.isEmpty()) {
      trial.markUsed();
    }
    if (!values.hasChangedSince(earlier, key)) {
      return Optional.empty();
    }
    boolean isValid = trial != null || published.value() != null;
    if (!isValid) {
      log.warn("Keeping the last good value of " + key + ". " + published.describeFailure());
    }
    // The last good value is new to the listeners only if it replaces a candidate.
    boolean hasNewValue = isValid || !before.text().equals(current.text());
    List<Call> calls = hasNewValue ? callsFor(before.value(), current.value()) : List.of();
    return Optional.of(new Change(key, isValid, calls));
  }

  boolean isPublishedValueValid() {
    return published.value() != null;
  }

  Reading toReading(Values values, long generation) {
    return new Reading(current.value(), values.text(key), values.trial(key), generation);
  }

  private void refresh(Values values) {
    published = parse(values.publishedText(key));
    if (published.value() != null) {
      lastGood = Optional.of(published);
    }
    current = values.trial(key) != null ? candidate : lastGood.orElse(current);
  }

  /** Parses each text only once, even as it turns from a candidate into the published value. */
  private Parsed<T> parse(String text) {
    if (text == null) {
      return missing();
    } else if (text.equals(published.text())) {
      return published;
    } else if (text.equals(candidate.text())) {
      return candidate;
    }
    try {
      return new Parsed<>(text, parser.parse(text), null);
    } catch (Throwable failure) {
      // An Error, such as a failed assertion, must not end the thread that updates all configs.
      return new Parsed<>(text, null, failure);
    }
  }

  private static <T> Parsed<T> missing() {
    return new Parsed<>(null, null, null);
  }

  private List<Call> callsFor(T before, T after) {
    return registrations.stream()
        .<Call>map(registration -> () -> registration.call(before, after))
        .toList();
  }

  private final class Registration implements Subscription {
    private final Listener<? super T> listener;

    Registration(Listener<? super T> listener) {
      this.listener = listener;
    }

    void call(T before, T after) throws Exception {
      if (registrations.contains(this)) {
        listener.changed(before, after);
      }
    }

    @Override
    public void cancel() {
      if (registrations.remove(this)) {
        usage.listenerCount.decrementAndGet();
      }
    }
  }
}
