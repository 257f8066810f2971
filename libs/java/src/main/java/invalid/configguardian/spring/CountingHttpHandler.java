package invalid.configguardian.spring;

import invalid.configguardian.IncomingRequest;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;

/**
 * Counts the responses of a WebFlux application. Unlike a filter, it is outside the exception
 * handlers, so it sees a 404 as a status and not as an error.
 */
record CountingHttpHandler(HttpHandler next, RequestCounter counter) implements HttpHandler {
  @Override
  public Mono<Void> handle(ServerHttpRequest request, ServerHttpResponse response) {
    String path = request.getPath().pathWithinApplication().value();
    String userAgent = request.getHeaders().getFirst(HttpHeaders.USER_AGENT);
    IncomingRequest counted = counter.begin(path, userAgent);
    if (counted == null) {
      return next.handle(request, response);
    }
    counted.watchStatus(() -> response.isCommitted() ? statusOf(response) : 0);
    return Mono.defer(() -> next.handle(request, response))
        .doOnSuccess(_ -> counted.end(statusOf(response)))
        .doOnError(_ -> counted.end(HttpStatus.INTERNAL_SERVER_ERROR.value()))
        .doOnCancel(counted::abandon);
  }

  private static int statusOf(ServerHttpResponse response) {
    HttpStatusCode status = response.getStatusCode();
    return status == null ? HttpStatus.OK.value() : status.value();
  }
}
