package invalid.configguardian;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the forward proxy for a node. The option {@code proxy} applies to all nodes. Without it,
 * the variables {@code http_proxy} and {@code https_proxy} apply, as in curl, except to loopback
 * addresses and the entries of {@code no_proxy}.
 */
final class Proxies {
  private static final String EXPECTED = "an http:// URL, such as http://proxy.example.com:3128";
  private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.0/8", "::1");
  private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,5})");
  private static final Pattern RANGE = Pattern.compile("([^/]+)(?:/(\\d{1,3}))?");
  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)");

  private final Optional<URI> option;
  private final Function<String, Optional<String>> variables;
  private final Log log;

  Proxies(Optional<URI> option, Function<String, Optional<String>> variables, Log log) {
    if (option.isPresent() && !isProxyUrl(option.get())) {
      throw GuardianException.invalidOption("The option proxy must be " + EXPECTED + ".");
    }
    this.option = option;
    this.variables = variables;
    this.log = log;
  }

  Optional<URI> find(URI node) {
    if (option.isPresent()) {
      return option;
    }
    if (isExcepted(node)) {
      return Optional.empty();
    }
    String name = node.getScheme() + "_proxy";
    Optional<String> address = variable(name);
    Optional<URI> proxy = address.flatMap(Proxies::parse);
    if (address.isPresent() && proxy.isEmpty()) {
      // This is no error, because the variable may be meant for other programs.
      log.warnOnce(
          name, "Ignoring " + name.toUpperCase(Locale.ROOT) + ", which must be " + EXPECTED + ".");
    }
    return proxy;
  }

  static int portOf(URI url) {
    if (url.getPort() >= 0) {
      return url.getPort();
    }
    return url.getScheme().equals("https") ? 443 : 80;
  }

  private Optional<String> variable(String lowerCaseName) {
    return variables
        .apply(lowerCaseName)
        .or(() -> variables.apply(lowerCaseName.toUpperCase(Locale.ROOT)));
  }

  private static Optional<URI> parse(String address) {
    try {
      URI url = new URI(address.contains("://") ? address : "http://" + address);
      return Optional.of(url).filter(Proxies::isProxyUrl);
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  private static boolean isProxyUrl(URI url) {
    return "http".equals(url.getScheme()) && url.getHost() != null && url.getPort() <= 65_535;
  }

  private boolean isExcepted(URI node) {
    String listed = variable("no_proxy").orElse("").toLowerCase(Locale.ROOT);
    return Stream.concat(LOOPBACK.stream(), Pattern.compile("[,\\s]+").splitAsStream(listed))
        .anyMatch(entry -> matches(node, entry));
  }

  /**
   * An entry is {@code *}, a domain with its subdomains, an address or a range, and may have a
   * port.
   */
  private static boolean matches(URI node, String entry) {
    Matcher withPort = WITH_PORT.matcher(entry);
    if (withPort.matches()) {
      return Integer.parseInt(withPort.group(2)) == portOf(node)
          && matches(node, withPort.group(1));
    }
    String host = node.getHost().toLowerCase(Locale.ROOT).replaceAll("\\.$", "");
    String domain = entry.replaceAll("^[*.]+|\\.$", "");
    return entry.equals("*") || ("." + host).endsWith("." + domain) || isInRange(host, entry);
  }

  private static boolean isInRange(String host, String entry) {
    Matcher range = RANGE.matcher(entry);
    if (!range.matches()) {
      return false;
    }
    byte[] address = parseAddress(host);
    byte[] network = parseAddress(range.group(1));
    if (address.length == 0 || address.length != network.length) {
      return false;
    }
    int hostBits =
        range.group(2) == null ? 0 : 8 * address.length - Integer.parseInt(range.group(2));
    // The address is in the range if it differs from the network only in the lowest bits.
    return new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength() <= hostBits;
  }

  /** Returns no bytes for a host name. Brackets keep the JDK from looking a text up in DNS. */
  private static byte[] parseAddress(String text) {
    boolean needsNoBrackets = IPV4.matcher(text).matches() || text.startsWith("[");
    try {
      return InetAddress.getByName(needsNoBrackets ? text : "[" + text + "]").getAddress();
    } catch (UnknownHostException e) {
      return new byte[0];
    }
  }
}
