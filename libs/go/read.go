package guardian

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

// errMalformed replaces the parser's errors, which may quote config values.
var errMalformed = errors.New("the data cannot be parsed as configs")

// item is a config as a node sends it.
type item struct {
	Key     string          `json:"key"`
	Version int64           `json:"version"`
	Content json.RawMessage `json:"content"`
	Deleted bool            `json:"deleted,omitempty"`
}

func (i item) isMalformed() bool { return i.Key == "" || i.Deleted != (i.Content == nil) }

// snapshot holds all configs, from a read, a resync event or the cache file.
type snapshot struct {
	Index       int64    `json:"index"`
	Items       []item   `json:"items"` // Nil if the response was 304.
	Unavailable []string `json:"unavailable,omitempty"`

	currentAt   time.Duration
	scope, etag string
}

func parseSnapshot(data []byte) (*snapshot, error) {
	var s snapshot
	if json.Unmarshal(data, &s) != nil || s.Items == nil || slices.ContainsFunc(s.Items, item.isMalformed) {
		return nil, errMalformed
	}
	return &s, nil
}

type readOptions struct {
	isLocal   bool // Accepts the node's own state, without a quorum.
	isPartial bool // Accepts a response without the configs that the node cannot decrypt.
	etag      string
	timeout   time.Duration
}

func (n *nodes) read(ctx context.Context, node string, o readOptions) (*snapshot, error) {
	r := request{node: node, path: "/v1/read" + query(n.options.Keys), header: http.Header{}, timeout: o.timeout}
	if o.isLocal {
		r.path = "/v1/read" + query(n.options.Keys, "consistency=local")
	}
	if o.isPartial {
		r.header.Set("X-Config-Partial", "true")
	}
	if o.etag != "" {
		r.header.Set("If-None-Match", o.etag)
	}
	sentAt := n.clock.Now()
	response, err := n.send(ctx, r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	index, err := strconv.ParseInt(response.Header.Get("X-Config-Index"), 10, 64)
	if err != nil {
		return nil, fmt.Errorf("%s: %s", node, proxyAdvice)
	}
	s := &snapshot{}
	body, err := io.ReadAll(response.Body)
	if err == nil && (response.StatusCode == http.StatusOK || o.etag == "") {
		s, err = parseSnapshot(body)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", node, err)
	}
	age, _ := strconv.ParseFloat(response.Header.Get("X-Config-Age"), 64)
	s.Index = index
	s.currentAt = sentAt - millis(age).duration()
	s.scope = n.key.Load().scope
	s.etag = response.Header.Get("ETag")
	return s, nil
}

func query(keys []string, parameters ...string) string {
	if len(keys) > 0 {
		parameters = append(parameters, "keys="+strings.Join(keys, ","))
	}
	if len(parameters) == 0 {
		return ""
	}
	return "?" + strings.Join(parameters, "&")
}

// millis is a duration in the protocol.
type millis float64

func (m millis) duration() time.Duration { return time.Duration(m * millis(time.Millisecond)) }
