package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.Status.Source;
import invalid.configguardian.internal.Json;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Stores the published values in the format that all SDKs share: a line of JSON that describes the
 * file, and then the configs. The service can start from the file while no node responds. An
 * unusable file is ignored with a warning, and a failed write is retried.
 *
 * <p>A <em>scope</em> identifies the project and the configs that an API key permits. The header
 * calls it {@code project}. It survives a rotation of the key.
 */
final class CacheFile {
  private static final long RETRY_DELAY_MS = 10_000;

  /** Another process may still be writing a temporary file that is younger. */
  private static final long MIN_LEFTOVER_AGE_MS = 60_000;

  /** Identifies what a write would store. The file is outdated if its edition differs. */
  private record Edition(long revision, Credentials.ApiKey key) {}

  private static final class UnusableException extends Exception {
    private static final long serialVersionUID = 1;

    UnusableException(String reason) {
      super(reason);
    }
  }

  private final Path path;
  private final Session session;
  private final CoalescedTask task;
  private volatile Optional<Edition> saved = Optional.empty();
  private boolean isFailing;

  CacheFile(Path path, Session session) {
    this.path = path.toAbsolutePath();
    this.session = session;
    task =
        new CoalescedTask(session.background, session.clock, RETRY_DELAY_MS, this::saveIfChanged);
  }

  void load() {
    try {
      session.store.replace(read(), Source.CACHE);
    } catch (NoSuchFileException e) {
      // The first start has no cache file.
    } catch (Json.SyntaxException e) {
      warnIgnored("It is damaged, or was not written by this library.");
    } catch (UnusableException | NodeException e) {
      warnIgnored(e.getMessage());
    } catch (IOException e) {
      warnIgnored(e.toString());
    }
  }

  /** This runs every second, so changes that follow each other quickly are written together. */
  void tick() {
    if (isOutdated()) {
      task.request();
    }
  }

  boolean saveIfChanged() {
    return !isOutdated() || save();
  }

  /** Returns false after a failure, which it logs. */
  synchronized boolean save() {
    // A rejected value would fail the next start. The whole file stays as it is, because its index
    // would otherwise claim a change that it lacks.
    Optional<Published> published = session.store.publishedIfAccepted();
    Optional<Edition> edition = published.flatMap(this::editionOf);
    if (edition.isEmpty()) {
      return true;
    }
    try {
      replaceFile(encode(published.get(), edition.get().key()));
      saved = edition;
      isFailing = false;
      removeLeftovers();
    } catch (IOException e) {
      if (!isFailing) {
        session.log.warn("Cannot write the cache file " + path + ". " + e);
      }
      isFailing = true;
    }
    return !isFailing;
  }

  private boolean isOutdated() {
    Optional<Edition> edition = editionOf(session.store.published());
    return edition.isPresent() && !edition.equals(saved);
  }

  /**
   * Returns nothing for values that must not be cached. The next start would mistake partial
   * values, or those of another project, for its complete values.
   */
  private Optional<Edition> editionOf(Published published) {
    boolean isComplete = published.source() == Source.LIVE && published.unavailable().isEmpty();
    return session
        .credentials
        .loaded()
        .filter(key -> isComplete && key.scope().equals(published.scope()))
        .map(key -> new Edition(published.revision(), key));
  }

  private void warnIgnored(String reason) {
    session.log.warn("Ignoring the cache file " + path + ". " + reason);
  }

  private Listing read() throws IOException, NodeException, UnusableException {
    String[] lines = new String(Files.readAllBytes(path), UTF_8).split("\n", 2);
    Json header = Json.parse(lines[0]);
    if (lines.length < 2
        || header.get("format").asLong() != 1
        || !header.get("hash").asString().equals(Sha256.hex(lines[1]))) {
      throw new Json.SyntaxException("the header does not match");
    }
    Credentials.ApiKey key = session.credentials.current();
    boolean hasSameKey = header.get("apiKey").asString().equals(Sha256.hex(key.text()));
    Json project = header.get("project");
    if (!hasSameKey && !project.equals(Json.from(key.scope()))) {
      throw new UnusableException(
          "It was written with an API key for another project or other configs.");
    }
    if (!includesRequestedKeys(header.get("keys"))) {
      throw new UnusableException("It does not include all requested configs.");
    }
    String scope = project.isNull() ? key.scope() : project.asString();
    long ageMs = Math.max(0, session.clock.wallTimeMs() - header.get("currentAt").asLong());
    Listing listing = Listing.parse(lines[1], scope, session.clock.nowMs() - ageMs);
    session.credentials.recordScope(scope);
    return listing.filter(session.settings::includes);
  }

  private boolean includesRequestedKeys(Json cachedKeys) {
    List<String> requested = session.settings.keys;
    return cachedKeys.isNull()
        || (!requested.isEmpty() && cachedKeys.asStrings().containsAll(requested));
  }

  private String encode(Published published, Credentials.ApiKey key) {
    List<String> items = new ArrayList<>();
    new TreeMap<>(published.configs())
        .forEach((name, config) -> items.add(encodeItem(name, config)));
    String body =
        "{\"index\":" + published.index() + ",\"items\":[" + String.join(",", items) + "]}";
    Map<String, Object> header = new LinkedHashMap<>();
    header.put("format", 1);
    header.put("apiKey", Sha256.hex(key.text()));
    header.put("project", published.scope());
    header.put("keys", session.settings.keys.isEmpty() ? null : session.settings.keys);
    header.put(
        "currentAt",
        session.clock.wallTimeMs() - (session.clock.nowMs() - published.currentAtMs()));
    header.put("hash", Sha256.hex(body));
    return Json.from(header) + "\n" + body;
  }

  private static String encodeItem(String key, Config config) {
    return "{\"key\":"
        + Json.from(key)
        + ",\"version\":"
        + config.version()
        + ",\"content\":"
        + config.original()
        + "}";
  }

  /** Leaves either the old or the new content, even after a power loss. */
  private void replaceFile(String text) throws IOException {
    String suffix = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), 12);
    Path temporary = path.resolveSibling(path.getFileName() + "." + suffix + ".new");
    Files.createDirectories(temporary.getParent());
    ignoreInGit(temporary.getParent());
    createPrivateFile(temporary);
    try {
      // A FileChannel would fail when a shutdown interrupts this thread.
      try (FileOutputStream file = new FileOutputStream(temporary.toFile())) {
        file.write(text.getBytes(UTF_8));
        file.getFD().sync();
      }
      Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * Keeps the directory, which holds secrets, out of git. It leaves a directory with other files
   * alone, because those may belong in the repository.
   */
  private void ignoreInGit(Path directory) {
    String fileName = path.getFileName().toString();
    try (var entries = Files.list(directory)) {
      if (entries.allMatch(entry -> entry.getFileName().toString().startsWith(fileName))) {
        Files.writeString(directory.resolve(".gitignore"), "*\n");
      }
    } catch (IOException | UncheckedIOException ignored) {
      // The write of the cache file reports a directory that cannot be used.
    }
  }

  private static void createPrivateFile(Path file) throws IOException {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    } else {
      Files.createFile(file);
    }
  }

  /** Removes the temporary files of processes that were killed. */
  private void removeLeftovers() {
    Pattern name =
        Pattern.compile(Pattern.quote(path.getFileName().toString()) + "\\.[0-9a-f]{12}\\.new");
    long cutoffMs = session.clock.wallTimeMs() - MIN_LEFTOVER_AGE_MS;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(path.getParent())) {
      for (Path file : files) {
        if (name.matcher(file.getFileName().toString()).matches()
            && Files.getLastModifiedTime(file).toMillis() < cutoffMs) {
          Files.delete(file);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // Another process may have removed the same file. The next write tries again.
    }
  }
}
