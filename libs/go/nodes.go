package guardian

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

const (
	connectTimeout  = 3 * time.Second
	idleTimeout     = 15 * time.Second // Nodes send a heartbeat every ten seconds.
	maxProblemBytes = 64 << 10

	codeNotPermitted      = "config-not-permitted"
	codeSecretsKeyMissing = "secrets-key-missing"

	proxyAdvice = "a proxy or another application responded, not a Config Guardian node. Check the URL and the proxy's rules"
)

var errSilent = errors.New("the node stopped sending")

// nodes sends requests to the cluster. A client stays with one node until it fails.
type nodes struct {
	options  Options
	clock    clock.Clock
	urls     []string
	position atomic.Int64 // Modulo the number of nodes, this is the index of the current one.
	// reportNode accepted the last report. Trying it first avoids waiting for an unresponsive node every time.
	reportNode atomic.Pointer[string]
	key        atomic.Pointer[apiKey]
}

// newNodes shuffles the nodes, which spreads clients across the cluster.
func newNodes(o Options, clk clock.Clock) *nodes {
	n := &nodes{options: o, clock: clk}
	ranks := map[string]time.Duration{}
	for _, url := range o.URLs {
		url = strings.TrimRight(url, "/")
		if !slices.Contains(n.urls, url) {
			n.urls = append(n.urls, url)
			ranks[url] = clk.Jitter(0, time.Second)
		}
	}
	slices.SortStableFunc(n.urls, func(a, b string) int { return cmp.Compare(ranks[a], ranks[b]) })
	return n
}

func (n *nodes) current() string { return n.urls[n.position.Load()%int64(len(n.urls))] }

func (n *nodes) advance() { n.position.Add(1) }

// startingAt returns all nodes, with the given one first.
func (n *nodes) startingAt(first string) []string {
	i := slices.Index(n.urls, first)
	return slices.Concat(n.urls[i:], n.urls[:i])
}

// apiKey returns the API key, and loads it on first use. If the key file does not exist yet, the next call tries again.
func (n *nodes) apiKey() (key *apiKey, err error) {
	if n.key.Load() == nil {
		_, err = n.reloadKey()
	}
	return n.key.Load(), err
}

func (n *nodes) reloadKey() (hasChanged bool, err error) {
	key, err := loadAPIKey(n.options)
	if old := n.key.Load(); err != nil || (old != nil && old.text == key.text) {
		return false, err
	}
	n.key.Store(key)
	return true, nil
}

// recordScope stores the scope (see apiKey.scope) that a node or the cache file reports for the current key, and returns
// the key's scope. An empty argument leaves the scope as it is.
func (n *nodes) recordScope(scope string) string {
	key := *n.key.Load()
	key.scope = cmp.Or(scope, key.scope)
	n.key.Store(&key)
	return key.scope
}

type request struct {
	node, path string
	header     http.Header
	body       []byte        // Makes the request a POST.
	timeout    time.Duration // For the response headers.
}

// send returns a node's successful response. It follows no redirect, which would hand the API key to another host.
func (n *nodes) send(ctx context.Context, r request) (*http.Response, error) {
	key, err := n.apiKey()
	if err != nil {
		return nil, err
	}
	method, successes := http.MethodGet, []int{http.StatusOK, http.StatusNotModified}
	header := http.Header{
		"X-Api-Key":  {key.text},
		"User-Agent": {"config-guardian-client/" + Version + " go/" + strings.TrimPrefix(runtime.Version(), "go")},
	}
	if r.body != nil {
		method, successes = http.MethodPost, []int{http.StatusNoContent}
		header.Set("Content-Type", "application/json")
	}
	maps.Copy(header, r.header)
	outgoing, err := http.NewRequestWithContext(ctx, method, r.node+r.path, bytes.NewReader(r.body))
	if err != nil {
		return nil, err
	}
	outgoing.Header = header
	response, err := n.roundTrip(outgoing, r.timeout)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.node, err)
	}
	// A proxy's sign-in page may have the status 200, but no route of the API returns HTML.
	isWebPage := response.StatusCode == http.StatusOK && strings.HasPrefix(response.Header.Get("Content-Type"), "text/html")
	if isWebPage || !slices.Contains(successes, response.StatusCode) {
		defer response.Body.Close()
		return nil, readProblem(r.node, response)
	}
	return response, nil
}

// roundTrip uses the service's transport, or else a new connection with the current TLS files. Requests are too rare
// to need a pool.
func (n *nodes) roundTrip(outgoing *http.Request, timeout time.Duration) (*http.Response, error) {
	if n.options.Transport != nil {
		// A proxy that compresses the stream would hold its events back.
		outgoing.Header.Set("Accept-Encoding", "identity")
		return n.sendThrough(n.options.Transport, outgoing, timeout)
	}
	tlsConfig, err := loadTLS(n.options)
	if err != nil {
		return nil, err
	}
	transport := &http.Transport{
		Proxy:               n.options.Proxy,
		DialContext:         (&net.Dialer{Timeout: connectTimeout}).DialContext,
		TLSClientConfig:     tlsConfig,
		TLSHandshakeTimeout: idleTimeout,
		DisableKeepAlives:   true,
		DisableCompression:  true,
	}
	defer transport.CloseIdleConnections() // Also cancels a dial that has outlived its request.
	return n.sendThrough(transport, outgoing, timeout)
}

func (n *nodes) sendThrough(transport http.RoundTripper, outgoing *http.Request, timeout time.Duration) (*http.Response, error) {
	ctx, cancel := context.WithCancelCause(outgoing.Context())
	stop := n.clock.AfterFunc(timeout, func() { cancel(fmt.Errorf("no response within %v", timeout.Round(time.Millisecond))) })
	defer stop()
	response, err := transport.RoundTrip(outgoing.WithContext(ctx))
	if err != nil {
		cancel(nil)
		return nil, err
	}
	response.Body = &timedBody{ReadCloser: response.Body, clock: n.clock, ctx: ctx, cancel: cancel}
	return response, nil
}

// timedBody fails a read that receives nothing for idleTimeout.
type timedBody struct {
	io.ReadCloser
	clock  clock.Clock
	ctx    context.Context
	cancel context.CancelCauseFunc
}

func (b *timedBody) Read(data []byte) (int, error) {
	stop := b.clock.AfterFunc(idleTimeout, func() { b.cancel(errSilent) })
	defer stop()
	size, err := b.ReadCloser.Read(data)
	// Not every transport returns the cause of a cancellation.
	if err != nil && context.Cause(b.ctx) == errSilent {
		return size, errSilent
	}
	return size, err
}

func (b *timedBody) Close() error {
	b.cancel(nil)
	return b.ReadCloser.Close()
}

func (n *nodes) post(ctx context.Context, node, path string, report any, timeout time.Duration) error {
	body, err := json.Marshal(report)
	if err != nil {
		return err
	}
	response, err := n.send(ctx, request{node: node, path: path, body: body, timeout: timeout})
	if err == nil {
		response.Body.Close()
	}
	return err
}

// postToAny tries each node once, with a fresh report, and returns whether one accepted it.
func (n *nodes) postToAny(ctx context.Context, path string, report func() any) bool {
	first := n.current()
	if node := n.reportNode.Load(); node != nil {
		first = *node
	}
	for _, node := range n.startingAt(first) {
		if n.post(ctx, node, path, report(), 2*time.Second) == nil {
			n.reportNode.Store(&node)
			return true
		}
	}
	return false
}

// problem is an error response.
type problem struct {
	status     int
	code       string // Empty if a proxy responded, whose status says nothing about the API key or the routes.
	retryAfter time.Duration
	message    string
}

func (p problem) Error() string { return p.message }

func (p problem) hasNodeStatus(status int) bool { return p.code != "" && p.status == status }

// problemOf returns the zero problem if nothing responded.
func problemOf(err error) problem {
	p, _ := errors.AsType[problem](err)
	return p
}

func readProblem(node string, response *http.Response) problem {
	var body struct{ Type, Title, Detail string }
	_ = json.NewDecoder(io.LimitReader(response.Body, maxProblemBytes)).Decode(&body)
	seconds, _ := strconv.Atoi(response.Header.Get("Retry-After"))
	p := problem{status: response.StatusCode, retryAfter: time.Duration(seconds) * time.Second}
	detail := proxyAdvice
	if code, ok := strings.CutPrefix(body.Type, "/problems/"); ok {
		p.code, detail = code, cmp.Or(body.Detail, body.Title, code)
	}
	p.message = fmt.Sprintf("%s returned HTTP %d: %s", node, p.status, detail)
	if location := response.Header.Get("Location"); location != "" {
		p.message += " (a redirect to " + location + ")"
	}
	return p
}
