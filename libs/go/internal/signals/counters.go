package signals

import "time"

// Count is a number of events or seconds, and how many of them were bad.
type Count struct {
	All int64 `json:"all"`
	Bad int64 `json:"bad"`
}

func (c *Count) add(isBad bool) {
	c.All++
	if isBad {
		c.Bad++
	}
}

func (c Count) since(first Count) Count {
	return Count{All: c.All - first.All, Bad: c.Bad - first.Bad}
}

// timeCount is the total of a signal that counts time instead of events.
type timeCount struct{ good, bad time.Duration }

// since rounds both parts separately, so that neither decreases from one report to the next.
func (c timeCount) since(first timeCount) *Count {
	bad := wholeSeconds(c.bad - first.bad)
	return &Count{All: wholeSeconds(c.good-first.good) + bad, Bad: bad}
}

func wholeSeconds(d time.Duration) int64 { return int64(d.Round(time.Second) / time.Second) }

// Sample holds the running totals at one point in time.
type Sample struct {
	At                         time.Duration // The clock's time.
	responses, refusals, calls Count
	timedResponses             int64 // The number of responses in latencyMicros.
	latencyMicros              int64 // Nanoseconds would overflow within weeks on a busy server.
	stalls, probes             timeCount
	hasHandler                 bool // The service counts its responses, so a rollout waits for some.
	isProbed                   bool // The service has had a health probe.
	outcomes                   map[string]Count
}

// Latency is the number and total duration of good responses.
type Latency struct {
	All     int64 `json:"all"`
	TotalMs int64 `json:"totalMs"`
}

// Counters is the work of one period, as the nodes expect it.
type Counters struct {
	Seconds   int64            `json:"seconds"`
	Responses *Count           `json:"responses,omitempty"` // Incoming requests. Server errors are bad.
	Refusals  Count            `json:"refusals"`            // The other responses. Redirects and 4xx are bad.
	Latency   Latency          `json:"latency"`
	Calls     Count            `json:"calls"`              // Outgoing requests.
	Stalls    *Count           `json:"stalls"`             // Seconds. They are bad while the process is paused.
	Probes    *Count           `json:"probes,omitempty"`   // Seconds. They are bad after a failed health probe.
	Outcomes  map[string]Count `json:"outcomes,omitempty"` // Work that the service records by name.
}

func between(first, last Sample) Counters {
	counters := Counters{
		Seconds:  wholeSeconds(last.At - first.At),
		Refusals: last.refusals.since(first.refusals),
		Latency: Latency{
			All:     last.timedResponses - first.timedResponses,
			TotalMs: (last.latencyMicros - first.latencyMicros) / 1000,
		},
		Calls:    last.calls.since(first.calls),
		Stalls:   last.stalls.since(first.stalls),
		Outcomes: map[string]Count{},
	}
	if last.hasHandler {
		responses := last.responses.since(first.responses)
		counters.Responses = &responses
	}
	if last.isProbed {
		counters.Probes = last.probes.since(first.probes)
	}
	for name, count := range last.outcomes {
		counters.Outcomes[name] = count.since(first.outcomes[name])
	}
	return counters
}
