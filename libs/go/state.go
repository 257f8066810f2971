package guardian

// This file holds the values that reads return, and the one function that changes them: Client.update.
//
// A read returns a config's candidate, a new value that a rollout is trying, if the instance holds one. Otherwise it
// returns the published value or the default. Values are JSON text, so an empty text can only mean a missing config.

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"config-guardian.invalid/guardian/internal/overrides"
)

// neverConfirmed is the currentAt of values whose age is unknown: the defaults and a fallback.
const neverConfirmed time.Duration = math.MinInt64

// config is a published value or a default. The zero config is a missing one.
type config struct {
	version   int64
	published string // JSON text.
	text      string // The same with local overrides.
}

func (s settings) toConfig(i item) config {
	text := string(i.Content)
	c := config{version: i.Version, published: text, text: text}
	if patch := s.patches.Get(i.Key); patch != "" && overrides.Fits(patch, text) {
		c.text = overrides.Merge(patch, text)
	}
	return c
}

// state is everything that a reader can see. It is immutable once stored, so a read needs no lock, and all configs
// of a changeset switch together.
type state struct {
	configs, defaults map[string]config
	offers            []offer      // The rollouts that have picked this instance.
	bindings          []binding    // The configs that the service has bound to Go types.
	values            []boundValue // One for each binding.

	index       int64  // The log index up to which the configs are complete.
	scope       string // Identifies the project that the configs belong to.
	source      Source
	currentAt   time.Duration // The clock's time at which the configs were last known to be current.
	unavailable []string      // The configs that no node can decrypt.
	// revision counts the updates of configs, which need a report and a write of the cache file.
	revision int
	// generation counts all updates.
	generation int64
}

// boundValue is all that a read of a bound value touches.
type boundValue struct {
	current any
	// isRead sends only the first read from each state through the slow path. It is the only mutable part of a state.
	isRead atomic.Bool
}

func (s *state) config(key string) config {
	if c, ok := s.configs[key]; ok {
		return c
	}
	return s.defaults[key]
}

// lookUp returns the text that the service should use, or "", and the trial if that is a candidate.
func (s *state) lookUp(key string) (string, *trial) {
	for _, o := range s.offers {
		if text, ok := o.candidates[key]; ok && o.isHeld {
			return text, o.trial
		}
	}
	return s.config(key).text, nil
}

func (s *state) hasListener(key string) bool {
	for i := range s.bindings {
		if b := &s.bindings[i]; len(b.listeners) > 0 && b.key == key {
			return true
		}
	}
	return false
}

func (s *state) missing(key string) error {
	if slices.Contains(s.unavailable, key) {
		return fmt.Errorf("%w: no node can decrypt the secrets of %s. Correct SECRETS_KEYS on the nodes", ErrUnavailable, key)
	}
	return fmt.Errorf("%w: %q does not exist or is not permitted, and has no default", ErrNoConfig, key)
}

// hasChanged reports whether listeners should learn of a change of a config. It ignores a published change that a
// candidate hides, and the publication of a candidate that is already in use.
func hasChanged(old, next *state, key string) bool {
	oldText, oldTrial := old.lookUp(key)
	text, t := next.lookUp(key)
	if oldTrial != nil || t != nil {
		return text != oldText
	}
	return old.config(key) != next.config(key)
}

// update is the only way to change the state. The edit must replace maps instead of modifying them.
func (c *Client) update(edit func(next *state)) {
	c.updateMu.Lock()
	defer c.updateMu.Unlock()
	old := c.state.Load()
	next := *old
	next.offers = slices.Clone(old.offers)
	next.bindings = slices.Clone(old.bindings)
	edit(&next)
	c.chooseCandidates(&next)
	changes := c.refreshBindings(old, &next)
	next.values = make([]boundValue, len(next.bindings))
	for i := range next.bindings {
		next.values[i].current = next.bindings[i].current
	}
	next.generation++
	c.state.Store(&next)

	if next.revision != old.revision {
		c.cache.job.request()
	}
	c.notify(old, &next, changes)
}

// replace applies a snapshot. Its index may be lower than the current one, as after a restore. The configs that the
// node cannot decrypt keep their last values, and the state then keeps its age too.
func (c *Client) replace(s *snapshot, source Source) {
	configs := make(map[string]config, len(s.Items))
	c.putItems(configs, s.Items)
	c.update(func(next *state) {
		// Another project's values and index must not be kept. The values of a fallback have no scope, and may be kept.
		if next.scope != s.scope && next.scope != "" {
			next.configs, next.index = nil, 0
		}
		currentAt := s.currentAt
		for _, key := range s.Unavailable {
			if last, ok := next.configs[key]; ok {
				configs[key] = last
				currentAt = next.currentAt
			}
		}
		// A partial snapshot is not complete up to its index.
		if len(s.Unavailable) == 0 {
			next.index = s.Index
			next.revision++
		}
		next.configs, next.unavailable = configs, s.Unavailable
		next.scope, next.source, next.currentAt = s.scope, source, currentAt
	})
}

// applyChanges applies one log entry, unless the state already includes it.
func (c *Client) applyChanges(index int64, items []item) {
	c.update(func(next *state) {
		if index <= next.index {
			return
		}
		configs := make(map[string]config, len(next.configs))
		maps.Copy(configs, next.configs)
		c.putItems(configs, items)
		next.configs, next.index, next.source = configs, index, SourceLive
		next.revision++
	})
}

func (c *Client) putItems(configs map[string]config, items []item) {
	for _, i := range items {
		if i.Deleted {
			delete(configs, i.Key)
			continue
		}
		configs[i.Key] = c.toConfig(i)
		if !overrides.Fits(c.patches.Get(i.Key), configs[i.Key].published) {
			c.warn("Ignoring the overridden fields of a config that is not an object", "key", i.Key, "file", c.options.OverridesFile)
		}
	}
}

// markCurrent records that nothing has changed up to an index and a time.
func (c *Client) markCurrent(index int64, at time.Duration) {
	c.update(func(next *state) {
		next.index = max(next.index, index)
		next.currentAt = max(next.currentAt, at)
		next.source = SourceLive
	})
}
