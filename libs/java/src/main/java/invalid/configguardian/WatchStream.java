package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.Status.Source;
import invalid.configguardian.internal.Json;
import invalid.configguardian.internal.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the events of one response to {@code GET /v1/watch}, on the watcher thread.
 *
 * <ul>
 *   <li>{@code change} and {@code changes} have the configs of one log entry, whose index is the
 *       event's ID. {@code resync} has a snapshot of all configs.
 *   <li>{@code candidates} lists the running {@link Rollouts}, and {@code health} is for the {@link
 *       WindowReporter}.
 *   <li>A <em>heartbeat</em> has no data. Its age says how long ago the node's state was known to
 *       be current.
 * </ul>
 *
 * <p>A <em>scope</em> identifies the project and the configs that an API key permits.
 */
final class WatchStream {
  private static final long MAX_NODE_AGE_MS = 15_000;

  /** Why a stream has ended. */
  enum Ending {
    /** The node or the network has closed it. */
    CLOSED,
    /** The node is silent, sends invalid events, or has lost contact with the cluster. */
    NODE_FAILED
  }

  private final Session session;
  private final Store store;
  private final Reporters reporters;
  private final Runnable onCandidatesKnown;
  private String scope = "";

  // A node sends a health event at the start of each stream.
  private boolean sawHealth;

  WatchStream(Session session, Reporters reporters, Runnable onCandidatesKnown) {
    this.session = session;
    this.store = session.store;
    this.reporters = reporters;
    this.onCandidatesKnown = onCandidatesKnown;
  }

  /** Throws only if the stream cannot be opened. */
  Ending follow(Runnable onEvent) throws NodeException {
    try (BufferedReader reader = new BufferedReader(new InputStreamReader(open(), UTF_8))) {
      while (!session.background.isStopped()) {
        Optional<ServerEvent> event = ServerEvent.read(reader);
        if (event.isEmpty()) {
          break;
        }
        onEvent.run();
        if (!handle(event.get())) {
          return Ending.NODE_FAILED;
        }
      }
      return Ending.CLOSED;
    } catch (Exchange.SilenceException | Json.SyntaxException e) {
      return Ending.NODE_FAILED;
    } catch (IOException e) {
      return Ending.CLOSED;
    }
  }

  private Exchange open() throws NodeException {
    String expectedScope = session.credentials.current().scope();
    Published published = store.published();
    boolean hasSameScope = published.scope().equals(expectedScope);
    // Index 0 requests a snapshot. An index means nothing in another scope, or after a partial
    // read.
    long index = hasSameScope && published.unavailable().isEmpty() ? published.index() : 0;
    Exchange response = session.nodes.watch(headers(index));
    scope =
        response
            .header("X-Config-Scope")
            .map(header -> header.split("-", 2)[0])
            .orElse(expectedScope);
    session.credentials.recordScope(scope);
    // An older API key does not encode its scope, so the values had a placeholder until now.
    if (hasSameScope && !scope.equals(expectedScope)) {
      store.updatePublished(current -> current.withScope(scope));
    }
    return response;
  }

  private Map<String, String> headers(long index) {
    Identity identity = session.identity;
    Map<String, String> headers = new HashMap<>();
    headers.put("Last-Event-ID", Long.toString(index));
    headers.put("X-Config-App", Identity.encode(identity.app()));
    headers.put("X-Config-Instance", Identity.encode(identity.instance()));
    headers.put("X-Config-Client", identity.client());
    if (!identity.group().isEmpty()) {
      headers.put("X-Config-Group", Identity.encode(identity.group()));
    }
    long appliedIndex = store.applied.index();
    if (appliedIndex < index) {
      headers.put("X-Config-Applied", Long.toString(appliedIndex));
    }
    if (session.settings.takesRollouts) {
      headers.put("X-Config-Rollouts", "1");
      headers.put("X-Config-Health", "1");
    }
    if (session.settings.turns.isPresent()) {
      headers.put("X-Config-Turns", "1");
    }
    session
        .fallback
        .flatMap(FallbackFile::problemCode)
        .ifPresent(code -> headers.put("X-Config-Fallback", code));
    return headers;
  }

  /** Returns false if the node's state is too old. */
  private boolean handle(ServerEvent event) {
    long index = event.id().isEmpty() ? 0 : Json.parse(event.id()).asLong();
    if (!event.data().isEmpty()) {
      // An unknown event does not advance the index, because its effect is unknown.
      handleData(event, index);
    } else if (!event.age().isEmpty()) {
      long ageMs = Json.parse(event.age()).asLong();
      handleHeartbeat(index, session.clock.nowMs() - ageMs);
      return ageMs <= MAX_NODE_AGE_MS;
    } else if (index > 0) {
      store.updatePublished(published -> published.advancedTo(index));
    }
    return true;
  }

  private void handleData(ServerEvent event, long index) {
    String data = event.data();
    switch (event.name()) {
      case "change" -> applyChanges(index, List.of(Item.parse(JsonParser.parseMessage(data))));
      case "changes" -> applyChanges(index, Item.parseAll(JsonParser.parseMessage(data)));
      case "resync" ->
          store.replace(Listing.parse(data, scope, session.clock.nowMs()).at(index), Source.LIVE);
      case "candidates" -> handleCandidates(data);
      case "health" -> handleHealth(data);
      default -> {}
    }
  }

  private void applyChanges(long index, List<Item> items) {
    if (index == 0) {
      throw new Json.SyntaxException("a change has no index");
    }
    store.applyChanges(index, items);
  }

  private void handleCandidates(String data) {
    if (session.settings.takesRollouts) {
      reporters.rollouts().handleEvent(data);
      onCandidatesKnown.run();
    }
  }

  private void handleHealth(String data) {
    if (session.settings.takesRollouts) {
      reporters.window().handleEvent(data);
      if (!sawHealth) {
        reporters.applied().onFirstHealthEvent();
      }
      sawHealth = true;
    }
  }

  private void handleHeartbeat(long index, long currentAtMs) {
    reporters.rollouts().confirm(currentAtMs);
    reporters.window().confirm(currentAtMs);
    store.updatePublished(published -> published.advancedTo(index).confirmedAt(currentAtMs));
    onCandidatesKnown.run();
  }
}
