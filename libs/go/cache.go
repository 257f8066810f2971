package guardian

// This file reads and writes the cache file, from which the service can start while no node responds. The file holds
// only published values, without candidates or local overrides. An unusable file is ignored with a warning, and a
// failed write is retried.
//
// A scope identifies the project and the configs that an API key permits. It survives a rotation of the key.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// cacheHeader is the first line of the cache file, whose format all SDKs share. The second line is a snapshot.
type cacheHeader struct {
	Format     int      `json:"format"`
	APIKeyHash string   `json:"apiKey"`
	Scope      string   `json:"project"`
	Keys       []string `json:"keys"`      // Nil for the whole project.
	CurrentAt  int64    `json:"currentAt"` // When the values were last known to be current, in Unix milliseconds.
	Hash       string   `json:"hash"`      // The hash of the second line.
}

type cacheFile struct {
	job       job        // A request on it wakes maintainCache.
	mu        sync.Mutex // Serializes writes.
	isFailing bool       // The last write failed, and was logged.
	// expectsReplay is set if the client started without confirmed values, so the stream may repeat old changes.
	expectsReplay bool
}

func (c *Client) loadCache() {
	if c.options.CacheFile == "" {
		return
	}
	s, err := c.readCache()
	if err == nil {
		c.replace(s, SourceCache)
	} else if !errors.Is(err, fs.ErrNotExist) {
		c.warn("Ignoring the cache file", "file", c.options.CacheFile, "error", err)
	}
}

func (c *Client) readCache() (*snapshot, error) {
	data, err := os.ReadFile(c.options.CacheFile)
	if err != nil {
		return nil, err
	}
	key, err := c.nodes.apiKey()
	if err != nil {
		return nil, err
	}
	line, body, _ := strings.Cut(string(data), "\n")
	keys := c.options.Keys
	var header cacheHeader
	switch {
	case json.Unmarshal([]byte(line), &header) != nil || header.Format != 1 || header.Hash != hashOf(body):
		return nil, errors.New("it is corrupt or was not written by this library")
	case header.APIKeyHash != hashOf(key.text) && header.Scope != key.scope:
		return nil, errors.New("it was written with an API key for another project or other configs")
	case !header.includes(keys):
		return nil, errors.New("it does not include all requested configs")
	}
	s, err := parseSnapshot([]byte(body))
	if err != nil {
		return nil, err
	}
	s.Items = slices.DeleteFunc(s.Items, func(i item) bool { return keys != nil && !slices.Contains(keys, i.Key) })
	s.scope = c.nodes.recordScope(header.Scope)
	// The file has a calendar date, but currentAt is on the monotonic clock, so the age is carried over.
	s.currentAt = c.clock.Now() - max(0, c.clock.Date().Sub(time.UnixMilli(header.CurrentAt)))
	return s, nil
}

// includes reports whether the file has all of the keys. Nil stands for the whole project, on either side.
func (h cacheHeader) includes(keys []string) bool {
	isMissing := func(key string) bool { return !slices.Contains(h.Keys, key) }
	return h.Keys == nil || (keys != nil && !slices.ContainsFunc(keys, isMissing))
}

// maintainCache writes the file a second after each request, so that a burst of changes needs only one write.
func (c *Client) maintainCache(ctx context.Context) {
	c.cache.job.serve(ctx, c.clock, func() time.Duration { return time.Second }, c.saveCache)
}

// saveCacheBeforeReplay runs before listeners. A listener may end the process to apply a change. If the next start used
// the old cache file, the stream would replay that change, and the listener would end the process again.
func (c *Client) saveCacheBeforeReplay() {
	if c.cache.expectsReplay {
		_ = c.saveCache() // It logs its failures, and maintainCache retries.
	}
}

// saveCache writes the current values. It returns nil without writing if the next start must not use them.
func (c *Client) saveCache() error {
	c.cache.mu.Lock()
	defer c.cache.mu.Unlock()
	s, key, path := c.state.Load(), c.nodes.key.Load(), c.options.CacheFile
	// The next start would mistake another project's values, or a partial state, for its complete values.
	if path == "" || s.source != SourceLive || s.scope != key.scope || len(s.unavailable) > 0 {
		return nil
	}
	// A value that a binding rejects would fail the next start.
	if slices.ContainsFunc(s.bindings, func(b binding) bool { return b.published.err != nil }) {
		return nil
	}
	err := replaceFile(path, c.encodeCache(s, key))
	if err != nil && !c.cache.isFailing {
		c.warn("Cannot write the cache file", "file", path, "error", err)
	}
	c.cache.isFailing = err != nil
	removeLeftovers(path, c.clock.Date().Add(-time.Minute))
	return err
}

// encodeCache keeps the exact text of each config, which json.Marshal would escape.
func (c *Client) encodeCache(s *state, key *apiKey) string {
	var items []string
	for _, name := range slices.Sorted(maps.Keys(s.configs)) {
		config := s.configs[name]
		items = append(items, fmt.Sprintf(`{"key":%s,"version":%d,"content":%s}`, quote(name), config.version, config.published))
	}
	body := fmt.Sprintf(`{"index":%d,"items":[%s]}`, s.index, strings.Join(items, ","))
	header, _ := json.Marshal(cacheHeader{
		Format:     1,
		APIKeyHash: hashOf(key.text),
		Scope:      s.scope,
		Keys:       c.options.Keys,
		CurrentAt:  c.clock.Date().Add(s.currentAt - c.clock.Now()).UnixMilli(),
		Hash:       hashOf(body),
	})
	return string(header) + "\n" + body
}

// replaceFile leaves either the old or the new content, even after a power loss.
func replaceFile(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	ignoreInGit(path)
	file, err := os.OpenFile(path+"."+randomHex(6)+".new", os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	_, err = file.WriteString(text)
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return err
	}
	return os.Rename(file.Name(), path)
}

// ignoreInGit keeps the cache file's directory, which holds secrets, out of git. It leaves a directory alone that also
// holds other files, because they may belong in the repository. A failure must not prevent caching.
func ignoreInGit(path string) {
	entries, err := os.ReadDir(filepath.Dir(path))
	if err != nil {
		return
	}
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), filepath.Base(path)) {
			return
		}
	}
	_ = os.WriteFile(filepath.Join(filepath.Dir(path), ".gitignore"), []byte("*\n"), 0o666)
}

// removeLeftovers removes the temporary files of killed processes. Another process may still be writing a recent one.
func removeLeftovers(path string, cutoff time.Time) {
	entries, _ := os.ReadDir(filepath.Dir(path))
	for _, entry := range entries {
		suffix, hasPrefix := strings.CutPrefix(entry.Name(), filepath.Base(path))
		if !hasPrefix || !temporarySuffix.MatchString(suffix) {
			continue
		}
		if info, err := entry.Info(); err == nil && info.ModTime().Before(cutoff) {
			_ = os.Remove(path + suffix)
		}
	}
}

var temporarySuffix = regexp.MustCompile(`^\.[0-9a-f]{12}\.new$`)
