package guardian

import (
	"context"
	"errors"
	"fmt"
	"io"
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
