package invalid.configguardian.spring;

import static invalid.configguardian.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.client.match.MockRestRequestMatchers.anything;
import static org.springframework.test.web.client.response.MockRestResponseCreators.withException;
import static org.springframework.test.web.client.response.MockRestResponseCreators.withStatus;

import invalid.configguardian.Guardian;
import invalid.configguardian.internal.Json;
import invalid.configguardian.testing.FakeNode;
import io.micrometer.observation.ObservationRegistry;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.web.servlet.context.AnnotationConfigServletWebApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.test.web.client.MockRestServiceServer;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestTemplate;
import reactor.core.publisher.Mono;

class CountingTest {
  private final FakeNode node = new FakeNode(Map.of("shop", "{}"));
  private Guardian guardian;
  private RequestCounter counter;

  @BeforeEach
  void connect() {
    guardian = Guardian.connect(it -> it.urls(node.url()).apiKey(FakeNode.API_KEY).app("shop"));
    counter = new RequestCounter(guardian, new MockEnvironment(), List::of);
    node.offer(Map.of("shop", "{\"a\": 1}"));
    eventually(() -> assertThat(node.reports("health")).isNotEmpty());
  }

  @AfterEach
  void close() {
    guardian.close();
    node.close();
  }

  private void assertCounts(String signal, int all, int bad) {
    Json expected = Json.parse("{\"all\": %d, \"bad\": %d}".formatted(all, bad));
    eventually(() -> assertThat(reported("counters", "since", signal)).isEqualTo(expected));
  }

  private Json reported(String... path) {
    Json value = node.lastReport("health");
    for (String field : path) {
      value = value instanceof Json.Obj object ? object.fields().get(field) : null;
    }
    return value;
  }

  private MockHttpServletRequest serve(String path, FilterChain chain)
      throws IOException, ServletException {
    MockHttpServletRequest request = new MockHttpServletRequest("GET", path);
    request.setAsyncSupported(true);
    new CountingFilter(counter).doFilter(request, new MockHttpServletResponse(), chain);
    return request;
  }

  @Test
  void countsServletResponsesExceptThoseOfActuator() throws Exception {
    IOException failure = new IOException();
    serve("/actuator/health/liveness", (request, response) -> {});
    serve("/actuator/metrics", (request, response) -> {});
    serve("/actuators", (request, response) -> {});
    serve("/", (request, response) -> ((HttpServletResponse) response).sendError(404));
    serve("/", (request, response) -> request.startAsync(request, response))
        .getAsyncContext()
        .complete();
    assertThatThrownBy(() ->
            serve(
                "/",
                (request, response) -> {
                  throw failure;
                }))
        .isSameAs(failure);

    assertCounts("responses", 4, 1);
    assertCounts("refusals", 3, 1);
  }

  @Test
  void recognizesActuatorBelowTheServletPath() throws Exception {
    for (String path : List.of("/actuator/health", "/actuator/metrics", "/orders")) {
      MockHttpServletRequest request = new MockHttpServletRequest("GET", "/api" + path);
      request.setServletPath("/api");
      request.setPathInfo(path);
      MockHttpServletResponse response = new MockHttpServletResponse();
      response.setStatus(path.equals("/orders") ? 500 : 200);
      new CountingFilter(counter).doFilter(request, response, new MockFilterChain());
    }

    assertCounts("responses", 1, 1);
  }

  @Test
  void countsACanceledReactiveResponseAsGoodOnlyIfItHasBegun() {
    serveAndCancel((request, response) -> Mono.empty());
    serveAndCancel((request, response) -> response.setComplete().then(Mono.never()));
    serveAndCancel((request, response) -> Mono.never());
    serveAndCancel((request, response) -> Mono.error(new IllegalStateException()));

    assertCounts("responses", 4, 2);
  }

  private void serveAndCancel(HttpHandler handler) {
    new CountingHttpHandler(handler, counter)
        .handle(MockServerHttpRequest.get("/").build(), new MockServerHttpResponse())
        .onErrorComplete()
        .subscribe()
        .dispose();
  }

  @Test
  void countsOutgoingCallsByTheirStatus() {
    ObservationRegistry registry = ObservationRegistry.create();
    registry.observationConfig().observationHandler(new CallCounter(guardian));
    RestTemplate client = new RestTemplate();
    client.setObservationRegistry(registry);
    MockRestServiceServer server = MockRestServiceServer.createServer(client);
    server.expect(anything()).andRespond(withStatus(HttpStatus.NOT_FOUND));
    server.expect(anything()).andRespond(withStatus(HttpStatus.UNAUTHORIZED));
    server.expect(anything()).andRespond(withException(new IOException()));
    for (int call = 0; call < 3; call++) {
      assertThatThrownBy(() -> client.delete("/orders")).isInstanceOf(RestClientException.class);
    }

    assertCounts("calls", 3, 2);
  }

  @Test
  void countsACallThatTimesOutAfterItsHeadersAsFailed() {
    ObservationRegistry registry = ObservationRegistry.create();
    registry.observationConfig().observationHandler(new CallCounter(guardian));
    InputStream silentBody =
        new InputStream() {
          @Override
          public int read() throws IOException {
            throw new SocketTimeoutException();
          }

          @Override
          public int read(byte[] target, int offset, int length) throws IOException {
            return read();
          }
        };
    RestTemplate template =
        new RestTemplate((uri, method) -> {
          MockClientHttpRequest request = new MockClientHttpRequest(method, uri);
          request.setResponse(new MockClientHttpResponse(silentBody, HttpStatus.OK));
          return request;
        });
    template.setObservationRegistry(registry);

    assertThatThrownBy(() -> template.getForObject("/orders", String.class))
        .isInstanceOf(RestClientException.class);
    assertThatThrownBy(() -> RestClient.create(template).get().retrieve().body(String.class))
        .isInstanceOf(RestClientException.class);

    assertCounts("calls", 2, 2);
  }

  @Test
  void recognizesActuatorWithoutABasePath() throws Exception {
    MockEnvironment environment =
        new MockEnvironment()
            .withProperty("management.endpoints.web.base-path", "/")
            .withProperty("management.endpoints.web.path-mapping.health", "status");
    counter = new RequestCounter(guardian, environment, () -> List.of("/metrics", "/status"));
    for (String path : List.of("/metrics", "/metrics/jvm", "/status/readiness", "/readyz")) {
      serve(path, (request, response) -> {});
    }
    serve("/orders", (request, response) -> ((HttpServletResponse) response).sendError(500));

    assertCounts("responses", 1, 1);
  }

  static class Jobs {
    @Async
    void handOver() {}

    void work() {}
  }

  @Test
  void doesNotCountAScheduledMethodThatOnlyHandsItsWorkOver() throws Exception {
    ScheduledTaskCounter tasks = new ScheduledTaskCounter(guardian);
    for (String method : List.of("handOver", "work")) {
      var run =
          new ScheduledTaskObservationContext(new Jobs(), Jobs.class.getDeclaredMethod(method));
      tasks.onStart(run);
      tasks.onStop(run);
    }

    Json expected = Json.parse("{\"Jobs.work\": {\"all\": 1, \"bad\": 0}}");
    eventually(() -> assertThat(reported("counters", "since", "outcomes")).isEqualTo(expected));
  }

  @ImportAutoConfiguration(GuardianAutoConfiguration.class)
  static class Application {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SERVLET | true  | {"all": 0, "bad": 0}
          SERVLET | false | null
          NONE    | true  | null
          """)
  void reportsZeroResponsesOnlyFromAWebApplicationThatCountsThem(
      WebApplicationType type, boolean countsRequests, String expected) {
    SpringApplication application = TestApplication.application(Application.class);
    application.setWebApplicationType(type);
    application.setApplicationContextFactory(CountingTest::contextWithoutServer);
    try (FakeNode ownNode = new FakeNode(Map.of("shop", "{}"));
        ConfigurableApplicationContext context =
            application.run(
                "--spring.application.name=shop",
                "--spring.config.import=guardian:" + ownNode.url(),
                "--cg.api-key=" + FakeNode.API_KEY,
                "--cg.wait=1m",
                "--cg.count.requests=" + countsRequests)) {
      assertThat(context.isRunning()).isTrue();
      ownNode.offer(Map.of("shop", "{\"a\": 1}"));
      eventually(() -> assertThat(ownNode.lastReport("health").toString()).contains("counters"));

      Json responses = ownNode.lastReport("health").get("counters").get("since").get("responses");
      assertThat(responses).isEqualTo(Json.parse(expected));
    }
  }

  private static ConfigurableApplicationContext contextWithoutServer(WebApplicationType type) {
    return type == WebApplicationType.SERVLET
        ? new AnnotationConfigServletWebApplicationContext()
        : new AnnotationConfigApplicationContext();
  }

  @Test
  void omitsACounterThatIsTurnedOff() {
    try (TestApplication app =
        TestApplication.start(Application.class, "{}", "--cg.count.calls=false")) {
      assertThat(app.context().getBeansOfType(CallCounter.class)).isEmpty();
      assertThat(app.context().getBeansOfType(ScheduledTaskCounter.class)).hasSize(1);
    }
  }
}
