package guardian

// This file reports the service's work during a window: the time after a published change in which the nodes watch
// whether the app got worse. Further changes can join an open window. The nodes compare three periods:
//
//   - before: the minutes before the window opened
//   - since: all the time after it opened
//   - recent: the seconds before its latest change, which show whether the service was already failing
//
// The first two omit the warm-up, which is the time just after the start of the process.
//
// The watcher goroutine, which follows a node's event stream, joins and leaves windows. While the instance has joined
// one, a reporter goroutine sends the reports. Client.Close sends a last one.
//
// Times are on the client's monotonic clock. Client.meter keeps samples of the running totals of the service's work,
// and the difference between two samples is the work in that period.

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

// windowOffer is a node's request to report on a window. It arrives in a health event.
type windowOffer struct {
	ID     int64
	AgeMs  millis   // The time since the window opened.
	Change struct { // The latest change in the window.
		Index int64 // Its position in the cluster's log.
		AgeMs millis
	}
	Keys     []string // The changed configs.
	ReportMs millis   // The interval between reports.
	Counters periods  // The lengths of the warm-up, and of the periods before and recent.
}

type window struct {
	// These fields never change.
	id             int64
	workBefore     signals.Counters
	countWorkSince func() signals.Counters

	// mu guards the fields below, which the watcher writes and the reporter reads.
	mu           sync.Mutex
	offer        windowOffer // The latest offer.
	recentWork   signals.Counters
	confirmedAt  time.Duration      // When the offer was last known to be current.
	stopReporter context.CancelFunc // Nil after the instance has left the window.
}

// windowReport is the body of POST /v1/watch/counters. Its three lists are subsets of the offer's keys.
type windowReport struct {
	identity
	Window      int64            `json:"window"`
	Change      int64            `json:"change"`
	UptimeMs    int64            `json:"uptimeMs"`
	Used        []string         `json:"used"`                  // The process has read these, or bound them to a type.
	UnreadKeys  []string         `json:"unreadKeys,omitempty"`  // Their new values wait for a restart.
	StartupKeys []string         `json:"startupKeys,omitempty"` // The process has read these only at startup.
	Counters    reportedCounters `json:"counters"`
}

func (c *Client) handleHealthEvent(data string) error {
	var event struct {
		Window *windowOffer // Nil if the node wants no reports.
	}
	if err := json.Unmarshal([]byte(data), &event); err != nil {
		return errMalformed
	}
	if event.Window != nil && event.Window.ReportMs <= 0 {
		return errMalformed
	}
	if event.Window == nil {
		c.leaveWindow()
	} else {
		c.joinWindow(*event.Window)
	}
	return nil
}

// joinWindow starts reporting on a window, or updates the one that the instance has already joined.
func (c *Client) joinWindow(offer windowOffer) {
	now := c.clock.Now()
	w := c.window.Load()
	if w == nil || w.id != offer.ID {
		c.leaveWindow()
		w = c.newWindow(offer, now)
		c.window.Store(w)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if isNewChange := offer.Change.Index != w.offer.Change.Index; isNewChange {
		w.recentWork = c.countRecentWork(offer, now)
	}
	w.offer = offer
	w.confirmedAt = now
	if w.stopReporter == nil {
		ctx, cancel := context.WithCancel(c.ctx)
		w.stopReporter = cancel
		go c.reportWindowRegularly(ctx, w)
	}
}

func (c *Client) newWindow(offer windowOffer, now time.Duration) *window {
	sampleAtOpening := c.meter.At(now - offer.AgeMs.duration())
	warmUpEndsAt := c.startedAt + offer.Counters.WarmUpMs.duration()
	beforeStartsAt := max(warmUpEndsAt, sampleAtOpening.At-offer.Counters.BeforeMs.duration())
	return &window{
		id:             offer.ID,
		workBefore:     c.meter.Count(beforeStartsAt, sampleAtOpening),
		countWorkSince: c.meter.CountFrom(sampleAtOpening, warmUpEndsAt),
	}
}

func (c *Client) countRecentWork(offer windowOffer, now time.Duration) signals.Counters {
	sampleAtChange := c.meter.At(now - offer.Change.AgeMs.duration())
	recentStartsAt := sampleAtChange.At - offer.Counters.RecentMs.duration()
	return c.meter.Count(recentStartsAt, sampleAtChange)
}

// leaveWindow stops the reports. It keeps the counts, because a node may offer the same window again.
func (c *Client) leaveWindow() {
	w := c.window.Load()
	if w == nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.stopReporter != nil {
		w.stopReporter()
		w.stopReporter = nil
	}
}

// confirm records a heartbeat of the stream, which shows that the offer was still current at that time.
func (w *window) confirm(at time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.confirmedAt = max(w.confirmedAt, at)
}

// reportWindowRegularly is the reporter goroutine. The timer starts before each HTTP request, so that a slow one does
// not stretch the interval.
func (c *Client) reportWindowRegularly(ctx context.Context, w *window) {
	// A job is a wake-up signal: wait blocks until request is called.
	intervalPassed := newJob()
	for ctx.Err() == nil {
		w.mu.Lock()
		stopTimer := c.clock.AfterFunc(w.offer.ReportMs.duration(), intervalPassed.request)
		w.mu.Unlock()
		c.reportWindow(ctx, w)
		intervalPassed.wait(ctx)
		stopTimer()
	}
}

// reportWindow sends one report. A failed one is not repeated, because the next one includes its counts.
func (c *Client) reportWindow(ctx context.Context, w *window) {
	w.mu.Lock()
	offer := w.offer
	recentWork := w.recentWork
	hasLeft := w.stopReporter == nil
	mayHaveClosed := c.clock.Now()-w.confirmedAt >= maxUnconfirmed
	w.mu.Unlock()
	// Without a heartbeat for a minute, the instance could have missed the end of the window.
	if hasLeft || mayHaveClosed {
		return
	}
	c.nodes.postToAny(ctx, "/v1/watch/counters", func() any {
		return windowReport{
			identity:    c.identity,
			Window:      w.id,
			Change:      offer.Change.Index,
			UptimeMs:    c.uptimeMs(),
			Used:        c.usages.usedAmong(offer.Keys),
			UnreadKeys:  c.pendingKeysAmong(offer.Keys),
			StartupKeys: c.startupKeysAmong(offer.Keys),
			Counters:    reportedCounters{Before: w.workBefore, Recent: recentWork, Since: w.countWorkSince()},
		}
	})
}
