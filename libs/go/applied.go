package guardian

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	appliedPath = "/v1/watch/applied"
	maxFailures = 20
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
	Index    int64     `json:"index"`
	Failures []failure `json:"failures,omitempty"`
	Leaving  bool      `json:"leaving,omitempty"`
}

// appliedReports tracks how far the service has applied the published values, and which of them failed.
type appliedReports struct {
	job   job
	index atomic.Int64

	mu              sync.Mutex
	failures        []failure // Oldest first.
	acceptsFailures bool      // Older nodes reject the field.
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

// onNewStream repeats the failures, because only the node with the stream keeps them.
func (a *appliedReports) onNewStream(acceptsFailures bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.acceptsFailures = acceptsFailures
	if acceptsFailures && len(a.failures) > 0 {
		a.job.request()
	}
}

func (a *appliedReports) report(id identity) appliedReport {
	a.mu.Lock()
	defer a.mu.Unlock()
	report := appliedReport{identity: id, Index: a.index.Load()}
	if a.acceptsFailures {
		report.Failures = slices.Clone(a.failures[max(0, len(a.failures)-maxFailures):])
	}
	return report
}

// reportApplied delays each report randomly, so that a project's clients do not all report at once.
func (c *Client) reportApplied(ctx context.Context) {
	delay := func() time.Duration { return c.clock.Jitter(0, time.Second) }
	c.applied.job.serve(ctx, c.clock, delay, func() error {
		err := c.nodes.post(ctx, c.nodes.current(), appliedPath, c.applied.report(c.identity), 5*time.Second)
		if problemOf(err).hasNodeStatus(http.StatusNotFound) {
			return nil // Older nodes do not have this route.
		}
		return err
	})
}
