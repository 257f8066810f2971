package guardian

// This file sends the applied report. It tells a node up to which log index the service has applied the published
// values, which values have failed, and which configs wait for a restart (the unread keys, see pending.go).
//
// Any goroutine may update appliedReports and request a report. One background goroutine, reportApplied, sends them.

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

const (
	appliedPath = "/v1/watch/applied"
	maxFailures = 20
	// unreadKeysInterval is how often a report with unread keys is repeated, so that its counts of work stay recent.
	unreadKeysInterval = 5 * time.Minute
)

type failureKind string

const (
	failureParse    failureKind = "parse"
	failureListener failureKind = "listener"
)

// failure is a published value that the service could not apply. It has no message,
// because an error can quote a secret.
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
	job   job // A request on it wakes reportApplied.
	index atomic.Int64

	// mu guards the fields below.
	mu       sync.Mutex
	failures []failure // Oldest first.
	// unreadKeys were in the last report, which was made at reportedAt.
	unreadKeys []string
	reportedAt time.Duration
}

func (a *appliedReports) setFailure(key string, kind failureKind) {
	a.mu.Lock()
	defer a.mu.Unlock()
	latest := failure{Key: key, Kind: kind}
	if slices.Contains(a.failures, latest) {
		return
	}
	a.failures = slices.DeleteFunc(a.failures, func(earlier failure) bool { return earlier.Key == key })
	a.failures = append(a.failures, latest)
	a.job.request()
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

// checkUnreadKeys requests a report if the keys differ from the reported ones, or if it is time to repeat them.
func (a *appliedReports) checkUnreadKeys(keys []string, now time.Duration) {
	a.mu.Lock()
	defer a.mu.Unlock()
	isDue := len(keys) > 0 && now-a.reportedAt >= unreadKeysInterval
	if isDue || !slices.Equal(keys, a.unreadKeys) {
		a.job.request()
	}
}

// onNewStream repeats the failures and the unread keys, because only the node with the stream keeps them.
func (a *appliedReports) onNewStream() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if len(a.failures) > 0 || len(a.unreadKeys) > 0 {
		a.job.request()
	}
}

// report builds a report, and remembers its unread keys as reported.
func (a *appliedReports) report(id identity, unreadKeys []string, now time.Duration) appliedReport {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.unreadKeys, a.reportedAt = unreadKeys, now
	excess := max(0, len(a.failures)-maxFailures)
	failures := slices.Clone(a.failures[excess:])
	return appliedReport{identity: id, Index: a.index.Load(), Failures: failures, UnreadKeys: unreadKeys}
}

func (c *Client) describeApplied() appliedReport {
	report := c.applied.report(c.identity, c.overdueKeys(), c.clock.Now())
	if c.options.DisableRollouts {
		report.Failures = nil
	}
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
		return c.nodes.post(ctx, c.nodes.current(), appliedPath, c.describeApplied(), 5*time.Second)
	})
}
