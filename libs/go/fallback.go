package guardian

// This file reads the fallback file: a saved response of GET /v1/read, for a start without a node or a cache.
// It is checked at every start, so that an unusable file is noticed before an outage. No message quotes it.

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

const maxListedKeys = 10

// fallbackProblem is why the fallback file is not ready for an outage.
type fallbackProblem struct {
	code   string // The nodes learn only this, because the file holds secrets.
	reason string
}

// readFallback returns nil unless the file is complete, because a service must not start without some of its values.
func (c *Client) readFallback() *snapshot {
	path := c.options.FallbackFile
	if path == "" {
		return nil
	}
	// A variable that refers to a Kubernetes Secret gets the content, which must not be logged as a path.
	if strings.Contains(path, `"`) {
		c.fallbackCode = "missing"
		c.logger().Error("Ignoring the fallback: it must be the path of a file, not its content")
		return nil
	}
	s, problem := parseFallbackFile(path)
	if problem == nil {
		problem = findMissingKeys(s, c.keysWithoutDefault())
	}
	if problem != nil {
		c.reportFallback(problem)
		return nil
	}
	s.Items = slices.DeleteFunc(s.Items, func(i item) bool { return !c.includes(i.Key) })
	// Without an index, a scope and an age, the values are never cached, and the first response of a node replaces them.
	return &snapshot{Items: s.Items, currentAt: neverConfirmed}
}

// checkFallbackAgainstNode finds the gaps that readFallback cannot, because only a node knows which configs exist.
func (c *Client) checkFallbackAgainstNode(fallback *snapshot) {
	s := c.state.Load()
	if fallback == nil || s.source != SourceLive {
		return
	}
	if problem := findMissingKeys(fallback, slices.Sorted(maps.Keys(s.configs))); problem != nil {
		c.reportFallback(problem)
	}
}

func (c *Client) reportFallback(problem *fallbackProblem) {
	c.fallbackCode = problem.code
	c.logger().Error("The fallback file is not ready for an outage. Save a response of GET /v1/read there",
		"file", c.options.FallbackFile, "error", problem.reason)
}

func parseFallbackFile(path string) (*snapshot, *fallbackProblem) {
	data, err := readRegularFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, &fallbackProblem{"missing", "it does not exist"}
	}
	if err != nil {
		return nil, &fallbackProblem{"unreadable", err.Error()}
	}
	s, err := parseSavedResponse(data)
	switch {
	case err != nil:
		return nil, &fallbackProblem{"invalid", "it is damaged, or has another format"}
	case len(s.Unavailable) > 0:
		return nil, &fallbackProblem{"incomplete", "it is a partial response"}
	case len(s.Items) == 0:
		return nil, &fallbackProblem{"incomplete", "it has no configs"}
	}
	return s, nil
}

// readRegularFile refuses a pipe or a device, which could block the start forever.
func readRegularFile(path string) ([]byte, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("it is not a regular file")
	}
	return os.ReadFile(path)
}

func parseSavedResponse(data []byte) (*snapshot, error) {
	text := toUTF8(data)
	// Values are compared as text, so an indented file would otherwise differ from the same values of a node.
	var compact bytes.Buffer
	if !utf8.Valid(text) || json.Compact(&compact, text) != nil {
		return nil, errMalformed
	}
	s, err := parseSnapshot(compact.Bytes())
	if err != nil {
		return nil, err
	}
	s.Items = slices.DeleteFunc(s.Items, func(i item) bool { return i.Deleted })
	return s, nil
}

// toUTF8 follows a byte-order mark, and removes it. Windows PowerShell saves a command's output as UTF-16.
func toUTF8(data []byte) []byte {
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		units := len(data) / 2
		if units == 0 || len(data)%2 != 0 || order.Uint16(data) != '\ufeff' {
			continue
		}
		encoded := make([]uint16, units)
		for i := range encoded {
			encoded[i] = order.Uint16(data[2*i:])
		}
		return []byte(string(utf16.Decode(encoded[1:])))
	}
	return bytes.TrimPrefix(data, []byte("\ufeff"))
}

func findMissingKeys(s *snapshot, keys []string) *fallbackProblem {
	included := make(map[string]bool, len(s.Items))
	for _, i := range s.Items {
		included[i.Key] = true
	}
	missing := slices.DeleteFunc(slices.Clone(keys), func(key string) bool { return included[key] })
	if len(missing) == 0 {
		return nil
	}
	listed := strings.Join(missing[:min(len(missing), maxListedKeys)], ", ")
	if len(missing) > maxListedKeys {
		listed += fmt.Sprintf(" and %d more", len(missing)-maxListedKeys)
	}
	return &fallbackProblem{"incomplete", "it does not include " + listed}
}
