package guardian

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"config-guardian.invalid/guardian/internal/signals"
)

const (
	// maxUnconfirmed is the time without a current stream after which the instance could have missed a halt.
	maxUnconfirmed = time.Minute
	maxEndedTrials = 100
)

// rollout is an entry of a candidates event.
type rollout struct {
	ID       string
	Attempt  int64
	Everyone bool
	Halted   bool
	Cuts     []struct {
		App       string
		Cut       int64
		ReportCut *int64
	}
	ReportMs   millis
	Counters   *periods
	Candidates []item
}

// periods are the lengths of time that the nodes want counted.
type periods struct{ WarmUpMs, BeforeMs, RecentMs millis }

// offer is a rollout that has picked this instance. Without candidates, the instance is a control, and only reports.
type offer struct {
	trial      *trial
	candidates map[string]string
	isHeld     bool
}

// isUnpublished reports whether a candidate differs from the published value.
func (o offer) isUnpublished(s *state) bool {
	for key, text := range o.candidates {
		if text != s.config(key).published {
			return true
		}
	}
	return false
}

// rollouts turns the stream's events into offers. Its fields belong to the watcher's goroutine.
type rollouts struct {
	*Client
	ended       []*trial // A node that lags behind may offer one of these again.
	confirmedAt time.Duration
	stopExpiry  func()
	// Failures under an earlier candidate must not look normal, so the counts from before it are reused.
	lastHeldAt     time.Duration
	beforeLastHeld *signals.Counters
}

func (r *rollouts) handleEvent(data string) error {
	var event struct {
		Index    int64
		Rollouts []rollout
	}
	isMalformed := func(entry rollout) bool { return slices.ContainsFunc(entry.Candidates, item.isMalformed) }
	if json.Unmarshal([]byte(data), &event) != nil || event.Rollouts == nil || slices.ContainsFunc(event.Rollouts, isMalformed) {
		return errMalformed
	}
	r.confirm(r.clock.Now())
	r.offer(event.Index, event.Rollouts)
	return nil
}

// offer replaces all offers.
func (r *rollouts) offer(index int64, entries []rollout) {
	s := r.state.Load()
	if len(entries) == 0 && len(s.offers) == 0 {
		return
	}
	known := slices.Clone(r.ended)
	for _, o := range s.offers {
		known = append(known, o.trial)
		if o.isUnpublished(s) {
			r.lastHeldAt, r.beforeLastHeld = r.clock.Now(), o.trial.before
		}
	}
	var offers []offer
	for _, entry := range entries {
		if isPicked, interval := entry.placeOf(r.identity); isPicked {
			offers = append(offers, r.toOffer(entry, interval, known))
		}
	}
	r.update(func(next *state) {
		next.offers = offers
		next.index = max(next.index, index)
	})
	for _, o := range offers {
		r.startReports(o.trial)
	}
	for _, old := range s.offers {
		if !slices.ContainsFunc(offers, func(o offer) bool { return o.trial == old.trial }) {
			r.retire(old.trial)
		}
	}
}

func (r *rollouts) toOffer(entry rollout, interval time.Duration, known []*trial) offer {
	o := offer{candidates: map[string]string{}}
	for _, candidate := range entry.Candidates {
		o.candidates[candidate.Key] = string(candidate.Content)
	}
	if i := slices.IndexFunc(known, func(t *trial) bool { return t.rollout == entry.ID && t.attempt == entry.Attempt }); i >= 0 {
		o.trial = known[i]
	} else {
		o.trial = &trial{rollout: entry.ID, attempt: entry.Attempt, status: statusStarting, job: newJob()}
	}
	t := o.trial
	t.mu.Lock()
	defer t.mu.Unlock()
	t.interval = interval
	t.keys, t.isHalted = slices.Collect(maps.Keys(o.candidates)), entry.Halted
	if entry.Counters != nil && t.before == nil {
		r.startCounting(t, *entry.Counters)
	}
	return o
}

func (r *rollouts) startCounting(t *trial, p periods) {
	now := r.meter.Now()
	warmAt := r.startedAt + p.WarmUpMs.duration()
	from := max(warmAt, now.At-p.BeforeMs.duration())
	before := r.meter.Count(from, now)
	if r.beforeLastHeld != nil && r.lastHeldAt > from {
		before = *r.beforeLastHeld
	}
	t.before, t.since = &before, r.meter.CountFrom(now, warmAt)
}

func (r *rollouts) retire(t *trial) {
	t.stopReports()
	t.stopReports = nil
	if t.hasEnded() && !slices.Contains(r.ended, t) {
		r.ended = append(r.ended, t)
		r.ended = r.ended[max(0, len(r.ended)-maxEndedTrials):]
	}
}

// confirm postpones the return to the published values.
func (r *rollouts) confirm(at time.Duration) {
	r.confirmedAt = max(r.confirmedAt, at)
	r.stopExpiry()
	r.stopExpiry = r.clock.AfterFunc(r.confirmedAt+maxUnconfirmed-r.clock.Now(), func() {
		r.update(func(next *state) {
			for _, o := range next.offers {
				if o.isHeld {
					r.endTrial(o.trial, statusDropped, "No node has confirmed it for 60 s.")
				}
			}
		})
	})
}

// chooseCandidates holds all candidates of a rollout, or none if one of them is invalid or the trial has ended.
func (c *Client) chooseCandidates(next *state) {
	for i := range next.offers {
		o := &next.offers[i]
		for j := range next.bindings {
			b := &next.bindings[j]
			if text, ok := o.candidates[b.key]; ok && !o.trial.hasEnded() {
				if b.candidate = b.load(text); b.candidate.err != nil {
					c.endTrial(o.trial, statusRejected, fmt.Sprintf("%s: Validation failed: %v", b.key, b.candidate.err))
				}
			}
		}
		o.isHeld = len(o.candidates) > 0 && !o.trial.hasEnded()
		if o.isHeld && !o.isUnpublished(next) {
			o.trial.markUsed() // There is nothing new to read.
		}
	}
}

// placeOf returns whether the rollout has picked an instance, and how often it reports: 0 outside the judged sample.
func (r rollout) placeOf(id identity) (isPicked bool, interval time.Duration) {
	isPicked, interval = r.Everyone, r.ReportMs.duration()
	rank := rankOf(r.ID, id)
	for _, cut := range r.Cuts {
		if cut.App != id.App {
			continue
		}
		isPicked = isPicked || rank <= cut.Cut
		if cut.ReportCut != nil && rank > *cut.ReportCut {
			interval = 0
		}
	}
	return isPicked, interval
}

// rankOf must equal the server's function, because the server derives the cuts from the same ranks.
func rankOf(rolloutID string, id identity) int64 {
	digest := hashOf("[" + quote(rolloutID) + "," + quote(id.App) + "," + quote(id.Instance) + "]")
	rank, _ := strconv.ParseInt(digest[:12], 16, 64)
	return rank
}

var optionalEscapes = strings.NewReplacer(
	`\\`, `\\`, `\u003c`, "<", `\u003e`, ">", `\u0026`, "&", `\u2028`, "\u2028", `\u2029`, "\u2029",
)

// quote returns a JSON string with only the escapes that JSON requires.
func quote(text string) string {
	data, _ := json.Marshal(text)
	return optionalEscapes.Replace(string(data))
}
