package guardian

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

const (
	appliedPath = "/v1/watch/applied"
	maxFailures = 20
	// unreadKeysInterval keeps the baseline current.
	unreadKeysInterval = 5 * time.Minute
)

type failureKind string

const (
	failureParse    failureKind = "parse"
	failureListener failureKind = "listener"
)

// failure has no text, because an error can quote a secret.
type failure struct {
	Key  string      `json:"key"`
	Kind failureKind `json:"kind"`
}

type appliedReport struct {
	identity
	Index      int64             `json:"index"`
	Failures   []failure         `json:"failures,omitempty"`
	UnreadKeys []string          `json:"unreadKeys,omitempty"`
	UptimeMs   int64             `json:"uptimeMs,omitempty"`
	Baseline   *signals.Counters `json:"baseline,omitempty"`
	Leaving    bool              `json:"leaving,omitempty"`
}

// appliedReports tracks how far the service has applied the published values, and which of them failed.
type appliedReports struct {
	job   job
	index atomic.Int64

	mu              sync.Mutex
	failures        []failure // Oldest first.
	acceptsFailures bool      // Older nodes reject the field.
	// unreadKeys were in the last report, which was made at reportedAt.
	unreadKeys []string
	reportedAt time.Duration
}

func (a *appliedReports) setFailure(key string, kind failureKind) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if f := (failure{Key: key, Kind: kind}); !slices.Contains(a.failures, f) {
		a.failures = slices.DeleteFunc(a.failures, func(other failure) bool { return other.Key == key })
		a.failures = append(a.failures, f)
		a.job.request()
	}
}

func (a *appliedReports) clearFailures(isApplied func(key string) bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	count := len(a.failures)
	a.failures = slices.DeleteFunc(a.failures, func(f failure) bool { return isApplied(f.Key) })
	if len(a.failures) < count {
		a.job.request()
	}
}

func (a *appliedReports) checkUnreadKeys(keys []string, now time.Duration) {
	a.mu.Lock()
	defer a.mu.Unlock()
	isDue := len(keys) > 0 && now-a.reportedAt >= unreadKeysInterval
	if isDue || !slices.Equal(keys, a.unreadKeys) {
		a.job.request()
	}
}

// onNewStream repeats the failures and the unread keys, because only the node with the stream keeps them.
func (a *appliedReports) onNewStream(acceptsFailures bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.acceptsFailures = acceptsFailures
	if acceptsFailures && (len(a.failures) > 0 || len(a.unreadKeys) > 0) {
		a.job.request()
	}
}

func (a *appliedReports) report(id identity, unreadKeys []string, now time.Duration) appliedReport {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.unreadKeys, a.reportedAt = unreadKeys, now
	report := appliedReport{identity: id, Index: a.index.Load(), UnreadKeys: unreadKeys}
	if a.acceptsFailures {
		report.Failures = slices.Clone(a.failures[max(0, len(a.failures)-maxFailures):])
	}
	return report
}

func (c *Client) describeApplied() appliedReport {
	report := c.applied.report(c.identity, c.unreadKeys(c.usages.keys(), pendingDelay), c.clock.Now())
	if len(report.UnreadKeys) > 0 {
		report.UptimeMs = c.uptimeMs()
		report.Baseline = c.baseline()
	}
	return report
}

// reportApplied delays each report randomly, so that a project's clients do not all report at once.
func (c *Client) reportApplied(ctx context.Context) {
	delay := func() time.Duration { return c.clock.Jitter(0, time.Second) }
	c.applied.job.serve(ctx, c.clock, delay, func() error {
		err := c.nodes.post(ctx, c.nodes.current(), appliedPath, c.describeApplied(), 5*time.Second)
		if problemOf(err).hasNodeStatus(http.StatusNotFound) {
			return nil // Older nodes do not have this route.
		}
		return err
	})
}
