package invalid.configguardian.spring;

import invalid.configguardian.IncomingRequest;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.core.Ordered;

/** Counts the responses of a servlet application. It wraps neither request nor response. */
final class CountingFilter implements Filter, Ordered {
  private final RequestCounter counter;

  CountingFilter(RequestCounter counter) {
    this.counter = counter;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    IncomingRequest counted = begin(request);
    if (counted == null || !(response instanceof HttpServletResponse http)) {
      chain.doFilter(request, response);
      return;
    }
    counted.watchStatus(() -> http.isCommitted() ? http.getStatus() : 0);
    boolean hasReturned = false;
    try {
      chain.doFilter(request, response);
      hasReturned = true;
    } finally {
      if (!hasReturned) {
        // The container sets this status only later.
        counted.end(HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
      }
    }
    if (request.isAsyncStarted()) {
      request.getAsyncContext().addListener(new CompletionListener(counted, http));
    } else {
      counted.end(http.getStatus());
    }
  }

  private IncomingRequest begin(ServletRequest request) {
    if (request instanceof HttpServletRequest http
        && http.getDispatcherType() == DispatcherType.REQUEST) {
      return counter.begin(pathOf(http), http.getHeader("User-Agent"));
    }
    return null;
  }

  /** With {@code spring.mvc.servlet.path}, Actuator's paths are relative to the servlet's. */
  private static String pathOf(HttpServletRequest request) {
    String pathWithinServlet = request.getPathInfo();
    if (pathWithinServlet != null) {
      return pathWithinServlet;
    }
    String uri = request.getRequestURI();
    String context = request.getContextPath();
    return uri.startsWith(context) ? uri.substring(context.length()) : uri;
  }

  private record CompletionListener(IncomingRequest counted, HttpServletResponse response)
      implements AsyncListener {
    @Override
    public void onComplete(AsyncEvent event) {
      counted.end(response.getStatus());
    }

    @Override
    public void onError(AsyncEvent event) {
      counted.abandon();
    }

    /** The application still chooses the status, and the request then completes. */
    @Override
    public void onTimeout(AsyncEvent event) {}

    @Override
    public void onStartAsync(AsyncEvent event) {
      event.getAsyncContext().addListener(this);
    }
  }
}
