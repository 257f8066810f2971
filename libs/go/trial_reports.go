package guardian

// This file decides when to report a trial, which is this instance's part in one run (attempt) of a rollout. trial.go
// defines its fields and statuses. The statuses rejected and dropped are final: the instance has given up the
// candidates. In a large app, only the trials with isReporter report regularly.
//
// Each trial has one reporter goroutine. It reports when the status changes, when the service first uses a candidate,
// and at the interval that the nodes ask for. Client.Close sends a last report from another goroutine.
// Each function locks trial.mu itself, and none holds it during a request.

import (
	"context"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
	"config-guardian.invalid/guardian/internal/signals"
)

const trialRetryDelay = time.Second

// trialReport is the body of POST /v1/watch/health. Used says that the service has read a candidate, or listens to one.
type trialReport struct {
	identity
	Rollout    string            `json:"rollout"`
	Attempt    int64             `json:"attempt"`
	Status     trialStatus       `json:"status"`
	Used       bool              `json:"used"`
	UptimeMs   int64             `json:"uptimeMs"`
	HealthyMs  int64             `json:"healthyMs"`
	Reason     string            `json:"reason,omitempty"`
	UnreadKeys []string          `json:"unreadKeys,omitempty"` // The configs whose new values wait for a restart.
	Counters   *reportedCounters `json:"counters,omitempty"`
}

// reportedCounters is the service's work before and since a trial or a window began. A window is the time after
// published changes in which the nodes watch the service's health. Only it has Recent: the work just before its latest
// change.
type reportedCounters struct {
	Before signals.Counters `json:"before"`
	Recent signals.Counters `json:"recent,omitzero"`
	Since  signals.Counters `json:"since"`
}

// startReporter wakes the trial's reporter goroutine, and starts it if necessary. Only the watcher goroutine, which
// reads the event stream, calls it, so stopReporter needs no lock.
func (c *Client) startReporter(t *trial) {
	t.wakeReporter.request()
	if t.stopReporter != nil {
		return
	}
	ctx, cancel := context.WithCancel(c.ctx)
	t.stopReporter = cancel
	go c.runReporter(ctx, t)
}

func (c *Client) runReporter(ctx context.Context, t *trial) {
	for t.wakeReporter.wait(ctx) {
		t.startIntervalTimer(c.clock)
		if !t.claimReport() {
			continue
		}
		if isAccepted := c.reportTrial(ctx, t); !isAccepted {
			clock.Sleep(ctx, c.clock, trialRetryDelay)
			t.wakeReporter.request()
		}
	}
}

// startIntervalTimer makes the next regular report due after the interval, unless a timer is already running.
func (t *trial) startIntervalTimer(clk clock.Clock) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.isTimerRunning || !t.isReporter || t.status.isFinal() {
		return
	}
	t.isTimerRunning = true
	clk.AfterFunc(t.reportInterval, func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.isTimerRunning = false
		t.isReportDue = true
		t.wakeReporter.request()
	})
}

// claimReport returns whether a report is needed. It clears isReportDue, so the caller must then send the report.
func (t *trial) claimReport() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	wasDue := t.isReportDue
	t.isReportDue = false

	// An instance that does not report regularly still reports a rejection, because that halts the rollout.
	if !t.isReporter && t.status != statusRejected {
		return false
	}
	if t.status != t.lastDelivered.Status {
		return true
	}
	if t.status.isFinal() {
		return false // A final status is reported only once.
	}
	hasUseChanged := t.isUsed.Load() != t.lastDelivered.Used
	return wasDue || hasUseChanged
}

func (t *trial) reportsRegularly() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.isReporter && !t.status.isFinal()
}

func (t *trial) hasUndeliveredRejection() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.status == statusRejected && t.lastDelivered.Status != statusRejected
}

// reportTrial sends one report, and returns whether a node accepted it.
func (c *Client) reportTrial(ctx context.Context, t *trial) bool {
	// The report is built again for each node that is tried, so that it is current.
	var report trialReport
	isAccepted := c.nodes.postToAny(ctx, "/v1/watch/health", func() any {
		report = c.describeTrial(t)
		return report
	})
	t.mu.Lock()
	defer t.mu.Unlock()
	if !isAccepted {
		t.isReportDue = true
		return false
	}
	// During Close, two reports can be in flight. An older one must not replace a delivered final status.
	if !t.lastDelivered.Status.isFinal() {
		t.lastDelivered = report
	}
	return true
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
		Reason:   t.endReason,
	}
	if t.status == statusHealthy {
		report.HealthyMs = (c.clock.Now() - t.healthySince).Milliseconds()
	}
	relevantKeys := t.candidateKeys
	if t.isHalted {
		// A halted rollout no longer lists its candidates, so any config may matter.
		relevantKeys = c.usages.keys()
	}
	report.UnreadKeys = c.pendingKeysAmong(relevantKeys)
	report.UptimeMs = c.uptimeMs()
	if t.workBefore != nil {
		report.Counters = &reportedCounters{Before: *t.workBefore, Since: t.countWorkSince()}
	}
	return report
}
