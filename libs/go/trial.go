package guardian

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
	"config-guardian.invalid/guardian/internal/signals"
)

const maxReasonBytes = 2000

type trialStatus string

const (
	statusStarting trialStatus = "starting"
	statusHealthy  trialStatus = "healthy"
	statusRejected trialStatus = "rejected"
	statusDropped  trialStatus = "dropped"
)

func (s trialStatus) isFinal() bool { return s == statusRejected || s == statusDropped }

// trial is this instance's part in one attempt of a rollout.
type trial struct {
	rollout     string
	attempt     int64
	isUsed      atomic.Bool
	job         job
	stopReports context.CancelFunc // Belongs to the watcher's goroutine.

	mu        sync.Mutex
	status    trialStatus
	reason    string
	healthyAt time.Duration
	interval  time.Duration
	keys      []string // The keys of the candidates.
	isHalted  bool     // The instance reports its recovery.
	before    *signals.Counters
	since     func() signals.Counters
	delivered trialReport
	isDue     bool
	hasTimer  bool
}

type trialReport struct {
	identity
	Rollout    string            `json:"rollout"`
	Attempt    int64             `json:"attempt"`
	Status     trialStatus       `json:"status"`
	Used       bool              `json:"used"`
	UptimeMs   int64             `json:"uptimeMs"`
	HealthyMs  int64             `json:"healthyMs"`
	Reason     string            `json:"reason,omitempty"`
	UnreadKeys []string          `json:"unreadKeys,omitempty"`
	Counters   *reportedCounters `json:"counters,omitempty"`
}

type reportedCounters struct {
	Before signals.Counters `json:"before"`
	Recent signals.Counters `json:"recent,omitzero"`
	Since  signals.Counters `json:"since"`
}

// markUsed accepts a nil trial, which stands for a published value.
func (t *trial) markUsed() {
	if t != nil && !t.isUsed.Load() {
		t.isUsed.Store(true)
		t.job.request()
	}
}

func (t *trial) markHealthy(now time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.status == statusStarting {
		t.status, t.healthyAt = statusHealthy, now
		t.job.request()
	}
}

func (t *trial) hasEnded() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.status.isFinal()
}

func (t *trial) owesRejection() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.status == statusRejected && t.delivered.Status != statusRejected
}

// endTrial must be called within an update, which then returns to the published values.
func (c *Client) endTrial(t *trial, status trialStatus, reason string) {
	// The reason is logged, because the server withholds it if it may quote a secret.
	c.warn("A candidate was "+string(status)+". Using the published value", "rollout", t.rollout, "reason", reason)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.status = status
	t.reason = strings.ReplaceAll(reason[:min(len(reason), maxReasonBytes)], "\x00", "\ufffd")
	t.job.request()
}

// startReports sends a report whenever one is needed, until the rollout is no longer offered.
func (c *Client) startReports(t *trial) {
	t.job.request()
	if t.stopReports != nil {
		return
	}
	ctx, cancel := context.WithCancel(c.ctx)
	t.stopReports = cancel
	go func() {
		for t.job.wait(ctx) {
			t.scheduleNextReport(c.clock)
			if t.claimReport() && !c.reportTrial(ctx, t) {
				clock.Sleep(ctx, c.clock, time.Second)
				t.job.request()
			}
		}
	}()
}

func (t *trial) scheduleNextReport(clk clock.Clock) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.hasTimer || t.interval <= 0 || t.status.isFinal() {
		return
	}
	t.hasTimer = true
	clk.AfterFunc(t.interval, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.hasTimer, t.isDue = false, true
		t.job.request()
	})
}

func (t *trial) reportsRegularly() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.interval > 0 && !t.status.isFinal()
}

// claimReport returns whether a report is needed, which the caller must then send.
func (t *trial) claimReport() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	wasDue := t.isDue
	t.isDue = false
	switch {
	case t.interval <= 0 && t.status != statusRejected:
		return false
	case t.status != t.delivered.Status:
		return true
	default:
		return !t.status.isFinal() && (wasDue || t.isUsed.Load() != t.delivered.Used)
	}
}

// reportTrial returns whether a node accepted the report.
func (c *Client) reportTrial(ctx context.Context, t *trial) bool {
	var report trialReport
	isAccepted := c.nodes.postToAny(ctx, "/v1/watch/health", func() any {
		report = c.describeTrial(t)
		return report
	})
	t.mu.Lock()
	defer t.mu.Unlock()
	if !isAccepted {
		t.isDue = true
	} else if !t.delivered.Status.isFinal() {
		t.delivered = report
	}
	return isAccepted
}

func (c *Client) describeTrial(t *trial) trialReport {
	t.mu.Lock()
	defer t.mu.Unlock()
	report := trialReport{
		identity: c.identity,
		Rollout:  t.rollout,
		Attempt:  t.attempt,
		Status:   t.status,
		Used:     t.isUsed.Load(),
		Reason:   t.reason,
	}
	if t.status == statusHealthy {
		report.HealthyMs = (c.clock.Now() - t.healthyAt).Milliseconds()
	}
	if t.isHalted {
		report.UnreadKeys = c.unreadKeys(c.usages.keys(), 0)
	} else {
		report.UnreadKeys = c.unreadKeys(t.keys, 0)
	}
	report.UptimeMs = c.uptimeMs()
	if t.before != nil {
		report.Counters = &reportedCounters{Before: *t.before, Since: t.since()}
	}
	return report
}
