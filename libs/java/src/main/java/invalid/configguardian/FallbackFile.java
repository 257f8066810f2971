package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.internal.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A saved response of {@code GET /v1/read}, from which a service without a cache starts while no
 * node responds. It is checked at every start, so that an unusable file is noticed before an
 * outage. No message quotes it.
 */
final class FallbackFile {
  private static final int MAX_LISTED_KEYS = 10;

  /** Its possessive quantifiers keep a long string from overflowing the stack. */
  private static final Pattern STRING_OR_WHITESPACE =
      Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")|\\s+");

  /** The nodes learn only this code, because the file holds secrets. */
  private enum Problem {
    MISSING,
    UNREADABLE,
    INVALID,
    INCOMPLETE
  }

  private static final class UnusableException extends Exception {
    private static final long serialVersionUID = 1;

    final Problem problem;

    UnusableException(Problem problem, String reason) {
      super(reason);
      this.problem = problem;
    }
  }

  final Path path;

  private final Log log;
  private volatile Optional<Problem> problem = Optional.empty();

  FallbackFile(Path path, Log log) {
    this.path = path;
    this.log = log;
  }

  Optional<String> problemCode() {
    return problem.map(found -> found.name().toLowerCase(Locale.ROOT));
  }

  /** Returns only a complete file, because a service must not start without some of its values. */
  Optional<Listing> read(Collection<String> requiredKeys) {
    // A variable that refers to a Kubernetes Secret gets the content, which must not be logged.
    if (path.toString().contains("\"")) {
      problem = Optional.of(Problem.MISSING);
      log.error("Ignoring the fallback: it must be the path of a file, not its content.");
      return Optional.empty();
    }
    try {
      List<Item> items = parseResponse(readRegularFile());
      requireKeys(items, requiredKeys);
      // Without an index, a scope and an age, the values are never cached, and the first response
      // of a node replaces them.
      return Optional.of(new Listing(0, items, List.of(), "", Published.NEVER_CONFIRMED));
    } catch (UnusableException e) {
      report(e);
      return Optional.empty();
    }
  }

  /**
   * Only a node knows which configs exist, so a file can pass {@link #read} and still lack some.
   */
  void checkAgainstNode(Listing fallback, Collection<String> servedKeys) {
    try {
      requireKeys(fallback.items(), servedKeys);
    } catch (UnusableException e) {
      report(e);
    }
  }

  private void report(UnusableException failure) {
    problem = Optional.of(failure.problem);
    log.error(
        "The fallback file %s is not ready for an outage: %s. Save a response of GET /v1/read there."
            .formatted(path, failure.getMessage()));
  }

  private byte[] readRegularFile() throws UnusableException {
    try {
      // Reading a pipe or a device could block the start forever.
      if (!Files.readAttributes(path, BasicFileAttributes.class).isRegularFile()) {
        throw new UnusableException(Problem.UNREADABLE, "it is not a regular file");
      }
      return Files.readAllBytes(path);
    } catch (NoSuchFileException _) {
      throw new UnusableException(Problem.MISSING, "it does not exist");
    } catch (IOException e) {
      throw new UnusableException(Problem.UNREADABLE, "it cannot be read (" + e + ")");
    }
  }

  private static List<Item> parseResponse(byte[] content) throws UnusableException {
    Listing listing;
    try {
      listing = Listing.parse(decode(content), "", Published.NEVER_CONFIRMED);
    } catch (CharacterCodingException | Json.SyntaxException _) {
      throw new UnusableException(Problem.INVALID, "it is damaged, or has another format");
    }
    if (!listing.unavailable().isEmpty()) {
      throw new UnusableException(Problem.INCOMPLETE, "it is a partial response");
    }
    List<Item> items =
        listing.items().stream()
            .filter(item -> item.content() != null)
            .map(FallbackFile::compact)
            .toList();
    if (items.isEmpty()) {
      throw new UnusableException(Problem.INCOMPLETE, "it has no configs");
    }
    return items;
  }

  /** Windows PowerShell saves a command's output as UTF-16 with a byte-order mark. */
  private static String decode(byte[] content) throws CharacterCodingException {
    ByteBuffer bytes = ByteBuffer.wrap(content);
    boolean isUtf16 =
        content.length >= 2 && (bytes.getChar(0) == 0xfeff || bytes.getChar(0) == 0xfffe);
    String text = (isUtf16 ? UTF_16 : UTF_8).newDecoder().decode(bytes).toString();
    return text.replaceFirst("^\ufeff", "");
  }

  /** Values are compared as text, so an indented one would differ from the same value of a node. */
  private static Item compact(Item item) {
    String content = STRING_OR_WHITESPACE.matcher(item.content()).replaceAll("$1");
    return new Item(item.key(), item.version(), content);
  }

  private static void requireKeys(List<Item> items, Collection<String> keys)
      throws UnusableException {
    SortedSet<String> missing = new TreeSet<>(keys);
    items.forEach(item -> missing.remove(item.key()));
    if (missing.isEmpty()) {
      return;
    }
    String listed = String.join(", ", missing.stream().limit(MAX_LISTED_KEYS).toList());
    int unlisted = missing.size() - MAX_LISTED_KEYS;
    String rest = unlisted > 0 ? " and " + unlisted + " more" : "";
    throw new UnusableException(Problem.INCOMPLETE, "it does not include " + listed + rest);
  }
}
