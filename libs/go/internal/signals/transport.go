package signals

import (
	"context"
	"io"
	"net/http"
	"regexp"
	"sync"
	"time"
)

// A call that the service cancels sooner than this is not counted, because it was no longer needed. A later
// cancellation counts as a failure, because some code implements timeouts that way.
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
	hasFailed := err != nil || response == nil || isFailedCall(response.StatusCode)
	if hasFailed || !awaitsBody(response) {
		m.countCall(hasFailed)
	} else {
		response.Body = &countedBody{ReadCloser: response.Body, meter: m, ctx: r.Context()}
	}
	return response, err
}

func (m *Meter) countCall(hasFailed bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.totals.calls.add(hasFailed)
}

// awaitsBody excludes an upgraded connection, whose body must stay writable.
func awaitsBody(response *http.Response) bool {
	_, isConnection := response.Body.(io.Writer)
	return response.Body != nil && response.Body != http.NoBody && !isConnection
}

// countedBody counts a call when its body ends, because a call can still time out after its headers.
type countedBody struct {
	io.ReadCloser
	meter *Meter
	ctx   context.Context
	once  sync.Once
}

func (b *countedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil {
		// A service may stop reading a download or a stream at any time.
		b.count(err != io.EOF && !isCanceled(b.ctx))
	}
	return n, err
}

func (b *countedBody) Close() error {
	b.count(false)
	return b.ReadCloser.Close()
}

func (b *countedBody) count(hasFailed bool) {
	b.once.Do(func() { b.meter.countCall(hasFailed) })
}

// CloseIdleConnections keeps the method of that name working on an http.Client.
func (t *transport) CloseIdleConnections() {
	(&http.Client{Transport: t.base}).CloseIdleConnections()
}

// isCanceled reports whether the service has canceled a call for another reason than a timeout.
func isCanceled(ctx context.Context) bool {
	return ctx.Err() == context.Canceled && !timeoutPattern.MatchString(context.Cause(ctx).Error())
}

// isFailedCall includes 401 and 403, which indicate wrong credentials. Other 4xx responses are often expected.
func isFailedCall(status int) bool {
	return status >= 500 || status == http.StatusUnauthorized || status == http.StatusForbidden
}
