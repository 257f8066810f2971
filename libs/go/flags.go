package guardian

// This file evaluates feature flags. A flag's path is a config key and a JSON Pointer to a boolean or a $flag object.
//
// For a percentage, the flag's name and the ID are hashed into one of bucketCount buckets, and the flag is on in the
// lowest ones. Each flag is parsed once for each change of its config, and then cached by its path.

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
)

const (
	bucketCount = 10_000
	// A service may build paths from its callers' input, so the cache and the warnings are limited.
	maxCachedFlags  = 10_000
	maxFlagWarnings = 1000
)

var (
	// The groups are the config key and the JSON Pointer. A # between them is optional.
	flagPathPattern = regexp.MustCompile(`^([^#/]+)#?((?:/(?:[^~/]|~[01])*)*)$`)
	tokenUnescaper  = strings.NewReplacer("~1", "/", "~0", "~")
)

// IsEnabled reports whether the flag at path, such as "flags/new-checkout", is on for a user or customer.
// With an empty id, only a flag at 100% is on. A missing or malformed flag is off, and is logged once.
// It counts as a read of the config.
func (c *Client) IsEnabled(path, id string) bool {
	s := c.state.Load()
	value, _ := c.flags.byPath.Load(path)
	cached, _ := value.(*cachedFlag)
	if cached == nil || cached.generation != s.generation {
		cached = c.readFlag(s, path, cached)
		c.flags.store(path, cached)
	}
	return cached.isOn(cached.name, id)
}

// flagRule is a boolean or a $flag object. The zero rule is off.
type flagRule struct {
	enabled     bool
	allow, deny map[string]bool
	buckets     uint32 // The percentage in hundredths.
}

func (f *flagRule) isOn(name, id string) bool {
	switch {
	case !f.enabled:
		return false
	case id == "":
		return f.buckets == bucketCount
	case f.deny[id]:
		return false
	case f.buckets == bucketCount || f.allow[id]:
		return true
	}
	// A buffer of constant size stays on the stack.
	text := append(make([]byte, 0, 128), name...)
	text = append(text, '\n')
	digest := sha256.Sum256(append(text, id...))
	return binary.BigEndian.Uint32(digest[:])%bucketCount < f.buckets
}

// cachedFlag is a flag as it was read from one state, which is a snapshot of all values (see state.go). Only the first
// evaluation from each state is noted as a read.
type cachedFlag struct {
	flagRule
	name       string // The path without its #, so that both spellings hash alike.
	text       string // The text of the config.
	generation int64  // The generation of the state that it was read from.
}

type flagCache struct {
	byPath       sync.Map
	pathCount    atomic.Int64
	contents     sync.Map // The last parsedContent of each key.
	warningCount atomic.Int64
}

type parsedContent struct {
	text  string
	value any
}

func (c *Client) readFlag(s *state, path string, previous *cachedFlag) *cachedFlag {
	match := flagPathPattern.FindStringSubmatch(path)
	if match == nil {
		c.warnAboutFlag(path)
		return &cachedFlag{generation: s.generation}
	}
	key, pointer := match[1], match[2]
	c.noteRead(s, key)
	text, _ := s.lookUp(key)
	cached := &cachedFlag{name: key + pointer, text: text, generation: s.generation}
	if previous != nil && previous.text == text {
		cached.flagRule = previous.flagRule
	} else if parsed, ok := parseFlag(valueAtPointer(c.flags.content(key, text), pointer)); ok {
		cached.flagRule = parsed
	} else {
		c.warnAboutFlag(cached.name)
	}
	return cached
}

func (c *Client) warnAboutFlag(path string) {
	if c.flags.warningCount.Load() >= maxFlagWarnings {
		return
	}
	if _, wasWarned := c.warned.LoadOrStore("flag "+path, true); !wasWarned {
		c.flags.warningCount.Add(1)
		c.warn("A flag is missing or malformed, so it is off. Check it with cg flag check", "path", path)
	}
}

func (fc *flagCache) store(path string, cached *cachedFlag) {
	if _, existed := fc.byPath.Swap(path, cached); !existed && fc.pathCount.Add(1) > maxCachedFlags {
		fc.byPath.Clear()
		fc.pathCount.Store(0)
	}
}

// content parses a config once for all its flags. It returns nil for a missing config.
func (fc *flagCache) content(key, text string) any {
	if known, ok := fc.contents.Load(key); ok && known.(parsedContent).text == text {
		return known.(parsedContent).value
	}
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	var value any
	if decoder.Decode(&value) != nil {
		return nil
	}
	fc.contents.Store(key, parsedContent{text, value})
	return value
}

func valueAtPointer(value any, pointer string) any {
	for _, token := range strings.Split(pointer, "/")[1:] {
		switch container := value.(type) {
		case map[string]any:
			value = container[tokenUnescaper.Replace(token)]
		case []any:
			index, _ := strconv.Atoi(token)
			if strconv.Itoa(index) != token || index < 0 || index >= len(container) {
				return nil
			}
			value = container[index]
		default:
			return nil
		}
	}
	return value
}

func parseFlag(value any) (f flagRule, ok bool) {
	if enabled, isBool := value.(bool); isBool {
		return flagRule{enabled: enabled, buckets: bucketCount}, true
	}
	object, _ := value.(map[string]any)
	fields, _ := object["$flag"].(map[string]any)
	if len(object) != 1 || fields["enabled"] == nil {
		return flagRule{}, false
	}
	for name, field := range fields {
		switch name {
		case "enabled":
			f.enabled, ok = field.(bool)
		case "allow":
			f.allow, ok = parseIDs(field)
		case "deny":
			f.deny, ok = parseIDs(field)
		case "percent":
			f.buckets, ok = parsePercent(field)
		default:
			ok = false
		}
		if !ok {
			return flagRule{}, false
		}
	}
	return f, true
}

func parseIDs(value any) (map[string]bool, bool) {
	items, isList := value.([]any)
	ids := make(map[string]bool, len(items))
	for _, item := range items {
		id, isString := item.(string)
		if !isString {
			return nil, false
		}
		ids[id] = true
	}
	return ids, isList
}

func parsePercent(value any) (buckets uint32, ok bool) {
	number, _ := value.(json.Number)
	percent, err := number.Float64()
	hundredths := math.Round(percent * 100)
	return uint32(hundredths), err == nil && percent >= 0 && percent <= 100 && hundredths/100 == percent
}
