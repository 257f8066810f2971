package invalid.configguardian;

import static java.nio.charset.StandardCharsets.UTF_8;

import invalid.configguardian.internal.Json;
import java.io.IOException;
import java.util.Map;

/** A request to a node has failed. */
final class NodeException extends Exception {
  static final String NOT_A_NODE =
      "A proxy or another application responded, not a Config Guardian node. Check the URL and the proxy's rules.";

  private static final long serialVersionUID = 1;
  private static final int MAX_PROBLEM_BYTES = 65_536;
  private static final String PROBLEM_PREFIX = "/problems/";

  /** This is 0 if nothing responded. */
  final int status;

  final long retryAfterMs;

  /** This is empty unless a node responded. A proxy's status says nothing about the API key. */
  private final String code;

  NodeException(String message) {
    this(message, 0, "", 0);
  }

  private NodeException(String message, int status, String code, long retryAfterMs) {
    super(message);
    this.status = status;
    this.code = code;
    this.retryAfterMs = retryAfterMs;
  }

  static NodeException ofFailure(String node, IOException failure) {
    return new NodeException(node + ": " + failure.getMessage() + ".");
  }

  static NodeException ofResponse(String node, Exchange response) {
    Map<String, Json> problem = readProblem(response);
    String code = "";
    String detail = NOT_A_NODE;
    if (problem.get("type") instanceof Json.Str type && type.value().startsWith(PROBLEM_PREFIX)) {
      code = type.value().substring(PROBLEM_PREFIX.length());
      detail = problem.get("detail") instanceof Json.Str text ? text.value() : code;
    } else if (response.status() == 407) {
      detail =
          "The proxy needs credentials. For an HTTPS node, also start Java with -Djdk.http.auth.tunneling.disabledSchemes=";
    }
    String redirect =
        response.header("Location").map(url -> " (a redirect to " + url + ")").orElse("");
    long retryAfterSeconds =
        response
            .header("Retry-After")
            .filter(text -> text.matches("\\d{1,6}"))
            .map(Long::parseLong)
            .orElse(0L);
    String message = node + " returned HTTP " + response.status() + redirect + ": " + detail;
    return new NodeException(message, response.status(), code, 1000 * retryAfterSeconds);
  }

  private static Map<String, Json> readProblem(Exchange response) {
    try {
      Json body = Json.parse(new String(response.readNBytes(MAX_PROBLEM_BYTES), UTF_8));
      return body instanceof Json.Obj problem ? problem.fields() : Map.of();
    } catch (IOException | Json.SyntaxException e) {
      return Map.of();
    }
  }

  boolean isFromNode() {
    return !code.isEmpty();
  }

  boolean isKeyUnknown() {
    return isFromNode() && status == 401;
  }

  boolean isConfigForbidden() {
    return code.equals("config-not-permitted");
  }

  boolean isUndecryptable() {
    return code.equals("secrets-key-missing");
  }
}
