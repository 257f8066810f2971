package guardian

// This file opens and reads one watch stream, on the watcher goroutine. The stream consists of server-sent events:
//
//   - change, changes: the configs of one log entry. The event's ID is the entry's log index.
//   - resync: a snapshot of all configs, which replaces the current ones
//   - candidates: the running rollouts (see rollouts.go)
//   - health: the window in which the service's work is reported (see window.go)
//   - a heartbeat has no data. Its age says how many milliseconds ago the node's state was known to be current.
//
// A scope identifies the project and the configs that an API key permits. Log indexes are comparable only within one.

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

// maxNodeAge is the age of a heartbeat above which the client moves to another node.
const maxNodeAge = 15 * time.Second

var errOutdated = errors.New("the node has lost contact with the cluster")

// stream is one response of GET /v1/watch.
type stream struct {
	*watcher
	body  io.ReadCloser
	scope string
	// A node sends a health event at the start of each stream.
	sawHealth bool
}

func (w *watcher) openStream(ctx context.Context) (*stream, error) {
	key, err := w.nodes.apiKey()
	if err != nil {
		return nil, err
	}
	s := w.state.Load()
	hasSameScope := s.scope == key.scope
	// Index 0 requests a snapshot. An index means nothing in another scope, or after a partial read.
	var index int64
	if hasSameScope && len(s.unavailable) == 0 {
		index = s.index
	}
	response, err := w.nodes.send(ctx, request{
		node:    w.nodes.current(),
		path:    "/v1/watch" + query(w.options.Keys),
		header:  w.streamHeader(index),
		timeout: idleTimeout,
	})
	if err != nil {
		return nil, err
	}
	reportedScope, _, _ := strings.Cut(response.Header.Get("X-Config-Scope"), "-")
	scope := w.nodes.recordScope(reportedScope)
	// An older API key does not encode its scope, so the values carry a placeholder until a node reports the real one.
	if hasSameScope && s.scope != scope {
		w.update(func(next *state) { next.scope = scope })
		w.cache.job.request()
	}
	return &stream{watcher: w, body: response.Body, scope: scope}, nil
}

func (c *Client) streamHeader(index int64) http.Header {
	header := http.Header{}
	header.Set("Last-Event-ID", strconv.FormatInt(index, 10))
	header.Set("X-Config-App", encodeName(c.identity.App))
	header.Set("X-Config-Instance", encodeName(c.identity.Instance))
	header.Set("X-Config-Client", c.identity.Client)
	if c.options.Group != "" {
		header.Set("X-Config-Group", encodeName(c.options.Group))
	}
	if applied := c.applied.index.Load(); applied < index {
		header.Set("X-Config-Applied", strconv.FormatInt(applied, 10))
	}
	if c.fallbackCode != "" {
		header.Set("X-Config-Fallback", c.fallbackCode)
	}
	if !c.options.DisableRollouts {
		header.Set("X-Config-Rollouts", "1")
		header.Set("X-Config-Health", "1")
	}
	return header
}

// follow applies events until the stream ends, and returns the reason.
func (s *stream) follow(ctx context.Context) error {
	defer s.body.Close()
	reader := bufio.NewReader(s.body)
	for {
		e, err := readEvent(reader)
		if err != nil || ctx.Err() != nil {
			return err
		}
		s.onStreamActivity(ctx)
		if err := s.handle(e); err != nil {
			return err
		}
	}
}

// event is a block of a server-sent event stream.
type event struct{ id, name, data, age string }

// readEvent returns only complete blocks, so a broken connection never applies half of a change.
func readEvent(reader *bufio.Reader) (e event, err error) {
	for {
		line, err := reader.ReadString('\n')
		line = strings.TrimRight(line, "\r\n")
		if err != nil || line == "" {
			return e, err
		}
		field, value, _ := strings.Cut(line, ":")
		value = strings.TrimPrefix(value, " ")
		switch field {
		case "id":
			e.id = value
		case "event":
			e.name = value
		case "data":
			e.data += value + "\n"
		case "age":
			e.age = value
		}
	}
}

// handle applies one event. An index of 0 means that the event has no ID.
func (s *stream) handle(e event) error {
	index, err := strconv.ParseInt(e.id, 10, 64)
	if err != nil && e.id != "" {
		return errMalformed
	}
	if e.data != "" {
		if s.handleData(index, e) != nil {
			return errMalformed
		}
		// Only handleData advances the index for an event with data, because the effect of an unknown event is unknown.
		index = 0
	}
	if age, err := strconv.ParseFloat(e.age, 64); err == nil {
		return s.handleHeartbeat(index, millis(age).duration())
	}
	if index > 0 {
		s.update(func(next *state) { next.index = max(next.index, index) })
	}
	return nil
}

func (s *stream) handleData(index int64, e event) error {
	switch {
	case e.name == "change":
		return s.handleChanges(index, "["+e.data+"]")
	case e.name == "changes":
		return s.handleChanges(index, e.data)
	case e.name == "resync":
		snapshot, err := parseSnapshot([]byte(e.data))
		if err != nil {
			return err
		}
		snapshot.Index, snapshot.scope, snapshot.currentAt = index, s.scope, s.clock.Now()
		s.replace(snapshot, SourceLive)
	case e.name == "candidates" && !s.options.DisableRollouts:
		defer s.candidatesKnown.request()
		return s.rollouts.handleEvent(e.data)
	case e.name == "health" && !s.options.DisableRollouts:
		if !s.sawHealth {
			s.applied.onNewStream()
		}
		s.sawHealth = true
		return s.handleHealthEvent(e.data)
	}
	return nil
}

func (s *stream) handleChanges(index int64, data string) error {
	var items []item
	if index == 0 || json.Unmarshal([]byte(data), &items) != nil || slices.ContainsFunc(items, item.isMalformed) {
		return errMalformed
	}
	s.applyChanges(index, items)
	return nil
}

func (s *stream) handleHeartbeat(index int64, age time.Duration) error {
	currentAt := s.clock.Now() - age
	s.rollouts.confirm(currentAt)
	if w := s.window.Load(); w != nil {
		w.confirm(currentAt)
	}
	s.markCurrent(index, currentAt)
	s.candidatesKnown.request()
	if age > maxNodeAge {
		return errOutdated
	}
	return nil
}
