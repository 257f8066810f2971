package invalid.configguardian;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * An HTTP request, and the body of its response as a stream. The JDK's own timeout misses a body
 * that goes silent, and closing its blocking stream can hang, so this class implements the timeouts
 * and the stream itself.
 *
 * <p>The HTTP client's threads and the timer only add {@link Event}s to a queue. The thread that
 * reads the response takes them from there, one at a time.
 */
final class Exchange extends InputStream {
  /** Nodes send a heartbeat every ten seconds. */
  static final long IDLE_TIMEOUT_MS = 15_000;

  /** The time to wait for the headers, and the clock's time by which the body must be complete. */
  record Limits(long headersTimeoutMs, long deadlineMs) {
    static final Limits IDLE = new Limits(IDLE_TIMEOUT_MS, Long.MAX_VALUE);
  }

  /** The other side has sent nothing for too long. */
  static final class SilenceException extends IOException {
    private static final long serialVersionUID = 1;

    SilenceException(long timeoutMs) {
      super("no response within " + timeoutMs + " ms");
    }
  }

  private sealed interface Event {}

  private record Head(HttpResponse.ResponseInfo response) implements Event {}

  private record Data(List<ByteBuffer> buffers) implements Event {}

  private record End() implements Event {}

  private record Failure(Throwable cause) implements Event {}

  /** Each call of {@link #take} has a new {@code waitNumber}, which identifies its own timeout. */
  private record Timeout(long waitNumber) implements Event {}

  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  private final Deque<ByteBuffer> unread = new ArrayDeque<>();
  private final Limits limits;
  private final Clock clock;
  private Future<?> responseFuture;
  private HttpResponse.ResponseInfo response;
  private long waitNumber;

  /** Whether the HTTP client has received the whole body. The reader may not have got that far. */
  private volatile boolean isBodyReceived;

  /** Whether the reader has taken the {@link End} event. */
  private boolean isAtEnd;

  private Exchange(Limits limits, Clock clock) {
    this.limits = limits;
    this.clock = clock;
  }

  /** Sends the request, and returns once the response headers have arrived. */
  static Exchange start(HttpClient client, HttpRequest request, Limits limits, Clock clock)
      throws IOException {
    Exchange exchange = new Exchange(limits, clock);
    // Responses arrive as events, because the future needs the common pool, which may be busy.
    CompletableFuture<?> result = client.sendAsync(request, exchange::receiveHead);
    exchange.responseFuture = result;
    var _ = result.whenComplete((response, failure) -> exchange.receiveResult(failure));
    try {
      exchange.awaitEvent(limits.headersTimeoutMs());
      return exchange;
    } catch (IOException e) {
      exchange.close();
      throw e;
    }
  }

  int status() {
    return response.statusCode();
  }

  Optional<String> header(String name) {
    return response.headers().firstValue(name);
  }

  @Override
  public int read() throws IOException {
    byte[] single = new byte[1];
    return read(single, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(single[0]);
  }

  @Override
  public int read(byte[] target, int offset, int maxLength) throws IOException {
    if (maxLength == 0) {
      return 0;
    }
    while (unread.isEmpty()) {
      if (isAtEnd) {
        return -1;
      }
      awaitEvent(IDLE_TIMEOUT_MS);
    }
    ByteBuffer buffer = unread.getFirst();
    int length = Math.min(maxLength, buffer.remaining());
    buffer.get(target, offset, length);
    if (!buffer.hasRemaining()) {
      unread.removeFirst();
    }
    return length;
  }

  /** Closes the connection, unless the response is complete and another request may be using it. */
  @Override
  public void close() {
    if (!isBodyReceived) {
      responseFuture.cancel(true);
    }
  }

  private void awaitEvent(long maxWaitMs) throws IOException {
    long timeoutMs = Math.clamp(limits.deadlineMs() - clock.nowMs(), 0, maxWaitMs);
    switch (take(timeoutMs)) {
      case Head head -> response = head.response();
      case Data data -> {
        data.buffers().stream().filter(ByteBuffer::hasRemaining).forEach(unread::add);
        subscription.join().request(1);
      }
      case End _ -> isAtEnd = true;
      case Failure failure -> throw new IOException(failure.cause());
      case Timeout _ -> throw new SilenceException(timeoutMs);
    }
  }

  private Event take(long timeoutMs) throws InterruptedIOException {
    Timeout timeout = new Timeout(++waitNumber);
    Clock.Timer timer = clock.schedule(timeoutMs, () -> events.add(timeout));
    try {
      Event event = events.take();
      // The timer of an earlier wait may have fired just before it was canceled.
      while (event instanceof Timeout fired && fired.waitNumber() != timeout.waitNumber()) {
        event = events.take();
      }
      return event;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      timer.cancel();
    }
  }

  private void receiveResult(Throwable failure) {
    if (failure != null) {
      events.add(
          new Failure(failure instanceof CompletionException ? failure.getCause() : failure));
    }
  }

  private HttpResponse.BodySubscriber<Void> receiveHead(HttpResponse.ResponseInfo head) {
    events.add(new Head(head));
    return HttpResponse.BodySubscribers.fromSubscriber(new BodyReceiver());
  }

  private final class BodyReceiver implements Flow.Subscriber<List<ByteBuffer>> {
    @Override
    public void onSubscribe(Flow.Subscription source) {
      subscription.complete(source);
      source.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
      events.add(new Data(buffers));
    }

    @Override
    public void onError(Throwable failure) {
      events.add(new Failure(failure));
    }

    @Override
    public void onComplete() {
      isBodyReceived = true;
      events.add(new End());
    }
  }
}
