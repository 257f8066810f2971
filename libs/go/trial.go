package guardian

// This file holds the status of a trial, which is this instance's part in one attempt of a rollout. A halted
// rollout that is started again has a new attempt.
//
// A rollout tries new values, the candidates, on some instances before it publishes them. An instance that gets the
// candidates is a holder. A control keeps the published values, and reports its work for comparison.
// trial_reports.go sends the status to the nodes, which decide whether the rollout continues.

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

// maxReasonBytes keeps a reason within the 2,000 characters that the nodes accept.
const maxReasonBytes = 2000

// trialStatus goes from starting to healthy. From either, it can become rejected or dropped, which are final.
type trialStatus string

const (
	// statusStarting means that the service's change listeners have yet to run with the candidates. A control keeps it.
	statusStarting trialStatus = "starting"
	// statusHealthy means that the service has applied the candidates.
	statusHealthy trialStatus = "healthy"
	// statusRejected means that a candidate has failed validation or a listener. This halts the rollout.
	statusRejected trialStatus = "rejected"
	// statusDropped means that the instance has lost contact with the nodes, and has returned to the published values.
	statusDropped trialStatus = "dropped"
)

func (s trialStatus) isFinal() bool { return s == statusRejected || s == statusDropped }

// trial is shared between goroutines. The watcher, which follows a node's event stream, creates it. The service's reads
// and listeners change its status, and a reporter goroutine reports it. To avoid a deadlock, code that needs both
// Client.updateMu, which serializes changes to the client's values, and mu locks them in that order.
type trial struct {
	// These fields never change.
	rollout      string
	attempt      int64
	wakeReporter job // Its request method wakes the reporter goroutine, without blocking.

	// isUsed says that the service has read a candidate or listens to one. It is atomic, so that reads take no lock.
	isUsed atomic.Bool

	// stopReporter is nil while no reporter goroutine runs. Only the watcher accesses it.
	stopReporter context.CancelFunc

	// mu guards all fields below.
	mu sync.Mutex

	status       trialStatus
	endReason    string        // Why the status is rejected or dropped.
	healthySince time.Duration // When the status became healthy, on the client's monotonic clock.

	// The watcher sets these from the node's latest description of the rollout.
	candidateKeys  []string
	isHalted       bool // After a halt, former holders report whether they recover.
	isReporter     bool // In a large app, only some instances report regularly. The others report only a rejection.
	reportInterval time.Duration

	// These count the service's work before and since the trial began. Both are nil if the nodes ask for no counts.
	workBefore     *signals.Counters
	countWorkSince func() signals.Counters

	lastDelivered  trialReport // The last report that a node has accepted.
	isReportDue    bool        // reportInterval has passed, or the last report has failed.
	isTimerRunning bool        // A timer will set isReportDue.
}

func (t *trial) markUsed() {
	if !t.isUsed.Load() {
		t.isUsed.Store(true)
		t.wakeReporter.request()
	}
}

func (t *trial) markHealthy(now time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.status == statusStarting {
		t.status = statusHealthy
		t.healthySince = now
		t.wakeReporter.request()
	}
}

func (t *trial) hasEnded() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.status.isFinal()
}

// endTrial sets a final status. Call it from the function passed to Client.update (state.go), which then replaces the
// candidates with the published values.
func (c *Client) endTrial(t *trial, status trialStatus, reason string) {
	// The reason is also logged here, because the server hides a reason that may quote a secret from its users.
	c.warn("A candidate was "+string(status)+". Using the published value", "rollout", t.rollout, "reason", reason)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.status = status
	t.endReason = fitReason(reason)
	t.wakeReporter.request()
}

// fitReason shortens a reason, and replaces each NUL, which the nodes reject.
func fitReason(reason string) string {
	if len(reason) > maxReasonBytes {
		reason = reason[:maxReasonBytes]
	}
	return strings.ReplaceAll(reason, "\x00", "\ufffd")
}
