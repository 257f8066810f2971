// Package clock is the SDK's only source of time and jitter, so that tests can replace both.
package clock

import (
	"context"
	"math/rand/v2"
	"time"
)

// Clock tells the time and runs timers.
type Clock interface {
	// Now returns the monotonic time since an arbitrary origin.
	Now() time.Duration
	// Date returns the wall-clock time, for stored timestamps.
	Date() time.Time
	// AfterFunc calls f in another goroutine after d, unless stop is called first.
	AfterFunc(d time.Duration, f func()) (stop func())
	// Jitter returns a random duration in [low, high).
	Jitter(low, high time.Duration) time.Duration
}

type system struct{}

var origin = time.Now()

func (system) Now() time.Duration { return time.Since(origin) }

func (system) Date() time.Time { return time.Now() }

func (system) Jitter(low, high time.Duration) time.Duration { return low + rand.N(high-low) }

func (system) AfterFunc(d time.Duration, f func()) func() {
	timer := time.AfterFunc(d, f)
	return func() { timer.Stop() }
}

type contextKey struct{}

// NewContext returns a context that makes Connect use c.
func NewContext(ctx context.Context, c Clock) context.Context {
	return context.WithValue(ctx, contextKey{}, c)
}

// FromContext returns the context's clock, or else the system's.
func FromContext(ctx context.Context) Clock {
	if c, ok := ctx.Value(contextKey{}).(Clock); ok {
		return c
	}
	return system{}
}

// WithTimeout is like context.WithTimeout, but uses c.
func WithTimeout(ctx context.Context, c Clock, d time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	stop := c.AfterFunc(d, func() { cancel(context.DeadlineExceeded) })
	return ctx, func() {
		stop()
		cancel(nil)
	}
}

// Sleep waits for d. It returns false if ctx ends first.
func Sleep(ctx context.Context, c Clock, d time.Duration) bool {
	if d > 0 {
		timeout, cancel := WithTimeout(ctx, c, d)
		defer cancel()
		<-timeout.Done()
	}
	return ctx.Err() == nil
}

// Every calls f repeatedly, with pauses of d, until ctx ends.
func Every(ctx context.Context, c Clock, d time.Duration, f func()) {
	c.AfterFunc(d, func() {
		if ctx.Err() == nil {
			f()
			Every(ctx, c, d, f)
		}
	})
}
