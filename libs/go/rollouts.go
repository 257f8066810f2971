package guardian

// This file decides which candidates the instance uses. A candidate is a new value that a rollout tries on some
// instances before it publishes it.
//
// A node lists the running rollouts in each candidates event of the watch stream, which the watcher goroutine reads.
// Each rollout that has picked this instance, as a holder or as a control, becomes an offer, with a trial that tracks
// its status (see trial.go). The instance holds an offer's candidates until the offer is withdrawn, one of them fails,
// or no event or heartbeat has confirmed them for a minute.
//
// A point in time is a time.Duration on the client's monotonic clock. state.go defines the state that the service
// reads.

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

const (
	// maxUnconfirmed is the time without a confirmation after which the instance could have missed a halt.
	maxUnconfirmed = time.Minute
	maxEndedTrials = 100
)

// rollout is an entry of a candidates event. Its cuts say which instances of each app are picked (see rank.go). After a
// halt, it is still listed for a while, so that its former holders report whether they recover.
type rollout struct {
	ID         string
	Attempt    int64 // It differs when a halted rollout is started again.
	Everyone   bool  // All instances are picked, whatever the cuts are.
	Halted     bool
	Cuts       []appCut
	ReportMs   millis
	Counters   *periods // Nil if the cluster is too old to compare counts.
	Candidates []item
}

func (r rollout) isMalformed() bool { return slices.ContainsFunc(r.Candidates, item.isMalformed) }

// periods are the lengths of time for which the nodes want the service's work counted, in a trial or in a window. A
// window is the time after published changes in which the nodes watch the service's health.
type periods struct {
	WarmUpMs millis // The start of the process, which is left out.
	BeforeMs millis // The time before a trial or window.
	RecentMs millis // The time before a window's latest change.
}

// offer is a rollout that has picked this instance. Without candidates, the instance is a control, and only reports.
type offer struct {
	trial      *trial
	candidates map[string]string // The JSON text of each candidate, by key.
	isHeld     bool              // Whether reads return the candidates.
}

func (o offer) hasUnpublishedCandidate(s *state) bool {
	for key, text := range o.candidates {
		if text != s.config(key).published {
			return true
		}
	}
	return false
}

// rollouts turns candidates events into offers. Only the watcher goroutine accesses its fields, so it has no lock.
type rollouts struct {
	*Client
	endedTrials   []*trial      // A node that lags behind may offer one of these again.
	confirmedAt   time.Duration // The clock's time at which the offers were last known to be current.
	stopDropTimer func()

	// These describe the last unpublished candidate that the instance was offered.
	lastCandidateAt         time.Duration
	workBeforeLastCandidate *signals.Counters
}

func (r *rollouts) handleEvent(data string) error {
	var event struct {
		Index    int64
		Rollouts []rollout
	}
	if err := json.Unmarshal([]byte(data), &event); err != nil {
		return errMalformed
	}
	if event.Rollouts == nil || slices.ContainsFunc(event.Rollouts, rollout.isMalformed) {
		return errMalformed
	}
	r.confirm(r.clock.Now())
	r.replaceOffers(event.Index, event.Rollouts)
	return nil
}

// replaceOffers also advances the state's log index, unless that is already higher.
func (r *rollouts) replaceOffers(index int64, entries []rollout) {
	previous := r.state.Load()
	if len(entries) == 0 && len(previous.offers) == 0 {
		return
	}
	r.rememberLastCandidate(previous)
	var offers []offer
	for _, entry := range entries {
		if entry.hasPicked(r.identity) {
			offers = append(offers, r.toOffer(entry, r.trialFor(entry, previous)))
		}
	}
	r.update(func(next *state) {
		next.offers = offers
		next.index = max(next.index, index)
	})
	for _, o := range offers {
		r.startReporter(o.trial)
	}
	for _, old := range previous.offers {
		isStillOffered := slices.ContainsFunc(offers, func(o offer) bool { return o.trial == old.trial })
		if !isStillOffered {
			r.retire(old.trial)
		}
	}
}

// rememberLastCandidate keeps the counts from before the current candidate, for startCounting to reuse.
func (r *rollouts) rememberLastCandidate(s *state) {
	for _, o := range s.offers {
		if o.hasUnpublishedCandidate(s) {
			r.lastCandidateAt = r.clock.Now()
			r.workBeforeLastCandidate = o.trial.workBefore
		}
	}
}

// trialFor returns the existing trial of this attempt, or else a new one.
func (r *rollouts) trialFor(entry rollout, s *state) *trial {
	known := slices.Clone(r.endedTrials)
	for _, o := range s.offers {
		known = append(known, o.trial)
	}
	for _, t := range known {
		if t.rollout == entry.ID && t.attempt == entry.Attempt {
			return t
		}
	}
	return &trial{rollout: entry.ID, attempt: entry.Attempt, status: statusStarting, wakeReporter: newJob()}
}

// toOffer also copies the entry's settings into the trial.
func (r *rollouts) toOffer(entry rollout, t *trial) offer {
	candidates := map[string]string{}
	for _, candidate := range entry.Candidates {
		candidates[candidate.Key] = string(candidate.Content)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.candidateKeys = slices.Collect(maps.Keys(candidates))
	t.isHalted = entry.Halted
	t.isReporter = entry.wantsRegularReports(r.identity)
	t.reportInterval = entry.ReportMs.duration()
	// Counting starts once for each trial, with the first entry that asks for counts.
	if entry.Counters != nil && t.workBefore == nil {
		r.startCounting(t, *entry.Counters)
	}
	return offer{trial: t, candidates: candidates}
}

// startCounting counts the work before the trial, and starts counting the work since. Call it with t.mu locked.
func (r *rollouts) startCounting(t *trial, p periods) {
	sampleNow := r.meter.Now()
	warmUpEndsAt := r.startedAt + p.WarmUpMs.duration()
	beforeStartsAt := max(warmUpEndsAt, sampleNow.At-p.BeforeMs.duration())
	workBefore := r.meter.Count(beforeStartsAt, sampleNow)
	// If that period overlaps an earlier candidate, its failures would look normal. The counts from before that
	// candidate are used instead.
	if r.workBeforeLastCandidate != nil && r.lastCandidateAt > beforeStartsAt {
		workBefore = *r.workBeforeLastCandidate
	}
	t.workBefore = &workBefore
	t.countWorkSince = r.meter.CountFrom(sampleNow, warmUpEndsAt)
}

// retire stops the reports of a trial that is no longer offered.
func (r *rollouts) retire(t *trial) {
	t.stopReporter()
	t.stopReporter = nil
	if t.hasEnded() && !slices.Contains(r.endedTrials, t) {
		r.endedTrials = append(r.endedTrials, t)
		if len(r.endedTrials) > maxEndedTrials {
			r.endedTrials = r.endedTrials[1:]
		}
	}
}

// confirm records that the offers were current at a time, and restarts the timer that drops the candidates.
func (r *rollouts) confirm(at time.Duration) {
	r.confirmedAt = max(r.confirmedAt, at)
	dropAt := r.confirmedAt + maxUnconfirmed
	r.stopDropTimer()
	r.stopDropTimer = r.clock.AfterFunc(dropAt-r.clock.Now(), r.dropCandidates)
}

// dropCandidates runs on a timer's goroutine.
func (c *Client) dropCandidates() {
	c.update(func(next *state) {
		for _, o := range next.offers {
			if o.isHeld {
				c.endTrial(o.trial, statusDropped, "No node has confirmed it for 60 s.")
			}
		}
	})
}

// chooseCandidates holds all candidates of an offer, or none if one of them is invalid or the trial has ended.
// It runs inside Client.update, on any goroutine.
func (c *Client) chooseCandidates(next *state) {
	for i := range next.offers {
		o := &next.offers[i]
		c.validateCandidates(o, next.bindings)
		o.isHeld = len(o.candidates) > 0 && !o.trial.hasEnded()
		// A rollout waits until the trial is used, which normally means that the service has read a candidate.
		if o.isHeld && !o.hasUnpublishedCandidate(next) {
			o.trial.markUsed() // There is nothing new to read.
		}
	}
}

// validateCandidates decodes each candidate into the types that the service reads its config as. There is one binding
// for each key and type (see value.go). A failure rejects the trial.
func (c *Client) validateCandidates(o *offer, bindings []binding) {
	for i := range bindings {
		b := &bindings[i]
		text, hasCandidate := o.candidates[b.key]
		if !hasCandidate || o.trial.hasEnded() {
			continue
		}
		b.candidate = b.load(text)
		if b.candidate.err != nil {
			c.endTrial(o.trial, statusRejected, fmt.Sprintf("%s: Validation failed: %v", b.key, b.candidate.err))
		}
	}
}
