package guardian

// This file records which configs the service reads, and when. The nodes blame a change only if the service uses it.
//
// A startup config is one that the service has read only in its first minute, and has no listener for. It is pending
// while the text that was last read differs from the current one, because only a restart will apply the new text.
//
// The service's goroutines record the reads, and the goroutines that send reports inspect them.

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

// usage records how the process uses one config. mu guards all fields.
type usage struct {
	mu         sync.Mutex
	phase      readPhase
	text       string // The text of the last read, or "" if the config was missing.
	generation int64  // The generation of the state that was read last. A newer state has a higher one.
	// pendingSince is when checkPending first found the config pending, or nil.
	pendingSince *time.Duration
}

// noteRead records that the service has read a config from a state.
func (c *Client) noteRead(s *state, key string) {
	text, candidateTrial := s.lookUp(key)
	if candidateTrial != nil {
		// This triggers a report, which must not find the config still pending, so the read is recorded first.
		defer candidateTrial.markUsed()
	}
	exists := text != ""
	u := c.usages.add(key, exists)
	if u == nil {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	// Another goroutine may have read a newer state meanwhile. Its record must stay, because it is made only once.
	if s.generation >= u.generation {
		u.text = text
		u.generation = s.generation
		u.pendingSince = nil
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
	currentText, _ := s.lookUp(key)
	isStartupConfig := u.phase == readAtStartup && !s.hasListener(key)
	hasReadNewerState := u.generation > s.generation
	if !isStartupConfig || hasReadNewerState || u.text == currentText {
		u.pendingSince = nil
		return 0, false
	}
	if u.pendingSince == nil {
		since := now
		u.pendingSince = &since
	}
	return max(0, now-*u.pendingSince), true
}

// usages holds the configs that the process has read or bound.
type usages struct {
	byKey        sync.Map // From a config's key to its *usage.
	missingCount atomic.Int64
}

// get returns nil for a config that was never used.
func (us *usages) get(key string) *usage {
	value, _ := us.byKey.Load(key)
	u, _ := value.(*usage)
	return u
}

// add returns a config's usage, and creates it if necessary. For a config that does not exist, it returns nil if the
// key is invalid or maxMissingKeys is reached.
func (us *usages) add(key string, exists bool) *usage {
	if u := us.get(key); u != nil {
		return u
	}
	if exists || (keyPattern.MatchString(key) && us.missingCount.Add(1) <= maxMissingKeys) {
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

func (us *usages) usedAmong(keys []string) []string {
	used := []string{}
	for _, key := range keys {
		if us.get(key) != nil {
			used = append(used, key)
		}
	}
	return used
}
