package invalid.configguardian;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds the API key, which a file can replace while the client runs. */
final class Credentials {
  private static final Pattern ONE_WORD = Pattern.compile("[!-~]+");
  private static final Pattern SCOPE = Pattern.compile("cfg_([0-9a-f]{12})");

  /**
   * An API key.
   *
   * @param scope identifies the project and the permitted configs, and survives a rotation. Keys of
   *     older nodes do not encode it, so their hash stands in until a node reports it
   */
  record ApiKey(String text, String scope) {
    @Override
    public String toString() {
      return "ApiKey";
    }
  }

  private final Callable<String> source;
  private final Log log;
  private ApiKey key;

  private Credentials(Callable<String> source, Log log) {
    this.source = source;
    this.log = log;
  }

  static Credentials ofKey(String text, Log log) {
    Credentials credentials = new Credentials(() -> text, log);
    try {
      credentials.current();
    } catch (NodeException e) {
      throw GuardianException.invalidOption(e.getMessage());
    }
    return credentials;
  }

  /** The file need not exist yet, because another container may still have to write it. */
  static Credentials ofFile(Path file, Log log) {
    return new Credentials(() -> Files.readString(file), log);
  }

  ApiKey current() throws NodeException {
    Optional<ApiKey> loaded = loaded();
    if (loaded.isPresent()) {
      return loaded.get();
    }
    replaceWith(load());
    return loaded().orElseThrow();
  }

  /** This is empty until the key file could be read. */
  synchronized Optional<ApiKey> loaded() {
    return Optional.ofNullable(key);
  }

  /** Returns whether the key has changed. */
  boolean reload() {
    try {
      return replaceWith(load());
    } catch (NodeException e) {
      log.warn("Keeping the previous API key. " + e.getMessage());
      return false;
    }
  }

  /** Notes the scope that a node or the cache file reports for the current key. */
  synchronized void recordScope(String scope) {
    key = new ApiKey(key.text(), scope);
  }

  private synchronized boolean replaceWith(ApiKey next) {
    if (key != null && key.text().equals(next.text())) {
      return false;
    }
    key = next;
    return true;
  }

  /** The errors never quote an invalid key, which may be another secret. */
  private ApiKey load() throws NodeException {
    String text;
    try {
      text = source.call().strip();
    } catch (Exception e) {
      throw new NodeException("Cannot read the API key: " + e);
    }
    if (text.startsWith("cgt_")) {
      throw new NodeException(
          "An API token is for cg. Use a project's API key, which starts with cfg_.");
    }
    if (!ONE_WORD.matcher(text).matches()) {
      throw new NodeException("The API key must be one word that starts with cfg_.");
    }
    Matcher scope = SCOPE.matcher(text);
    return new ApiKey(text, scope.lookingAt() ? scope.group(1) : Sha256.hex(text));
  }
}
