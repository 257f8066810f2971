package guardian

import (
	"sync"
	"sync/atomic"
	"time"
)

const (
	// startupTime is how long reads belong to the startup of the process.
	startupTime = time.Minute
	// maxMissingKeys bounds the memory of a service that looks up keys from its input.
	maxMissingKeys = 1000
)

// readPhase is the latest phase of the process in which it has read a config.
type readPhase int

const (
	neverRead readPhase = iota // The config is only bound.
	readAtStartup
	readAfterStartup
)

// usage records how the process uses one config.
type usage struct {
	mu         sync.Mutex
	phase      readPhase
	text       string // The text of the last read, or "" if the config was missing.
	generation int64  // The generation of the state that was read last.
	// pendingSince is nil until a check finds that text is outdated.
	pendingSince *time.Duration
}

// noteRead records that the service has read a config from a state.
func (c *Client) noteRead(s *state, key string) {
	text, t := s.lookUp(key)
	t.markUsed()
	u := c.usages.add(key, text != "")
	if u == nil {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	// A goroutine that was overtaken must not hide the read of a newer state, which is noted only once.
	if s.generation >= u.generation {
		u.text, u.generation, u.pendingSince = text, s.generation, nil
	}
	if c.isStartingUp() {
		u.phase = readAtStartup
	} else {
		u.phase = readAfterStartup
	}
}

func (c *Client) isStartingUp() bool { return c.clock.Now() < c.startupEndsAt }

func (u *usage) isReadOnlyAtStartup() bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.phase == readAtStartup
}

// checkPending returns whether the config waits for a restart, and how long ago a check first found that.
func (u *usage) checkPending(s *state, key string, now time.Duration) (age time.Duration, isPending bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	text, _ := s.lookUp(key)
	if u.phase != readAtStartup || u.generation > s.generation || u.text == text || s.hasListener(key) {
		u.pendingSince = nil
		return 0, false
	}
	if u.pendingSince == nil {
		since := now
		u.pendingSince = &since
	}
	return max(0, now-*u.pendingSince), true
}

// usages holds the configs that the process has read or bound. Only those can make a change a suspect.
type usages struct {
	byKey   sync.Map
	missing atomic.Int64
}

// get returns nil for a config that was never used.
func (us *usages) get(key string) *usage {
	value, _ := us.byKey.Load(key)
	u, _ := value.(*usage)
	return u
}

// add returns nil for a missing config that is not worth remembering.
func (us *usages) add(key string, exists bool) *usage {
	if u := us.get(key); u != nil {
		return u
	}
	if exists || (keyPattern.MatchString(key) && us.missing.Add(1) <= maxMissingKeys) {
		us.byKey.LoadOrStore(key, &usage{})
	}
	return us.get(key)
}

func (us *usages) keys() (keys []string) {
	for key := range us.byKey.Range {
		keys = append(keys, key.(string))
	}
	return keys
}

func (us *usages) filter(keys []string) []string {
	used := []string{}
	for _, key := range keys {
		if us.get(key) != nil {
			used = append(used, key)
		}
	}
	return used
}
