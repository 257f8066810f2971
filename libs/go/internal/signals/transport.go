package signals

import (
	"context"
	"net/http"
	"regexp"
	"sync/atomic"
	"time"
)

// Some code implements a timeout by canceling. Only the wait tells that from a hedged or superseded call.
const minTimeout = time.Second

var timeoutPattern = regexp.MustCompile(`(?i)time(d )?out|deadline`)

type transport struct {
	meter *Meter
	base  http.RoundTripper
}

// Transport counts the calls that base sends.
func (m *Meter) Transport(base http.RoundTripper) http.RoundTripper {
	return &transport{meter: m, base: base}
}

func (t *transport) RoundTrip(r *http.Request) (*http.Response, error) {
	return t.meter.countCall(t.base, r)
}

// CloseIdleConnections keeps the method of that name working on an http.Client.
func (t *transport) CloseIdleConnections() {
	(&http.Client{Transport: t.base}).CloseIdleConnections()
}

// defaultTransport follows http.DefaultTransport. If the service has made it a part of that, it would call itself
// forever, so it then uses the transport that it has replaced.
type defaultTransport struct {
	transport
	isInstalled atomic.Bool
}

// DefaultTransport counts the calls that http.DefaultTransport sends, whatever that is at the time of a call.
func (m *Meter) DefaultTransport() http.RoundTripper {
	return &defaultTransport{transport: transport{meter: m, base: http.DefaultTransport}}
}

func (t *defaultTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if hasPassedHere := r.Context().Value(t) != nil; hasPassedHere {
		t.isInstalled.Store(true)
		return t.base.RoundTrip(r)
	}
	if t.isInstalled.Load() {
		return t.transport.RoundTrip(r)
	}
	return t.meter.countCall(http.DefaultTransport, r.WithContext(context.WithValue(r.Context(), t, true)))
}

func (m *Meter) countCall(base http.RoundTripper, r *http.Request) (*http.Response, error) {
	startedAt := m.clock.Now()
	response, err := base.RoundTrip(r)
	if err != nil && isCanceled(r.Context()) && m.clock.Now()-startedAt < minTimeout {
		return response, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.totals.calls.add(err != nil || response == nil || isFailedCall(response.StatusCode))
	return response, err
}

func isCanceled(ctx context.Context) bool {
	return ctx.Err() == context.Canceled && !timeoutPattern.MatchString(context.Cause(ctx).Error())
}

// isFailedCall includes 401 and 403, which indicate wrong credentials. Other 4xx responses are often expected.
func isFailedCall(status int) bool {
	return status >= 500 || status == http.StatusUnauthorized || status == http.StatusForbidden
}
