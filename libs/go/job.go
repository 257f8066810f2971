package guardian

import (
	"context"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

const jobRetryDelay = 10 * time.Second

// job wakes a background goroutine. Requests that arrive before it runs are merged. A nil job ignores them.
type job chan struct{}

func newJob() job { return make(job, 1) }

func (j job) request() {
	select {
	case j <- struct{}{}:
	default:
	}
}

func (j job) discardRequest() {
	select {
	case <-j:
	default:
	}
}

// wait returns false once ctx has ended.
func (j job) wait(ctx context.Context) bool {
	select {
	case <-j:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// serve calls work after each request and a delay, and retries until it succeeds.
func (j job) serve(ctx context.Context, clk clock.Clock, delay func() time.Duration, work func() error) {
	for j.wait(ctx) {
		for pause := delay(); clock.Sleep(ctx, clk, pause); pause = jobRetryDelay {
			j.discardRequest() // This run also serves the requests that arrived during the pause.
			if work() == nil {
				break
			}
		}
	}
}
