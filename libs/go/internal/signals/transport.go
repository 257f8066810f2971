package signals

import (
	"context"
	"net/http"
	"regexp"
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
	m := t.meter
	startedAt := m.clock.Now()
	response, err := t.base.RoundTrip(r)
	if err != nil && isCanceled(r.Context()) && m.clock.Now()-startedAt < minTimeout {
		return response, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.totals.calls.add(err != nil || response == nil || isFailedCall(response.StatusCode))
	return response, err
}

// CloseIdleConnections keeps the method of that name working on an http.Client.
func (t *transport) CloseIdleConnections() {
	(&http.Client{Transport: t.base}).CloseIdleConnections()
}

func isCanceled(ctx context.Context) bool {
	return ctx.Err() == context.Canceled && !timeoutPattern.MatchString(context.Cause(ctx).Error())
}

// isFailedCall includes 401 and 403, which indicate wrong credentials. Other 4xx responses are often expected.
func isFailedCall(status int) bool {
	return status >= 500 || status == http.StatusUnauthorized || status == http.StatusForbidden
}
