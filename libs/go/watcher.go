package guardian

// This file keeps the values up to date. The watcher follows one node's event stream (see stream.go). If no stream has
// delivered an event for pollAfter, it polls instead, and tries a stream again every streamRetryInterval.
//
// If a request fails, the watcher tries the next node immediately, and backs off once a round has tried all nodes.
// There are three exceptions:
//
//   - If the API key is rejected, it reloads the key. Without a new key, it tries again after 30 to 60 seconds.
//   - After a 429, it waits for at least as long as the node asks.
//   - If a round fails and a node could not decrypt a secret, it reads the other configs from that node.
//
// A point in time is a time.Duration on the client's monotonic clock.

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

const (
	pollAfter           = 2 * time.Minute // Without a stream.
	streamRetryInterval = 5 * time.Minute // While polling.
	minStableStream     = 10 * time.Second
	// Values that no node has confirmed for this long mean an outage, and not just a failover or an election.
	outageAfter = time.Minute
)

// watcher keeps the values up to date, by streaming, or by polling where streams do not get through.
// Its fields belong to one goroutine. Each kind of attempt returns the delay before the next attempt.
type watcher struct {
	*Client
	backoff  backoff
	rollouts rollouts
	// candidatesKnown is requested once a stream has stated its candidates, or has failed to.
	candidatesKnown job

	lastStreamAt time.Duration // When a stream last delivered an event.
	nextStreamAt time.Duration // When polling is interrupted to try a stream again.

	// hasPollWorked is set by a successful poll, and cleared by an outage or a stream's event. The first successful poll
	// may only mean that an outage has ended. If a second one is needed, a proxy probably blocks streams.
	hasPollWorked bool
	etag          string // From the last poll, or "" to request all values.
	acceptedKey   string // The API key that a node last accepted.
	hasWarned     bool   // About the API key, a proxy or a secret, since a stream last worked.

	outageLoggedAt time.Duration

	rejectingNodes map[string]bool // The nodes whose last failure was a 401.
	round          round
}

// round is one attempt at each node.
type round struct {
	failures              int
	nodeWithoutSecretsKey string // A node that cannot decrypt a secret.
	decryptionError       error
}

func newWatcher(c *Client) *watcher {
	outageLoggedAt := neverConfirmed
	// A start without a node has logged the outage already.
	if c.state.Load().source != SourceLive {
		outageLoggedAt = c.clock.Now()
	}
	return &watcher{
		outageLoggedAt:  outageLoggedAt,
		Client:          c,
		backoff:         backoff{clock: c.clock},
		rollouts:        rollouts{Client: c, stopDropTimer: func() {}},
		candidatesKnown: newJob(),
		lastStreamAt:    c.clock.Now(),
		rejectingNodes:  map[string]bool{},
	}
}

func (w *watcher) run(ctx context.Context) {
	for ctx.Err() == nil {
		attempt := w.watch
		if w.shouldPoll() {
			attempt = w.poll
		}
		delay, err := attempt(ctx)
		w.candidatesKnown.request()
		if err != nil && ctx.Err() == nil {
			delay = w.handleFailure(ctx, err)
		}
		clock.Sleep(ctx, w.clock, delay)
	}
	w.rollouts.stopDropTimer()
	// A closed client cannot learn of a halt.
	w.update(func(next *state) { next.offers = nil })
	w.stopped.request()
}

func (w *watcher) shouldPoll() bool {
	now := w.clock.Now()
	return now-w.lastStreamAt >= pollAfter && now < w.nextStreamAt
}

// watch follows one stream to its end. It returns an error only if the stream cannot be opened.
func (w *watcher) watch(ctx context.Context) (time.Duration, error) {
	startedAt := w.clock.Now()
	w.nextStreamAt = startedAt + streamRetryInterval
	node := w.nodes.current()
	s, err := w.openStream(ctx)
	if err != nil {
		return 0, err
	}
	err = s.follow(ctx)
	if ctx.Err() != nil {
		return 0, nil
	}
	if w.state.Load().currentAt < startedAt {
		w.warnAboutOutage(fmt.Errorf("the stream of %s ended without current values: %w", node, err))
	}
	wasStable := w.clock.Now()-startedAt >= minStableStream
	if wasStable {
		w.backoff.reset()
		w.round = round{}
	}
	hasNodeFailed := errors.Is(err, errSilent) || err == errOutdated || err == errMalformed
	if !wasStable || hasNodeFailed {
		w.nodes.advance()
		w.round.failures++
	}
	return w.backoff.next(), nil
}

func (w *watcher) onStreamActivity(ctx context.Context) {
	w.lastStreamAt = w.clock.Now()
	w.hasPollWorked, w.hasWarned = false, false
	w.etag, w.round.nodeWithoutSecretsKey = "", ""
	clear(w.rejectingNodes)
	w.acceptKey(ctx)
}

func (w *watcher) poll(ctx context.Context) (time.Duration, error) {
	s, err := w.nodes.read(ctx, w.nodes.current(), readOptions{etag: w.etag, timeout: idleTimeout})
	if err != nil {
		return 0, err
	}
	w.backoff.reset()
	w.round = round{}
	if isNotModified := s.Items == nil; isNotModified {
		w.markCurrent(s.Index, s.currentAt)
		w.applied.job.request()
	} else {
		w.replace(s, SourceLive)
		w.etag = s.etag
	}
	w.acceptKey(ctx)
	if w.hasPollWorked {
		w.warnOnceUntilStream("Watch streams are not getting through, probably because of a proxy. Polling every ten seconds instead")
	} else {
		w.nextStreamAt = 0 // The next attempt is a stream.
	}
	w.hasPollWorked = true
	return w.clock.Jitter(8*time.Second, 10*time.Second), nil
}

// acceptKey is called when a node has accepted the API key. Once for each key, it rewrites the cache file and checks the
// defaults. The returned job is requested when the check is done, and is nil if the key was accepted before.
func (w *watcher) acceptKey(ctx context.Context) job {
	key := w.nodes.key.Load().text
	if key == w.acceptedKey {
		return nil
	}
	w.acceptedKey = key
	w.cache.job.request() // The cache file identifies the key.
	done := newJob()
	go func() {
		w.checkDefaults(ctx)
		done.request()
	}()
	return done
}

// handleFailure applies the policy at the top of this file, and returns the delay before the next attempt.
func (w *watcher) handleFailure(ctx context.Context, err error) time.Duration {
	node, p := w.nodes.current(), problemOf(err)
	// A gateway may check API keys too, so any 401 is a reason to look for a new key.
	if (p.code == codeNotPermitted || p.status == http.StatusUnauthorized) && w.reloadKey() {
		w.etag = ""
		return w.backoff.next()
	}
	w.nodes.advance()
	w.round.failures++
	if w.isKeyRejected(node, p) {
		w.warnOnceUntilStream("The API key was rejected, so the values are no longer updated", "error", err)
		return w.clock.Jitter(30*time.Second, time.Minute)
	}
	if p.code == codeSecretsKeyMissing {
		w.round.nodeWithoutSecretsKey, w.round.decryptionError = node, err
	}
	if hasNoResponse := p.status == 0; hasNoResponse || p.code == codeSecretsKeyMissing {
		w.hasPollWorked = false
	}
	if w.round.nodeWithoutSecretsKey == "" {
		w.warnAboutOutage(err)
	}
	if p.status == http.StatusTooManyRequests {
		return max(p.retryAfter, w.backoff.next())
	}
	if w.round.failures < len(w.nodes.urls) {
		return 0
	}
	return w.endRound(ctx)
}

// isKeyRejected records a node's failure, and returns whether the API key is unusable. That takes a 401 from every
// node, because a freshly installed one does not know any keys yet.
func (w *watcher) isKeyRejected(node string, p problem) bool {
	delete(w.rejectingNodes, node)
	if p.hasNodeStatus(http.StatusUnauthorized) {
		w.rejectingNodes[node] = true
	}
	return p.code == codeNotPermitted || len(w.rejectingNodes) == len(w.nodes.urls)
}

// endRound keeps the decryptable configs up to date while no node can serve all of them.
func (w *watcher) endRound(ctx context.Context) time.Duration {
	failed := w.round
	w.round = round{}
	if failed.nodeWithoutSecretsKey == "" {
		return w.backoff.next()
	}
	w.etag = ""
	if s, err := w.nodes.read(ctx, failed.nodeWithoutSecretsKey, readOptions{isPartial: true, timeout: idleTimeout}); err == nil {
		w.replacePartially(s, failed.decryptionError)
	} else if ctx.Err() == nil {
		w.warnOnceUntilStream("The nodes cannot serve the configs until SECRETS_KEYS is corrected", "error", err)
	}
	return w.clock.Jitter(4*time.Second, 5*time.Second)
}

func (c *Client) replacePartially(s *snapshot, reason error) {
	if len(s.Unavailable) > 0 && !slices.Equal(s.Unavailable, c.state.Load().unavailable) {
		c.warn("Some configs are not updated until SECRETS_KEYS is corrected", "keys", s.Unavailable, "error", reason)
	}
	c.replace(s, SourceLive)
}

func (c *Client) reloadKey() bool {
	hasChanged, err := c.nodes.reloadKey()
	if err != nil {
		c.warn("Cannot reload the API key", "error", err)
	}
	return hasChanged
}

// warnAboutOutage warns once per outage. An outage ends when a node confirms the values, and not when a node merely
// opens a stream.
func (w *watcher) warnAboutOutage(reason error) {
	if w.Status().Age > outageAfter && w.state.Load().currentAt >= w.outageLoggedAt {
		w.outageLoggedAt = w.clock.Now()
		w.warn("Cannot watch any node, so the values are becoming stale", "error", reason)
	}
}

func (w *watcher) warnOnceUntilStream(message string, attributes ...any) {
	if !w.hasWarned {
		w.warn(message, attributes...)
	}
	w.hasWarned = true
}

// backoff has jitter, so that clients that lost the same node do not all reconnect at once.
type backoff struct {
	clock clock.Clock
	limit time.Duration
}

func (b *backoff) next() time.Duration {
	b.limit = min(2*max(b.limit, time.Second), 10*time.Second)
	return b.clock.Jitter(time.Second, b.limit)
}

func (b *backoff) reset() { b.limit = 0 }
