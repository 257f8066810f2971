package invalid.configguardian;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Configures {@link Guardian#connect}. An option that is not set, or is set to null, comes from the
 * environment variable in parentheses.
 */
public final class Options {
  List<String> urls = List.of();
  @Nullable String apiKey;
  @Nullable Path apiKeyFile;
  @Nullable String app;
  @Nullable String instance;
  @Nullable String group;
  List<String> keys = List.of();
  @Nullable Path cacheFile;
  @Nullable Path fallbackFile;
  final Map<String, String> defaults = new TreeMap<>();
  Duration waitFor = Duration.ofSeconds(5);
  @Nullable Path overridesFile;
  boolean rollouts = true;
  boolean cachesAfterAttach;
  @Nullable TurnSettings turns;
  @Nullable Path caFile;
  @Nullable Path certFile;
  @Nullable Path certKeyFile;
  @Nullable URI proxy;
  boolean isOptional;
  System.Logger logger = Log.defaultLogger();
  UnaryOperator<@Nullable String> variables = System::getenv;
  Clock clock = new SystemClock();

  Options() {}

  /** Sets the nodes, or a load balancer ({@code CG_URL}, separated by commas). Required. */
  public Options urls(String @Nullable ... urls) {
    this.urls = urls == null ? List.of() : List.of(urls);
    return this;
  }

  /** Sets the project's API key ({@code CG_API_KEY}). It or {@link #apiKeyFile} is required. */
  public Options apiKey(@Nullable String apiKey) {
    this.apiKey = apiKey;
    return this;
  }

  /**
   * Sets a file with the API key, which is read again after a rejection ({@code CG_API_KEY_FILE}).
   */
  public Options apiKeyFile(@Nullable Path apiKeyFile) {
    this.apiKeyFile = apiKeyFile;
    return this;
  }

  /** Names the service ({@code CG_APP}). Required. */
  public Options app(@Nullable String app) {
    this.app = app;
    return this;
  }

  /** Names this instance of the service ({@code CG_INSTANCE}). The default is the host name. */
  public Options instance(@Nullable String instance) {
    this.instance = instance;
    return this;
  }

  /** Names a zone or build that rollouts judge separately ({@code CG_GROUP}). */
  public Options group(@Nullable String group) {
    this.group = group;
    return this;
  }

  /** Limits the client to these configs, at most 200. The default is the whole project. */
  public Options keys(String... keys) {
    this.keys = List.of(keys);
    return this;
  }

  /** Stores the values in a file, so that the service can start while no node is reachable. */
  public Options cacheFile(@Nullable Path cacheFile) {
    this.cacheFile = cacheFile;
    return this;
  }

  /**
   * Sets a file with a saved response of {@code GET /v1/read} ({@code CG_FALLBACK}). The service
   * starts from it if no node responds and there are no cached values.
   */
  public Options fallbackFile(@Nullable Path fallbackFile) {
    this.fallbackFile = fallbackFile;
    return this;
  }

  /**
   * Leaves the cache file alone until a framework has {@linkplain Integration#attach attached} its
   * handler, so that values that fail the start do not replace good ones.
   */
  public Options cacheAfterAttach() {
    this.cachesAfterAttach = true;
    return this;
  }

  /**
   * Sets the JSON text that stands in for a missing config. Starting from the defaults needs one
   * for each of {@link #keys}.
   */
  public Options defaultValue(String key, String json) {
    defaults.put(key, Objects.requireNonNull(json));
    return this;
  }

  /** Sets how long {@link Guardian#connect} waits for a node. The default is five seconds. */
  public Options waitFor(Duration waitFor) {
    this.waitFor = Objects.requireNonNull(waitFor);
    return this;
  }

  /**
   * Sets a file of local merge patches by config key, and turns rollouts off ({@code
   * CG_OVERRIDES}).
   */
  public Options overridesFile(@Nullable Path overridesFile) {
    this.overridesFile = overridesFile;
    return this;
  }

  /**
   * Pass false to keep this instance out of rollouts, and out of the health check after a change.
   */
  public Options rollouts(boolean rollouts) {
    this.rollouts = rollouts;
    return this;
  }

  /**
   * Lets a framework restart the process in turns when a change needs that. It takes effect with
   * {@link Integration#ready}.
   *
   * @param maxUnavailable how many of the app's instances may restart together: "2" or "25%"
   * @param unreadyFor how long the service refuses traffic before it exits
   */
  public Options restartInTurns(String maxUnavailable, Duration unreadyFor) {
    this.turns = new TurnSettings(maxUnavailable, unreadyFor);
    return this;
  }

  /** Trusts the CAs in a PEM file instead of the JVM's ({@code CG_CA}). The file can be rotated. */
  public Options caFile(@Nullable Path caFile) {
    this.caFile = caFile;
    return this;
  }

  /**
   * Presents a client certificate ({@code CG_CERT}, {@code CG_CERT_KEY}). The files can be rotated.
   *
   * @param certFile the certificate chain in PEM format
   * @param keyFile an unencrypted PEM key in PKCS#8, PKCS#1 or SEC 1 format. The default is {@code
   *     certFile}
   */
  public Options clientCertificate(@Nullable Path certFile, @Nullable Path keyFile) {
    this.certFile = certFile;
    this.certKeyFile = keyFile;
    return this;
  }

  /**
   * Sets a forward proxy ({@code HTTP_PROXY}, {@code HTTPS_PROXY}, {@code NO_PROXY}). Without one,
   * the JVM's proxy settings apply. For HTTPS nodes, the JDK sends the proxy's credentials only
   * with {@code -Djdk.http.auth.tunneling.disabledSchemes=}.
   */
  public Options proxy(@Nullable URI proxy) {
    this.proxy = proxy;
    return this;
  }

  /**
   * Pass true to start with a warning if there are no values, as in a build. The client keeps
   * connecting in the background, unless no URL is set.
   */
  public Options optional(boolean isOptional) {
    this.isOptional = isOptional;
    return this;
  }

  /** Receives the warnings. The default is the logger named {@code invalid.configguardian}. */
  public Options logger(System.Logger logger) {
    this.logger = Objects.requireNonNull(logger);
    return this;
  }

  /** Replaces {@link System#getenv(String)}, for a framework that has its own environment. */
  public Options variables(UnaryOperator<@Nullable String> variables) {
    this.variables = Objects.requireNonNull(variables);
    return this;
  }
}
