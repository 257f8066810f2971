package guardian

// This file provides the parts of the client's reports that concern restarts: the configs whose new values wait for
// one, and the baseline, which is the work that the restarted process is compared with.
//
// A startup config is one that the service has read only in its first minute (startupTime), and has no listener for. It
// is pending while the text that was last read differs from the current one. Reports list the pending configs as
// unreadKeys. usage.go records the reads, and does all the locking, so any goroutine may ask for these lists.
//
// A point in time is a Duration on the monotonic c.clock, which the meter uses too.

import (
	"context"
	"slices"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
	"config-guardian.invalid/guardian/internal/signals"
)

const (
	// pendingDelay gives a service that reads on every request the time to read a new value.
	pendingDelay         = 3 * time.Second
	pendingCheckInterval = time.Second
	maxUnreadKeyBytes    = 8 << 10

	// The baseline covers the last baselineLength, without the first baselineWarmUp of the process.
	baselineWarmUp = 30 * time.Second
	baselineLength = 10 * time.Minute
)

// watchPendingRestarts requests a report whenever the list of configs that wait for a restart changes.
func (c *Client) watchPendingRestarts(ctx context.Context) {
	// The startup is counted from now, because the service cannot read anything while Connect waits for a node.
	c.startupEndsAt = c.clock.Now() + startupTime
	// A state is a snapshot of the values (see state.go), and only the first read of a config in each one is recorded.
	// An empty update at the end of the startup makes a new state, so that the next read is recorded as a later one.
	stop := c.clock.AfterFunc(startupTime, func() { c.update(func(*state) {}) })
	context.AfterFunc(ctx, stop)

	clock.Every(ctx, c.clock, pendingCheckInterval, func() {
		// c.applied sends the reports on which values this process has applied. See applied.go.
		c.applied.checkUnreadKeys(c.overdueKeys(), c.clock.Now())
	})
}

// overdueKeys returns all configs that have been pending for at least pendingDelay.
func (c *Client) overdueKeys() []string { return c.keysPendingFor(pendingDelay, c.usages.keys()) }

// pendingKeysAmong returns those of the keys that are pending now.
func (c *Client) pendingKeysAmong(keys []string) []string { return c.keysPendingFor(0, keys) }

// keysPendingFor returns those of the keys that have been pending for at least minAge. A config's age is counted from
// the first check that finds it pending.
func (c *Client) keysPendingFor(minAge time.Duration, keys []string) []string {
	if c.options.DisableRollouts {
		return nil
	}
	s := c.state.Load()
	now := c.clock.Now()
	var pending []string
	for _, key := range keys {
		u := c.usages.get(key)
		if u == nil {
			continue
		}
		if age, isPending := u.checkPending(s, key, now); isPending && age >= minAge {
			pending = append(pending, key)
		}
	}
	return limitKeys(pending)
}

// startupKeysAmong returns those of the keys that are startup configs. That is known only after the startup.
func (c *Client) startupKeysAmong(keys []string) []string {
	if c.isStartingUp() {
		return nil
	}
	s := c.state.Load()
	var startup []string
	for _, key := range keys {
		if u := c.usages.get(key); u != nil && u.isReadOnlyAtStartup() && !s.hasListener(key) {
			startup = append(startup, key)
		}
	}
	return limitKeys(startup)
}

// limitKeys sorts the keys, and keeps as many as the nodes accept.
func limitKeys(keys []string) []string {
	slices.Sort(keys)
	size := 0
	for i, key := range keys {
		size += len(key)
		if i == maxKeys || size > maxUnreadKeyBytes {
			return keys[:i]
		}
	}
	return keys
}

// baseline counts this process's recent work. After a restart, the nodes compare the new process's work with it.
func (c *Client) baseline() *signals.Counters {
	// This is a sample of the running totals of the work, with its time in At.
	now := c.meter.Now()
	counters := c.meter.Count(max(c.startedAt+baselineWarmUp, now.At-baselineLength), now)
	return &counters
}
