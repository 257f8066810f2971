package guardian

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

	baselineWarmUp = 30 * time.Second
	baselineLength = 10 * time.Minute
)

// watchPendingRestarts requests a report whenever the list of configs that wait for a restart changes.
func (c *Client) watchPendingRestarts(ctx context.Context) {
	// The startup is counted from now, because the service cannot read anything while Connect waits for a node.
	c.startupEndsAt = c.clock.Now() + startupTime
	// Only the first read from each state is noted, so the reads after the startup need a new state.
	stop := c.clock.AfterFunc(startupTime, func() { c.update(func(*state) {}) })
	context.AfterFunc(ctx, stop)

	clock.Every(ctx, c.clock, pendingCheckInterval, func() {
		keys := c.unreadKeys(c.usages.keys(), pendingDelay)
		c.applied.checkUnreadKeys(keys, c.clock.Now())
	})
}

// unreadKeys returns those of the keys that have been pending for minAge, as far as a report may list them.
func (c *Client) unreadKeys(keys []string, minAge time.Duration) []string {
	s, now := c.state.Load(), c.clock.Now()
	var unread []string
	for _, key := range keys {
		if u := c.usages.get(key); u != nil {
			if age, isPending := u.checkPending(s, key, now); isPending && age >= minAge {
				unread = append(unread, key)
			}
		}
	}
	if !c.acceptsUnreadKeys.Load() {
		return nil
	}
	return limitKeys(unread)
}

// startupKeys returns those of the keys that the process has read only at its startup, once that is over.
func (c *Client) startupKeys(keys []string) []string {
	if c.isStartingUp() || !c.acceptsUnreadKeys.Load() {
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

// baseline is the work with the old values, with which the nodes compare the work after a restart.
func (c *Client) baseline() *signals.Counters {
	now := c.meter.Now()
	counters := c.meter.Count(max(c.startedAt+baselineWarmUp, now.At-baselineLength), now)
	return &counters
}
