package guardian

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

const (
	lastCountsTimeout = 500 * time.Millisecond
	rejectionTimeout  = 3 * time.Second
	goodbyeTimeout    = 1500 * time.Millisecond
	maxGoodbyeNodes   = 3
)

// Close sends the last counts and a goodbye, by which the nodes tell a shutdown from a crash. Call it at the end of an
// orderly shutdown, and do not defer it. It waits for the nodes for at most two seconds, or five to deliver a rejection,
// and logs any failure. The published values stay readable, and no more listeners are called.
func (c *Client) Close() {
	isCrash := isPanicking()
	c.closeOnce.Do(func() {
		c.isClosed.Store(true)
		if c.nodes == nil {
			return
		}
		// The stream is still open, because the nodes count the instance as lost from its end until the goodbye.
		c.sendLastReports()
		hasUndeliveredRejection := slices.ContainsFunc(c.state.Load().offers, func(o offer) bool {
			return o.trial.hasUndeliveredRejection()
		})
		// The end of the watcher drops the candidates, which would change the list of pending configs.
		goodbye := c.describeApplied()
		c.cancel()
		// After a crash or an undelivered rejection, the instance must look lost, because that halts a rollout too.
		if !isCrash && !hasUndeliveredRejection {
			if err := c.sayGoodbye(goodbye); err != nil {
				c.warn("No node accepted the goodbye, so this instance will be listed as lost", "error", err)
			}
		}
		_ = c.saveCache() // It logs its failures.
		// The watcher may be stuck in the service's Validate method.
		ctx, cancel := clock.WithTimeout(context.Background(), c.clock, time.Second)
		defer cancel()
		c.stopped.wait(ctx)
	})
}

// sendLastReports reports on each rollout and on the open window, all in parallel. Only a rejection is retried.
func (c *Client) sendLastReports() {
	var reports sync.WaitGroup
	send := func(timeout time.Duration, report func(context.Context)) {
		reports.Go(func() {
			ctx, cancel := clock.WithTimeout(c.ctx, c.clock, timeout)
			defer cancel()
			report(ctx)
		})
	}
	for _, o := range c.state.Load().offers {
		if o.trial.reportsRegularly() {
			send(lastCountsTimeout, func(ctx context.Context) { c.reportTrial(ctx, o.trial) })
			continue
		}
		send(rejectionTimeout, func(ctx context.Context) {
			for ctx.Err() == nil && o.trial.hasUndeliveredRejection() && !c.reportTrial(ctx, o.trial) {
				clock.Sleep(ctx, c.clock, trialRetryDelay)
			}
		})
	}
	if w := c.window.Load(); w != nil {
		send(lastCountsTimeout, func(ctx context.Context) { c.reportWindow(ctx, w) })
	}
	reports.Wait()
}

func (c *Client) sayGoodbye(report appliedReport) (failures error) {
	ctx, cancel := clock.WithTimeout(context.Background(), c.clock, goodbyeTimeout)
	defer cancel()
	report.Leaving = true
	urls := c.nodes.startingAt(c.nodes.current())
	urls = urls[:min(len(urls), maxGoodbyeNodes)]
	for _, node := range urls {
		err := c.nodes.post(ctx, node, appliedPath, report, goodbyeTimeout/time.Duration(len(urls)))
		if err == nil {
			return nil
		}
		failures = errors.Join(failures, err)
	}
	return failures
}

// isPanicking guards against the habit of deferring Close. Unlike recover, it leaves the panic alone.
func isPanicking() bool {
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for {
		frame, hasMore := frames.Next()
		if frame.Function == "runtime.gopanic" {
			return true
		}
		if !hasMore {
			return false
		}
	}
}
