// Package signals counts the work of a service, by which the nodes judge a change.
//
// A [Meter] keeps running totals, and saves a sample of them every second. The work in a period is the difference
// between two samples. Two signals count seconds instead of events: stalls, which are bad while the process is paused,
// and probes, which are bad shortly after a failed health probe. Outcomes are work that the service records by name.
package signals

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"config-guardian.invalid/guardian/internal/clock"
)

const (
	tickInterval = 200 * time.Millisecond
	minStall     = time.Second
	maxSamples   = 601 // Ten minutes, at one sample a second.
	maxOutcomes  = 10
	maxNameUnits = 64
)

// Meter is safe for concurrent use. The service's goroutines add to its totals, and a timer samples them.
type Meter struct {
	clock clock.Clock

	// mu guards the fields below.
	mu               sync.Mutex
	totals           Sample
	history          []Sample      // Oldest first.
	open             []*request    // The incoming requests that are not counted yet.
	probeFailedUntil time.Duration // Until this time of the clock, seconds count as bad for the probes signal.
}

// NewMeter returns a meter that has no history until Start is called.
func NewMeter(c clock.Clock) *Meter {
	return &Meter{clock: c, totals: Sample{outcomes: map[string]Count{}}}
}

// Start samples the totals until ctx ends. It never pauses, because a change is compared with the minutes before it.
func (m *Meter) Start(ctx context.Context) {
	m.totals.At = m.clock.Now()
	m.history = []Sample{m.Now()}
	clock.Every(ctx, m.clock, tickInterval, func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.countTime()
		lastSampleAt := m.history[len(m.history)-1].At
		if m.totals.At-lastSampleAt >= time.Second {
			m.countAbandoned()
			m.history = append(m.history, m.sample())
			m.history = m.history[max(0, len(m.history)-maxSamples):]
		}
	})
}

// countTime adds the time since its last call to the stalls and probes. It runs on every tick, so a long gap means that
// the process was paused or starved of CPU. The caller holds mu.
func (m *Meter) countTime() {
	elapsed := m.clock.Now() - m.totals.At
	if elapsed >= minStall {
		m.totals.stalls.bad += elapsed
	} else {
		m.totals.stalls.good += elapsed
	}
	if m.totals.isProbed {
		failed := min(elapsed, max(0, m.probeFailedUntil-m.totals.At))
		m.totals.probes.bad += failed
		m.totals.probes.good += elapsed - failed
	}
	m.totals.At += elapsed
}

// sample copies the totals. The caller holds mu.
func (m *Meter) sample() Sample {
	m.countTime()
	sample := m.totals
	sample.outcomes = maps.Clone(sample.outcomes)
	return sample
}

// Now returns the current totals.
func (m *Meter) Now() Sample {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.sample()
}

// At returns the last sample at or before a time, or else the oldest one.
func (m *Meter) At(at time.Duration) Sample {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, sample := range slices.Backward(m.history) {
		if sample.At <= at {
			return sample
		}
	}
	return m.history[0]
}

// firstBetween returns the first sample from a time up to last. Without one, it returns last and false.
func (m *Meter) firstBetween(from time.Duration, last Sample) (Sample, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, sample := range m.history {
		if sample.At >= from && sample.At < last.At {
			return sample, true
		}
	}
	return last, false
}

// Count returns the work from a time up to a sample.
func (m *Meter) Count(from time.Duration, last Sample) Counters {
	first, _ := m.firstBetween(from, last)
	return between(first, last)
}

// CountFrom returns a function that counts the work since a sample or since warmUpEndsAt, whichever is later.
// The function keeps its first sample, so it outlasts the history.
func (m *Meter) CountFrom(first Sample, warmUpEndsAt time.Duration) func() Counters {
	var mu sync.Mutex // It guards first and hasWarmUpEnded.
	hasWarmUpEnded := first.At >= warmUpEndsAt
	return func() Counters {
		mu.Lock()
		defer mu.Unlock()
		now := m.Now()
		if !hasWarmUpEnded {
			first, hasWarmUpEnded = m.firstBetween(warmUpEndsAt, now)
		}
		return between(first, now)
	}
}

// Record counts one outcome, or returns the reason why it cannot.
func (m *Meter) Record(name string, hasFailed bool) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	count, isKnown := m.totals.outcomes[name]
	if !isKnown && !isOutcomeName(name) {
		return errors.New("the name must have 1 to 64 printable characters")
	}
	if !isKnown && len(m.totals.outcomes) >= maxOutcomes {
		return errors.New("a client counts at most 10 names. Use one name for each kind of work, without IDs")
	}
	count.add(hasFailed)
	m.totals.outcomes[name] = count
	return nil
}

// isOutcomeName measures the name in UTF-16, as the nodes do.
func isOutcomeName(name string) bool {
	isPrintable := utf8.ValidString(name) && !strings.ContainsFunc(name, unicode.IsControl)
	return isPrintable && name != "" && len(utf16.Encode([]rune(name))) <= maxNameUnits
}
