package guardian

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

// windowOffer is the content of a health event.
type windowOffer struct {
	ID     int64
	AgeMs  millis
	Change struct {
		Index int64
		AgeMs millis
	}
	Keys     []string
	ReportMs millis
	Counters periods
}

// window is the time after a published change in which the nodes watch the health of this app.
type window struct {
	id     int64
	before signals.Counters
	since  func() signals.Counters

	mu          sync.Mutex
	offer       windowOffer
	stopReports context.CancelFunc // Nil while the instance has no place in the window.
	recent      signals.Counters
	confirmedAt time.Duration
}

type windowReport struct {
	identity
	Window      int64            `json:"window"`
	Change      int64            `json:"change"`
	UptimeMs    int64            `json:"uptimeMs"`
	Used        []string         `json:"used"`
	UnreadKeys  []string         `json:"unreadKeys,omitempty"`
	StartupKeys []string         `json:"startupKeys,omitempty"`
	Counters    reportedCounters `json:"counters"`
}

func (c *Client) handleHealthEvent(data string) error {
	var event struct {
		Window            *windowOffer
		AcceptsUnreadKeys bool
	}
	if json.Unmarshal([]byte(data), &event) != nil || (event.Window != nil && event.Window.ReportMs <= 0) {
		return errMalformed
	}
	c.acceptsUnreadKeys.Store(event.AcceptsUnreadKeys)
	if event.Window == nil {
		c.leaveWindow()
	} else {
		c.joinWindow(*event.Window)
	}
	return nil
}

func (c *Client) joinWindow(o windowOffer) {
	now := c.clock.Now()
	w := c.window.Load()
	if w == nil || w.id != o.ID {
		c.leaveWindow()
		split := c.meter.At(now - o.AgeMs.duration())
		warmAt := c.startedAt + o.Counters.WarmUpMs.duration()
		before := c.meter.Count(max(warmAt, split.At-o.Counters.BeforeMs.duration()), split)
		w = &window{id: o.ID, before: before, since: c.meter.CountFrom(split, warmAt)}
		c.window.Store(w)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.offer.Change.Index != o.Change.Index {
		last := c.meter.At(now - o.Change.AgeMs.duration())
		w.recent = c.meter.Count(last.At-o.Counters.RecentMs.duration(), last)
	}
	w.offer, w.confirmedAt = o, now
	if w.stopReports == nil {
		ctx, cancel := context.WithCancel(c.ctx)
		w.stopReports = cancel
		go c.reportWindowRegularly(ctx, w)
	}
}

// leaveWindow keeps the counts, because the instance may get a place in the same window again.
func (c *Client) leaveWindow() {
	w := c.window.Load()
	if w == nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.stopReports != nil {
		w.stopReports()
		w.stopReports = nil
	}
}

func (w *window) confirm(at time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.confirmedAt = max(w.confirmedAt, at)
}

func (c *Client) reportWindowRegularly(ctx context.Context, w *window) {
	due := newJob()
	for ctx.Err() == nil {
		w.mu.Lock()
		stop := c.clock.AfterFunc(w.offer.ReportMs.duration(), due.request)
		w.mu.Unlock()
		c.reportWindow(ctx, w)
		due.wait(ctx)
		stop()
	}
}

func (c *Client) reportWindow(ctx context.Context, w *window) {
	w.mu.Lock()
	o, recent := w.offer, w.recent
	isCurrent := w.stopReports != nil && c.clock.Now()-w.confirmedAt < maxUnconfirmed
	w.mu.Unlock()
	if !isCurrent {
		return
	}
	c.nodes.postToAny(ctx, "/v1/watch/counters", func() any {
		return windowReport{
			identity:    c.identity,
			Window:      w.id,
			Change:      o.Change.Index,
			UptimeMs:    c.uptimeMs(),
			Used:        c.usages.filter(o.Keys),
			UnreadKeys:  c.unreadKeys(o.Keys, 0),
			StartupKeys: c.startupKeys(o.Keys),
			Counters:    reportedCounters{Before: w.before, Recent: recent, Since: w.since()},
		}
	})
}
