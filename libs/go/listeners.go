package guardian

// This file calls the service's listeners after a change, and decides what a listener's failure counts against.
//
// A failure on a candidate, a new value that a rollout is trying, rejects this instance's trial and halts the rollout.
// A failure on a published value is reported to the nodes. A binding is a config that is decoded into a Go type.
//
// notify runs inside Client.update. It queues the rest, and listeners run one at a time on a background goroutine.

import (
	"fmt"
	"slices"
	"sync/atomic"
	"time"
)

// maxListenerTime is the time after which a listener counts as hung.
const maxListenerTime = 30 * time.Second

type listener struct {
	call      func(old, next any) error
	isRemoved atomic.Bool
}

// changeKind says what a bound value has become after a change of its config.
type changeKind int

const (
	// tookCandidate: the value is now a rollout's candidate, which is always valid.
	tookCandidate changeKind = iota
	// tookPublished: the value is now the published one.
	tookPublished
	// keptLastGood: the published value is invalid or deleted, so the value has not changed.
	keptLastGood
	// returnedToLastGood: a candidate has ended while the published value is invalid or deleted.
	returnedToLastGood
)

// change is what one update has done to one binding.
type change struct {
	kind      changeKind
	key       string
	old, next any
	listeners []*listener
	candidate candidate // Only for tookCandidate.
}

// candidate is the text of a config that a trial tries.
type candidate struct {
	trial *trial
	text  string
}

// describeChange compares a binding before and after a change of its config.
func describeChange(before, after *binding) change {
	ch := change{key: after.key, old: before.current, next: after.current, listeners: after.listeners}
	switch {
	case after.trial != nil:
		ch.kind = tookCandidate
		ch.candidate = candidate{trial: after.trial, text: after.candidate.text}
	case after.published.err == nil:
		ch.kind = tookPublished
	case after.current == before.current:
		ch.kind = keptLastGood
	default:
		ch.kind = returnedToLastGood
	}
	return ch
}

// notify calls the listeners of an update. Only then does the update count as applied, and a candidate as healthy.
func (c *Client) notify(old, next *state, changes []change) {
	apply := func() {
		failedKeys := c.deliverAll(changes)
		c.markApplied(old, next, failedKeys)
	}
	hasListeners := func(ch change) bool { return len(ch.listeners) > 0 }
	if slices.ContainsFunc(changes, hasListeners) {
		c.listeners.add(c.saveCacheBeforeReplay)
		c.listeners.add(apply)
	} else {
		// This must still wait for the listeners of earlier updates.
		c.listeners.then(apply)
	}
}

func (c *Client) deliverAll(changes []change) (failedKeys map[string]bool) {
	failedKeys = map[string]bool{}
	for _, ch := range changes {
		if !c.deliver(ch) {
			failedKeys[ch.key] = true
		}
	}
	return failedKeys
}

// deliver reports whether the change was applied without a failure.
func (c *Client) deliver(ch change) bool {
	switch ch.kind {
	case tookCandidate, tookPublished:
		return c.callListeners(ch)
	case returnedToLastGood:
		c.callListeners(ch)
	case keptLastGood:
		// Listeners already have this value.
	}
	c.applied.setFailure(ch.key, failureParse)
	return false
}

// callListeners reports whether all of them succeeded.
func (c *Client) callListeners(ch change) bool {
	hasSucceeded := true
	for _, l := range ch.listeners {
		if l.isRemoved.Load() || c.isClosed.Load() {
			continue
		}
		if err := c.callListener(l, ch); err != nil {
			c.handleListenerError(ch, err)
			hasSucceeded = false
		}
	}
	return hasSucceeded
}

func (c *Client) callListener(l *listener, ch change) (err error) {
	stop := c.clock.AfterFunc(maxListenerTime, func() {
		c.handleListenerError(ch, fmt.Errorf("it has not returned within %v, and blocks all other listeners", maxListenerTime))
	})
	defer stop()
	defer recoverInto(&err)
	return l.call(ch.old, ch.next)
}

// handleListenerError blames the value by what it is now, because a rollout may have ended while the listener ran.
func (c *Client) handleListenerError(ch change, err error) {
	c.warn("A listener failed", "key", ch.key, "error", err)
	c.update(func(next *state) {
		_, currentTrial := next.lookUp(ch.key)
		switch {
		case ch.kind != tookCandidate:
			c.applied.setFailure(ch.key, failureListener)
		case ch.candidate.trial == currentTrial: // The rollout is still running.
			c.endTrial(currentTrial, statusRejected, fmt.Sprintf("%s: A listener failed: %v", ch.key, err))
		case ch.candidate.text == next.config(ch.key).text: // The rollout has published the candidate.
			c.applied.setFailure(ch.key, failureListener)
		default: // The rollout has halted, so the value is no longer in use.
		}
	})
}

// markApplied records that the listeners of an update have returned, and requests the reports that this changes.
func (c *Client) markApplied(old, next *state, failedKeys map[string]bool) {
	c.applied.clearFailures(func(key string) bool { return !failedKeys[key] && hasChanged(old, next, key) })
	c.applied.index.Store(next.index)
	if next.revision != old.revision {
		c.applied.job.request()
	}
	for _, o := range next.offers {
		if o.isHeld {
			o.trial.markHealthy(c.clock.Now())
		}
	}
}
