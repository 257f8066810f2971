package guardian

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

const maxListenerTime = 30 * time.Second

type listener struct {
	call      func(old, next any) error
	isRemoved atomic.Bool
}

// change is a binding just after its config has changed.
type change struct {
	binding
	old       any
	isInvalid bool
}

// notify calls the listeners of an update. Only then does the update count as applied, and a candidate as healthy.
func (c *Client) notify(old, next *state, changes []change) {
	finish := func() {
		failed := map[string]bool{}
		for _, ch := range changes {
			if !c.deliver(ch) {
				failed[ch.key] = true
			}
		}
		c.applied.clearFailures(func(key string) bool { return !failed[key] && hasChanged(old, next, key) })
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
	for _, ch := range changes {
		if len(ch.listeners) > 0 {
			c.listeners.add(finish)
			return
		}
	}
	c.listeners.then(finish)
}

// deliver reports whether the change was applied without a failure.
func (c *Client) deliver(ch change) bool {
	isApplied := !ch.isInvalid
	// An invalid value changes nothing for listeners, unless it ends a candidate.
	if !ch.isInvalid || ch.current != ch.old {
		for _, l := range ch.listeners {
			if err := c.callListener(l, ch); err != nil {
				c.handleListenerError(ch, err)
				isApplied = false
			}
		}
	}
	if ch.isInvalid {
		c.applied.setFailure(ch.key, failureParse)
	}
	return isApplied
}

func (c *Client) callListener(l *listener, ch change) (err error) {
	if l.isRemoved.Load() || c.listeners.isClosed.Load() {
		return nil
	}
	stop := c.clock.AfterFunc(maxListenerTime, func() {
		c.handleListenerError(ch, fmt.Errorf("it has not returned within %v, and blocks all other listeners", maxListenerTime))
	})
	defer stop()
	defer recoverInto(&err)
	return l.call(ch.old, ch.current)
}

func (c *Client) handleListenerError(ch change, err error) {
	c.warn("A listener failed", "key", ch.key, "error", err)
	c.update(func(next *state) {
		// The rollout may have finished or halted while the listener ran.
		_, t := next.lookUp(ch.key)
		switch {
		case ch.trial != nil && ch.trial == t:
			c.endTrial(t, statusRejected, fmt.Sprintf("%s: A listener failed: %v", ch.key, err))
		case ch.trial == nil || ch.candidate.text == next.config(ch.key).text:
			c.applied.setFailure(ch.key, failureListener)
		}
	})
}

// queue runs tasks in order, outside the stream's goroutine, so that a slow listener never delays the values.
type queue struct {
	mu       sync.Mutex
	tasks    []func() // The first one is running.
	isClosed atomic.Bool
}

func (q *queue) add(task func()) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.tasks = append(q.tasks, task)
	if len(q.tasks) == 1 {
		go q.run(task)
	}
}

// then runs a quick task after all others, in this goroutine if there are none.
func (q *queue) then(task func()) {
	q.mu.Lock()
	isIdle := len(q.tasks) == 0
	q.mu.Unlock()
	if isIdle {
		task()
	} else {
		q.add(task)
	}
}

// run defers its successor, because a listener in a test may end the goroutine with t.Fatal.
func (q *queue) run(task func()) {
	defer func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		q.tasks[0] = nil
		if q.tasks = q.tasks[1:]; len(q.tasks) > 0 {
			go q.run(q.tasks[0])
		}
	}()
	task()
}
