// Package guardian gives a service typed configs from Config Guardian, which update live and outlast outages.
//
//	c, err := guardian.Connect(ctx, guardian.Options{App: "shop"})
//	checkout, err := guardian.Bind[Checkout](c, "checkout")
//	http.ListenAndServe(addr, c.Handler(mux)) // Handlers call checkout.Get().
//
// All methods are safe for concurrent use.
package guardian

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
	"config-guardian.invalid/guardian/internal/signals"
)

// Version is the release of this SDK.
const Version = "0.10.0" // x-release-please-version

// Test for these errors with [errors.Is].
var (
	// ErrInvalidOption means that an option is invalid, or that the API key does not permit all Keys.
	ErrInvalidOption = errors.New("guardian: invalid option")
	// ErrNoValues means that no node responded in time, and neither the cache file nor the defaults could be used.
	ErrNoValues = errors.New("guardian: no values")
	// ErrNoConfig means that a config does not exist or is not permitted, and has no default.
	ErrNoConfig = errors.New("guardian: no such config")
	// ErrUnavailable means that no node can decrypt a config's secrets, and there is no earlier value or default.
	ErrUnavailable = errors.New("guardian: config unavailable")
)

// Client holds a project's configs. Create one for each process with [Connect], or with [FromValues] in tests.
type Client struct {
	settings
	clock         clock.Clock
	startedAt     time.Duration
	startupEndsAt time.Duration
	identity      identity
	meter         *signals.Meter
	nodes         *nodes // Nil for FromValues.
	fallbackCode  string // Set during Connect if the fallback file has a problem.

	// ctx bounds all background work.
	ctx       context.Context
	cancel    context.CancelFunc
	stopped   job // Requested when the watcher has ended.
	closeOnce sync.Once
	isClosed  atomic.Bool

	state        atomic.Pointer[state]
	updateMu     sync.Mutex // Serializes updates. Readers never take it.
	listeners    queue
	usages       usages
	flags        flagCache
	warned       sync.Map
	checkedTexts sync.Map // The last text of each typedKey whose fields were checked.

	applied appliedReports
	cache   cacheFile
	window  atomic.Pointer[window]
}

// identity names this process in reports.
type identity struct {
	App      string `json:"app"`
	Instance string `json:"instance"`
	Client   string `json:"client"`
}

func newClient(s settings, clk clock.Clock) *Client {
	c := &Client{
		settings:  s,
		clock:     clk,
		startedAt: clk.Now(),
		identity:  identity{App: s.options.App, Instance: s.options.Instance, Client: randomHex(8)},
		meter:     signals.NewMeter(clk),
	}
	c.state.Store(&state{source: SourceDefaults, currentAt: neverConfirmed, defaults: s.defaults})
	return c
}

// Get decodes a config into target, as [encoding/json.Unmarshal] does, so the caller owns the result.
// A number in an interface value becomes an exact [encoding/json.Number]. For frequent reads, use [Bind].
func (c *Client) Get(key string, target any) error {
	s := c.state.Load()
	c.noteRead(s, key)
	text, _ := s.lookUp(key)
	if text == "" {
		return s.missing(key)
	}
	if err := c.decodeConfig(key, text, target); err != nil {
		return fmt.Errorf("guardian: cannot decode %s: %w", key, decodeError{err})
	}
	return nil
}

// Source is the origin of a client's values.
type Source string

// Values come from a node, from the cache or fallback file, or from the defaults.
const (
	SourceLive     Source = "live"
	SourceCache    Source = "cache"
	SourceDefaults Source = "defaults"
)

// Status describes how current the values are.
type Status struct {
	Source Source
	// Index is the log index up to which the values are complete.
	Index int64
	// Age is an upper bound. Nodes confirm the values every ten seconds. An unknown age is the largest duration.
	Age time.Duration
	// Unavailable lists the configs that no node can decrypt. They keep their last values.
	Unavailable []string
}

// Status returns the source and age of the values.
func (c *Client) Status() Status {
	s := c.state.Load()
	status := Status{Source: s.source, Index: s.index, Unavailable: slices.Clone(s.unavailable)}
	if c.nodes == nil && s.source == SourceLive {
		// Values that a test has set never become stale.
		return status
	}
	if s.currentAt == neverConfirmed {
		status.Age = math.MaxInt64
	} else {
		status.Age = c.clock.Now() - s.currentAt
	}
	return status
}

// Handler counts the responses of next, so that a change that harms them is noticed. Make it the outermost handler,
// except for h2c.NewHandler. A panic counts as a failure and is passed on. If next is nil, [http.DefaultServeMux] is used.
func (c *Client) Handler(next http.Handler) http.Handler {
	if next == nil {
		next = http.DefaultServeMux
	}
	return c.meter.Handler(next, func() {
		c.warnOnce("h2c", "Handler cannot count the HTTP/2 requests of an h2c handler inside it. Use h2c.NewHandler(c.Handler(mux), server)")
	})
}

// Transport counts the calls sent through base, or through [http.DefaultTransport] if base is nil.
// That variable is read only once, so install a mock or a tracer first.
func (c *Client) Transport(base http.RoundTripper) http.RoundTripper {
	if base == nil {
		base = http.DefaultTransport
	}
	return c.meter.Transport(base)
}

// Record counts work that has no HTTP status, such as a job. Call it for successes too, with a nil error.
// The error's text is never sent. A client counts at most 10 names, and ignores others with a warning.
func (c *Client) Record(name string, err error) {
	if problem := c.meter.Record(name, err != nil); problem != nil {
		c.warnOnce(problem.Error(), "Ignoring a call of Record", "name", name, "error", problem)
	}
}

// warnOnce logs only the first warning about each subject.
func (c *Client) warnOnce(subject, message string, attributes ...any) {
	if _, wasWarned := c.warned.LoadOrStore(subject, true); !wasWarned {
		c.warn(message, attributes...)
	}
}

func (c *Client) warn(message string, attributes ...any) { c.logger().Warn(message, attributes...) }

func (c *Client) logger() *slog.Logger {
	if c.options.Logger != nil {
		return c.options.Logger
	}
	return slog.Default().With("component", "config-guardian")
}

func (c *Client) uptimeMs() int64 { return (c.clock.Now() - c.startedAt).Milliseconds() }

func randomHex(size int) string {
	data := make([]byte, size)
	rand.Read(data)
	return fmt.Sprintf("%x", data)
}
