package guardian

import (
	"slices"
	"sync"
	"time"
)

// manualClock moves only when it is advanced. Each random delay is its minimum plus jitter.
type manualClock struct {
	mu          sync.Mutex
	now, jitter time.Duration
	timers      []*manualTimer // In the order in which they fire.
}

type manualTimer struct {
	at, delay time.Duration
	fire      func()
}

func (c *manualClock) Now() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now
}

func (c *manualClock) Date() time.Time { return time.UnixMilli(1_700_000_000_000).Add(c.Now()) }

func (c *manualClock) Jitter(low, _ time.Duration) time.Duration { return low + c.jitter }

func (c *manualClock) AfterFunc(d time.Duration, f func()) func() {
	c.mu.Lock()
	defer c.mu.Unlock()
	timer := &manualTimer{at: c.now + max(0, d), delay: d, fire: f}
	c.timers = append(c.timers, timer)
	slices.SortStableFunc(c.timers, func(a, b *manualTimer) int { return int(a.at - b.at) })
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.timers = slices.DeleteFunc(c.timers, func(other *manualTimer) bool { return other == timer })
	}
}

func (c *manualClock) hasTimer(delay time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.timers, func(timer *manualTimer) bool { return timer.delay == delay })
}

func (c *manualClock) advance(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	end := c.now + d
	for len(c.timers) > 0 && c.timers[0].at <= end {
		timer := c.timers[0]
		c.timers, c.now = c.timers[1:], timer.at
		c.mu.Unlock()
		timer.fire()
		c.mu.Lock()
	}
	c.now = end
}
