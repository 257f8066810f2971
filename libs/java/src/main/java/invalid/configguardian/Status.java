package invalid.configguardian;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Describes how current the values are.
 *
 * @param source the origin of the values
 * @param index the log index up to which the values are complete
 * @param age an upper bound, which is empty for defaults and a fallback. Nodes confirm the values
 *     every ten seconds
 * @param unavailable the configs that no node can decrypt. They keep their last values
 */
public record Status(Source source, long index, Optional<Duration> age, List<String> unavailable) {
  /** The origin of a client's values. */
  public enum Source {
    /** A node. */
    LIVE,
    /** The cache file or the fallback file. */
    CACHE,
    /** The defaults. */
    DEFAULTS
  }
}
