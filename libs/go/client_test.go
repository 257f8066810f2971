package guardian

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

// testNode serves the config port. Behavior that all SDKs share is tested by the conformance suite instead.
type testNode struct {
	clock            manualClock
	events           chan string
	reports          journal
	streams, sockets atomic.Int64
}

const testJitter = time.Millisecond

const change82 = `id: 2
event: change
data: {"key":"port","version":2,"content":82}

`

const candidate81 = `event: candidates
data: {"index":1,"rollouts":[{"id":"r","attempt":1,"everyone":true,"reportMs":5000,"candidates":[{"key":"port","content":81}]}]}

`

func (n *testNode) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/v1/read":
		w.Header().Set("X-Config-Index", "1")
		io.WriteString(w, `{"items":[{"key":"port","version":1,"content":80}]}`)
	case "/v1/watch":
		n.streams.Add(1)
		for event := "age: 0\n\n"; event != ""; {
			io.WriteString(w, event)
			w.(http.Flusher).Flush()
			select {
			case event = <-n.events:
			case <-r.Context().Done():
				return
			}
		}
	default:
		body, _ := io.ReadAll(r.Body)
		n.reports.Write(body)
		w.WriteHeader(http.StatusNoContent)
	}
}

func (n *testNode) hasReport(text string) bool {
	return strings.Contains(fmt.Sprint(n.reports.all()), text)
}

func connectToTestNode(t *testing.T, options Options) (*Client, *testNode) {
	n := &testNode{events: make(chan string), clock: manualClock{jitter: testJitter}}
	server := httptest.NewUnstartedServer(n)
	server.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		n.sockets.Add(map[http.ConnState]int64{http.StateNew: 1, http.StateClosed: -1}[state])
	}
	server.Start()
	t.Cleanup(server.Close)
	// The client must outlive this context.
	ctx, cancel := context.WithCancel(clock.NewContext(t.Context(), &n.clock))
	defer cancel()
	options.URLs, options.APIKey, options.App = []string{server.URL}, "cfg_test", "shop"
	options.Logger = new(journal).logger()
	c := must(Connect(ctx, options))
	t.Cleanup(c.Close)
	return c, n
}

func eventually(t *testing.T, description string, isMet func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !isMet(); time.Sleep(200 * time.Microsecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting until %s", description)
		}
	}
}

func TestThousandReconnectsLeakNoGoroutineOrSocket(t *testing.T) {
	goroutines := runtime.NumGoroutine() + 1 // The node's listener.
	c, node := connectToTestNode(t, Options{})
	// The node ends the stream, sends garbage, or has a stale state.
	endings := []string{"", candidate81 + "id: garbage\n\n", "age: 99000\n\n"}
	for n := range 1000 {
		node.events <- endings[n%len(endings)]
		// Only the backoff is skipped, because more time would let requests time out on a busy machine.
		eventually(t, "the client backs off", func() bool { return node.sockets.Load() == 0 && node.isBackingOff() })
		node.clock.advance(backoffDelay)
	}
	eventually(t, "the client reconnects", func() bool { return node.streams.Load() == 1001 })
	eventually(t, "few goroutines remain", func() bool { return runtime.NumGoroutine() < goroutines+15 })
	c.Close()
	eventually(t, "nothing remains", func() bool { return runtime.NumGoroutine() <= goroutines && node.sockets.Load() == 0 })
}

// backoffDelay identifies the timer of the backoff, because no other delay has this minimum and jitter.
const backoffDelay = time.Second + testJitter

func (n *testNode) isBackingOff() bool { return n.clock.hasTimer(backoffDelay) }

func TestChangeAfterAStartFromTheCacheIsStoredBeforeListenersRun(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cache.json")
	first, _ := connectToTestNode(t, Options{CacheFile: file})
	first.Close()

	// The first read fails, and the stream then has the change that the cache lacks.
	failReads := roundTripFunc(func(r *http.Request) (*http.Response, error) {
		if r.URL.Path == "/v1/read" {
			problem := strings.NewReader(`{"type":"/problems/unauthorized"}`)
			return &http.Response{StatusCode: http.StatusUnauthorized, Body: io.NopCloser(problem)}, nil
		}
		return http.DefaultTransport.RoundTrip(r)
	})
	c, node := connectToTestNode(t, Options{CacheFile: file, Transport: failReads})
	cached := make(chan string, 1)
	must(Bind[int](c, "port")).OnChange(func(_, _ int) error {
		cached <- string(must(os.ReadFile(file)))
		return nil
	})
	node.events <- change82
	expectEqual(t, strings.Contains(<-cached, `"content":82`), true)
}

func TestOwnTransportCarriesAllRequestsAndLeavesASilentNode(t *testing.T) {
	node := &testNode{events: make(chan string)}
	server := httptest.NewUnstartedServer(node)
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()
	t.Setenv("CG_CA", "missing.pem")
	// Only this transport trusts the server's certificate.
	options := Options{URLs: []string{server.URL}, APIKey: "cfg_test", App: "shop", Transport: server.Client().Transport}
	c := must(Connect(clock.NewContext(t.Context(), &node.clock), options))
	eventually(t, "the client waits for a heartbeat", func() bool { return node.clock.hasTimer(idleTimeout) })
	node.clock.advance(idleTimeout)
	eventually(t, "the client moves on", func() bool { return c.nodes.position.Load() == 1 })
	c.Close()
	expectEqual(t, node.hasReport(`"leaving":true`), true)

	options.CAFile = "ca.pem"
	_, err := Connect(t.Context(), options)
	expectEqual(t, errors.Is(err, ErrInvalidOption), true)
}

func TestStartupIsCountedFromTheEndOfALongConnect(t *testing.T) {
	var clk manualClock
	c := newClient(settings{defaults: map[string]config{"port": {text: "80"}}}, &clk)
	clk.advance(2 * startupTime)
	c.watchPendingRestarts(t.Context())
	must(readText(c, "port"))
	clk.advance(startupTime)
	expectEqual(t, fmt.Sprint(c.startupKeysAmong([]string{"port"})), "[port]")
}

func TestDeferredCloseSaysNoGoodbyeDuringAPanic(t *testing.T) {
	for _, cause := range []any{nil, "broken"} {
		c, node := connectToTestNode(t, Options{})
		func() {
			defer func() { expectEqual(t, recover(), cause) }()
			defer c.Close()
			if cause != nil {
				panic(cause)
			}
		}()
		expectEqual(t, node.hasReport(`"leaving":true`), cause == nil)
	}
}

func TestHungListenerRejectsItsCandidateAndDoesNotFreezeValues(t *testing.T) {
	c, node := connectToTestNode(t, Options{})
	port := must(Bind[int](c, "port"))
	isCalled := newJob()
	port.OnChange(func(_, _ int) error {
		isCalled.request()
		<-t.Context().Done()
		return nil
	})
	node.events <- candidate81
	<-isCalled
	for elapsed := time.Duration(0); elapsed < maxListenerTime; elapsed += 5 * time.Second {
		expectEqual(t, port.Get(), 81)
		node.clock.advance(5 * time.Second)
		node.events <- "age: 0\n\n"
		eventually(t, "the heartbeat arrives", func() bool { return c.Status().Age == 0 })
	}
	expectEqual(t, port.Get(), 80)
	node.events <- change82
	eventually(t, "the change arrives", func() bool { return port.Get() == 82 })
	c.Close()
	expectEqual(t, node.hasReport(`"status":"rejected"`), true)
	expectEqual(t, node.hasReport(`"status":"healthy"`), false)
	expectEqual(t, node.hasReport(`"index":1,"leaving":true`), true)
}
