package guardian

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

func measuredClient(t *testing.T) (*Client, *manualClock, func() signals.Counters) {
	clk := &manualClock{}
	c := newClient(settings{}, clk)
	c.meter.Start(t.Context())
	return c, clk, c.meter.CountFrom(c.meter.Now(), 0)
}

func summarize(c signals.Counters) string {
	return fmt.Sprintf("%d counted, %d failed, %d refused, %d ms", c.Responses.All, c.Responses.Bad, c.Refusals.Bad, c.Latency.TotalMs)
}

const (
	good    = "1 counted, 0 failed, 0 refused, 0 ms"
	failed  = "1 counted, 1 failed, 0 refused, 0 ms"
	refused = "1 counted, 0 failed, 1 refused, 0 ms"
	ignored = "0 counted, 0 failed, 0 refused, 0 ms"
)

// exchange is what a test's handler can act on.
type exchange struct {
	http.ResponseWriter
	http.Flusher
	wait  func(time.Duration)
	leave func()
}

func TestResponsesAreReportedOnlyWithAHandler(t *testing.T) {
	c, _, counts := measuredClient(t)
	if responses := counts().Responses; responses != nil {
		t.Fatalf("got %v without a handler", responses)
	}
	c.Handler(nil)
	if got := summarize(counts()); got != ignored {
		t.Fatalf("got %q with a handler", got)
	}
}

func TestHandlerCountsEachRequestOnce(t *testing.T) {
	grpc := http.Header{"Content-Type": {"application/grpc"}, "Grpc-Timeout": {"2S"}}
	tests := map[string]struct {
		header http.Header
		serve  func(exchange)
		want   string
	}{
		"no status":           {nil, func(exchange) {}, good},
		"304":                 {nil, func(e exchange) { e.WriteHeader(304) }, good},
		"400":                 {nil, func(e exchange) { e.WriteHeader(400) }, refused},
		"500 after a hint":    {nil, func(e exchange) { e.WriteHeader(103); e.WriteHeader(500) }, failed},
		"500 after the body":  {nil, func(e exchange) { e.Write(nil); e.WriteHeader(500) }, good},
		"capped latency":      {nil, func(e exchange) { e.wait(20 * time.Second) }, "1 counted, 0 failed, 0 refused, 10000 ms"},
		"hang":                {nil, func(e exchange) { e.wait(time.Minute) }, failed},
		"hang before a flush": {nil, func(e exchange) { e.WriteHeader(200); e.wait(time.Minute) }, failed},
		"long stream":         {nil, func(e exchange) { e.Flush(); e.wait(time.Minute) }, good},
		"left stream":         {nil, func(e exchange) { e.Flush(); e.wait(time.Second); e.leave() }, good},
		"late response":       {nil, func(e exchange) { e.leave(); e.Flush() }, failed},
		"gRPC error":          {grpc, func(e exchange) { e.Flush(); e.Header().Set("Grpc-Status", "13") }, failed},
		"gRPC refusal":        {grpc, func(e exchange) { e.Header().Set("Trailer:Grpc-Status", "5") }, refused},
		"gRPC deadline":       {grpc, func(e exchange) { e.Flush(); e.wait(2 * time.Second); e.leave() }, failed},
		"ignored upgrade":     {http.Header{"Upgrade": {"h2c"}}, func(e exchange) { e.WriteHeader(500) }, failed},
		"scrape":              {http.Header{"User-Agent": {"Prometheus/3"}}, func(exchange) {}, ignored},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			c, clk, counts := measuredClient(t)
			ctx, leave := context.WithCancel(t.Context())
			defer leave()
			r := httptest.NewRequestWithContext(ctx, "GET", "/", nil)
			r.Header = test.header
			c.Handler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				test.serve(exchange{w, w.(http.Flusher), clk.advance, leave})
			})).ServeHTTP(httptest.NewRecorder(), r)
			expectEqual(t, summarize(counts()), test.want)
		})
	}
}

func TestHandlerWithoutRequestsReportsNoWork(t *testing.T) {
	c, clk, counts := measuredClient(t)
	c.Handler(http.NotFoundHandler())
	clk.advance(time.Minute)
	expectEqual(t, summarize(counts()), ignored)
	expectEqual(t, counts().Probes, nil)
}

func TestFailedProbeCountsForTenSeconds(t *testing.T) {
	c, clk, counts := measuredClient(t)
	r := httptest.NewRequest("GET", "/ready", nil)
	r.Header.Set("User-Agent", "kube-probe/1.34")
	c.Handler(http.NotFoundHandler()).ServeHTTP(httptest.NewRecorder(), r)
	clk.advance(25 * time.Second)
	expectEqual(t, summarize(counts()), ignored)
	expectEqual(t, *counts().Probes, signals.Count{All: 25, Bad: 10})
}

func TestHandlerCountsAPanicAndPassesItOn(t *testing.T) {
	c, _, counts := measuredClient(t)
	defer func() {
		expectEqual(t, recover(), "broken")
		expectEqual(t, summarize(counts()), failed)
	}()
	handler := c.Handler(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("broken") }))
	handler.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil))
}

func TestHandlerKeepsOptionalMethodsWorking(t *testing.T) {
	body := strings.Repeat("body", 2000)
	handlers := map[string]http.HandlerFunc{
		"Flush": func(w http.ResponseWriter, r *http.Request) {
			io.WriteString(w, body)
			w.(http.Flusher).Flush()
			<-r.Context().Done()
		},
		"Hijack": func(w http.ResponseWriter, _ *http.Request) {
			conn, _, _ := w.(http.Hijacker).Hijack()
			defer conn.Close()
			io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n"+body)
		},
		"Unwrap": func(w http.ResponseWriter, _ *http.Request) {
			if http.NewResponseController(w).SetWriteDeadline(time.Time{}) == nil {
				io.WriteString(w, body)
			}
		},
		"ReadFrom": func(w http.ResponseWriter, _ *http.Request) { w.(io.ReaderFrom).ReadFrom(strings.NewReader(body)) },
	}
	for name, handler := range handlers {
		t.Run(name, func(t *testing.T) {
			c, _, counts := measuredClient(t)
			server := httptest.NewServer(c.Handler(handler))
			defer server.Close()
			response := must(http.Get(server.URL))
			expectEqual(t, string(must(io.ReadAll(io.LimitReader(response.Body, int64(len(body)))))), body)
			response.Body.Close()
			eventually(t, "the request is counted", func() bool { return counts().Responses.All > 0 })
			expectEqual(t, summarize(counts()), good)
		})
	}
}

// forEachProtocol runs a test with a function that starts a server for HTTP/1.1, and then with one for HTTP/2.
func forEachProtocol(t *testing.T, test func(t *testing.T, start func(*http.Server) (*http.Client, string))) {
	for name, isHTTP2 := range map[string]bool{"HTTP1": false, "HTTP2": true} {
		t.Run(name, func(t *testing.T) {
			protocols := &http.Protocols{}
			protocols.SetHTTP1(!isHTTP2)
			protocols.SetUnencryptedHTTP2(isHTTP2)
			test(t, func(config *http.Server) (*http.Client, string) {
				server := httptest.NewUnstartedServer(nil)
				server.Config, config.Protocols = config, protocols
				server.Start()
				t.Cleanup(server.Close)
				return &http.Client{Transport: &http.Transport{Protocols: protocols}}, server.URL
			})
		})
	}
}

func fetch(client *http.Client, url string) (string, error) {
	response, err := client.Get(url)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	return string(body), err
}

func TestResponseAfterTheWriteTimeoutFails(t *testing.T) {
	forEachProtocol(t, func(t *testing.T, start func(*http.Server) (*http.Client, string)) {
		const timeout = 20 * time.Millisecond
		c, clk, counts := measuredClient(t)
		client, url := start(&http.Server{
			WriteTimeout: timeout,
			Handler: c.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.ProtoMajor == 2 {
					<-r.Context().Done()
				}
				time.Sleep(timeout)
				clk.advance(timeout)
				io.WriteString(w, "late")
			})),
		})
		_, err := fetch(client, url)
		expectEqual(t, err != nil, true)
		eventually(t, "the request is counted", func() bool { return counts().Responses.All > 0 })
		expectEqual(t, summarize(counts()), failed)
	})
}

func TestWriteDeadlineFailsOnlyLateWrites(t *testing.T) {
	extend := func(e exchange, deadline time.Time) {
		http.NewResponseController(e.ResponseWriter).SetWriteDeadline(deadline)
	}
	slow := "1 counted, 0 failed, 0 refused, 6000 ms"
	tests := map[string]struct {
		serve func(e exchange, start time.Time)
		want  string
	}{
		"in time":        {func(e exchange, _ time.Time) { e.Write(nil) }, good},
		"buffered body":  {func(e exchange, _ time.Time) { e.Write(nil); e.wait(6 * time.Second) }, failed},
		"late rest":      {func(e exchange, _ time.Time) { e.Flush(); e.wait(6 * time.Second); e.Write(nil) }, failed},
		"sent in time":   {func(e exchange, _ time.Time) { e.Flush(); e.wait(6 * time.Second) }, slow},
		"no deadline":    {func(e exchange, _ time.Time) { extend(e, time.Time{}); e.wait(6 * time.Second) }, slow},
		"later deadline": {func(e exchange, start time.Time) { extend(e, start.AddDate(500, 0, 0)); e.wait(6 * time.Second) }, slow},
		"own deadline":   {func(e exchange, start time.Time) { extend(e, start.Add(time.Second)); e.wait(time.Second) }, failed},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			c, clk, counts := measuredClient(t)
			clk.advance(time.Second)
			ctx := context.WithValue(t.Context(), http.ServerContextKey, &http.Server{WriteTimeout: 5 * time.Second})
			c.Handler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				test.serve(exchange{w, w.(http.Flusher), clk.advance, nil}, clk.Date())
			})).ServeHTTP(deadlineRecorder{httptest.NewRecorder()}, httptest.NewRequestWithContext(ctx, "GET", "/", nil))
			expectEqual(t, summarize(counts()), test.want)
		})
	}
}

type deadlineRecorder struct{ *httptest.ResponseRecorder }

func (deadlineRecorder) SetWriteDeadline(time.Time) error { return nil }

func TestCanceledBaseContextIsNotACallerThatLeft(t *testing.T) {
	forEachProtocol(t, func(t *testing.T, start func(*http.Server) (*http.Client, string)) {
		c, _, counts := measuredClient(t)
		base, drain := context.WithCancel(t.Context())
		call, leave := context.WithCancel(t.Context())
		client, url := start(&http.Server{
			BaseContext: func(net.Listener) context.Context { return base },
			Handler: c.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				map[string]func(){"/leave": leave, "/drain": drain}[r.URL.Path]()
				<-r.Context().Done()
				io.WriteString(w, "done")
			})),
		})
		client.Do(must(http.NewRequestWithContext(call, "GET", url+"/leave", nil)))
		eventually(t, "the request is counted", func() bool { return counts().Responses.All > 0 })
		expectEqual(t, summarize(counts()), failed)

		expectEqual(t, must(fetch(client, url+"/drain")), "done")
		expectEqual(t, summarize(counts()), "2 counted, 1 failed, 0 refused, 0 ms")
	})
}

func TestHandlerOffersPushOnlyWhereTheServerDoes(t *testing.T) {
	forEachProtocol(t, func(t *testing.T, start func(*http.Server) (*http.Client, string)) {
		c, _, _ := measuredClient(t)
		push := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if pusher, canPush := w.(http.Pusher); canPush {
				fmt.Fprint(w, pusher.Push("relative", nil))
			}
		})
		expectEqual(t, must(fetch(start(&http.Server{Handler: c.Handler(push)}))), must(fetch(start(&http.Server{Handler: push}))))
	})
}

// A nightly test does the same with golang.org/x/net, on which this module must not depend.
func TestH2CConnectionIsPassedOnUncountedWithOneWarning(t *testing.T) {
	const upgrade = "GET / HTTP/1.1\r\nHost: shop\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n\r\n"
	for name, opening := range map[string]string{"prior knowledge": "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "upgrade": upgrade} {
		t.Run(name, func(t *testing.T) {
			c, _, counts := measuredClient(t)
			var warnings journal
			c.options.Logger = warnings.logger()
			handler := c.Handler(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				conn, _, _ := w.(http.Hijacker).Hijack()
				conn.Close()
			}))
			hasReturned := make(chan bool, 1)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				defer func() { hasReturned <- recover() == nil }()
				handler.ServeHTTP(w, r)
			}))
			defer server.Close()
			for range 2 {
				conn := must(net.Dial("tcp", server.Listener.Addr().String()))
				io.WriteString(conn, opening)
				expectEqual(t, <-hasReturned, true)
				conn.Close()
			}
			expectEqual(t, summarize(counts()), ignored)
			expectEqual(t, len(warnings.all()), 1)
		})
	}
}

func TestTransportCountsTimeoutsButNotHedgedCalls(t *testing.T) {
	failure := signals.Count{All: 1, Bad: 1}
	tests := map[string]struct {
		status        int
		wait, timeout time.Duration
		cause         error
		want          signals.Count
	}{
		"404":                     {status: 404, want: signals.Count{All: 1}},
		"401":                     {status: 401, want: failure},
		"503":                     {status: 503, want: failure},
		"timeout of the client":   {timeout: time.Millisecond, want: failure},
		"hedged":                  {cause: errors.New("another call won")},
		"canceled as a timeout":   {cause: errors.New("timed out"), want: failure},
		"canceled after a second": {cause: context.Canceled, wait: time.Second, want: failure},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			c, clk, counts := measuredClient(t)
			ctx, cancel := context.WithCancelCause(t.Context())
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if test.status != 0 {
					w.WriteHeader(test.status)
					return
				}
				if clk.advance(test.wait); test.cause != nil {
					cancel(test.cause)
				}
				<-r.Context().Done()
			}))
			defer server.Close()
			client := &http.Client{Transport: c.Transport(nil), Timeout: test.timeout}
			if response, err := client.Do(must(http.NewRequestWithContext(ctx, "GET", server.URL, nil))); err == nil {
				response.Body.Close()
			}
			expectEqual(t, counts().Calls, test.want)
		})
	}
}

func TestTransportCountsATimeoutAfterTheHeaders(t *testing.T) {
	for cause, want := range map[string]signals.Count{"timed out": {All: 1, Bad: 1}, "enough": {All: 1}} {
		t.Run(cause, func(t *testing.T) {
			c, _, counts := measuredClient(t)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.(http.Flusher).Flush()
				<-r.Context().Done()
			}))
			defer server.Close()
			ctx, cancel := context.WithCancelCause(t.Context())
			client := &http.Client{Transport: c.Transport(nil)}
			response := must(client.Do(must(http.NewRequestWithContext(ctx, "GET", server.URL, nil))))
			cancel(errors.New(cause))
			_, _ = io.ReadAll(response.Body)
			response.Body.Close()
			expectEqual(t, counts().Calls, want)
		})
	}
}

type roundTripFunc func(*http.Request) (*http.Response, error)

func (f roundTripFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// mockDefaultTransport responds with a text until the test ends.
func mockDefaultTransport(t *testing.T, body string) {
	previous := http.DefaultTransport
	t.Cleanup(func() { http.DefaultTransport = previous })
	http.DefaultTransport = roundTripFunc(func(*http.Request) (*http.Response, error) {
		return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(body))}, nil
	})
}

func TestTransportMayBecomePartOfTheDefaultTransport(t *testing.T) {
	c, _, counts := measuredClient(t)
	mockDefaultTransport(t, "real")
	counted, wrapperCalls := c.Transport(nil), 0
	http.DefaultTransport = roundTripFunc(func(r *http.Request) (*http.Response, error) {
		wrapperCalls++
		return counted.RoundTrip(r)
	})
	for range 2 {
		expectEqual(t, must(fetch(http.DefaultClient, "http://127.0.0.1")), "real")
	}
	expectEqual(t, wrapperCalls, 2)
	expectEqual(t, counts().Calls, signals.Count{All: 2})
}
