package guardian

// This file decides whether a rollout has picked this instance: to get the new values, or as a control that only
// reports.
//
// Each instance has a rank in a rollout: a hash of the rollout's ID and the instance's name. The nodes announce a cut
// for each app, which is the highest rank that takes part. The client compares its rank with the cut. The last stage
// sets Everyone, which picks all instances.
//
// The announced cut is not the cut in the server's cuts.rules.ts, above which the controls lie. A node decides the role
// itself, and sends the rollout only to the instances that take part, with the highest possible rank as the cut. So a
// control passes the comparison too.

import (
	"encoding/json"
	"strconv"
	"strings"
)

type appCut struct {
	App       string
	Cut       int64  // The highest rank that takes part.
	ReportCut *int64 // The highest rank that reports regularly, or nil if all do.
}

func (r rollout) hasPicked(id identity) bool {
	rank := rankOf(r.ID, id)
	for _, cut := range r.Cuts {
		if cut.App == id.App && rank <= cut.Cut {
			return true
		}
	}
	return r.Everyone
}

// wantsRegularReports is false for most instances of a large app. Those report only a rejection.
func (r rollout) wantsRegularReports(id identity) bool {
	rank := rankOf(r.ID, id)
	for _, cut := range r.Cuts {
		if cut.App == id.App && cut.ReportCut != nil && rank > *cut.ReportCut {
			return false
		}
	}
	// ReportMs is the interval between reports. Without a positive one, there are no regular reports.
	return r.ReportMs.duration() > 0
}

// rankOf must give the same number as the server's rankOf, from which the cuts are derived. Both take the SHA-256, in
// hex, of the same JSON array, so the JSON must match byte for byte.
func rankOf(rolloutID string, id identity) int64 {
	digest := hashOf("[" + quote(rolloutID) + "," + quote(id.App) + "," + quote(id.Instance) + "]")
	// The rank is the first 12 hex digits, which always parse as an int64.
	rank, _ := strconv.ParseInt(digest[:12], 16, 64)
	return rank
}

// optionalEscapes undoes the escapes that Go adds and the server's JSON.stringify does not. Its first pair skips over
// an escaped backslash, so that the text after it is not mistaken for an escape.
var optionalEscapes = strings.NewReplacer(
	`\\`, `\\`, `\u003c`, "<", `\u003e`, ">", `\u0026`, "&", `\u2028`, "\u2028", `\u2029`, "\u2029",
)

// quote returns a JSON string with only the escapes that JSON requires.
func quote(text string) string {
	data, _ := json.Marshal(text)
	return optionalEscapes.Replace(string(data))
}
