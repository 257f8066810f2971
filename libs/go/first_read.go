package guardian

// This file loads the values that a client starts with. Its sources are, from best to worst:
//
//  1. a confirmed read, for which a quorum of nodes vouches
//  2. a local read, which is one node's own state, unless the cache file is newer
//  3. the cache file, which Connect has already loaded into the state
//  4. the fallback file, unless the nodes reject the API key
//  5. a partial read, which lacks the configs that the node cannot decrypt
//  6. the defaults
//
// If the API key does not permit all of Options.Keys, the start fails instead.

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

// firstRead tries the nodes in turn until one returns all values.
type firstRead struct {
	*Client
	deadline time.Duration

	confirmed  *snapshot        // From a quorum.
	local      *snapshot        // The newest state of any single node.
	partial    *snapshot        // Without the configs that the node cannot decrypt.
	fallback   *snapshot        // From the fallback file.
	isRejected bool             // Whether every node rejects the API key.
	forbidden  error            // Set if the API key is valid, but does not permit all of Options.Keys.
	errors     map[string]error // The last error of each node.
}

// run repeats rounds over the nodes until it has complete values, the API key is rejected, or ctx ends.
func (r *firstRead) run(ctx context.Context) {
	backoff := backoff{clock: r.clock}
	for ctx.Err() == nil {
		rejections := r.tryEachNode(ctx)
		if r.confirmed != nil || r.local != nil {
			return
		}
		if rejections > 0 && r.reloadKey() {
			continue
		}
		if rejections == len(r.nodes.urls) {
			r.isRejected = true
			return
		}
		clock.Sleep(ctx, r.clock, backoff.next())
	}
}

// tryEachNode returns how many nodes reject the API key. One rejection may come from a node of another cluster.
// A key that does not permit the configs counts as rejected by all nodes.
func (r *firstRead) tryEachNode(ctx context.Context) (rejections int) {
	r.forbidden = nil
	for remaining := len(r.nodes.urls); remaining > 0; remaining-- {
		node := r.nodes.current()
		// An unresponsive node must leave enough time for the other nodes, and for a local read.
		timeout := (r.deadline - r.clock.Now()) / time.Duration(2*remaining)
		var err error
		r.confirmed, err = r.nodes.read(ctx, node, readOptions{timeout: timeout})
		if err == nil || ctx.Err() != nil {
			break
		}
		r.errors[node] = err
		switch p := problemOf(err); {
		case p.code == codeNotPermitted:
			r.forbidden = err
			return len(r.nodes.urls)
		case p.hasNodeStatus(http.StatusUnauthorized):
			rejections++
		case p.code == codeSecretsKeyMissing && r.options.Keys != nil:
			if s, err := r.nodes.read(ctx, node, readOptions{timeout: timeout, isPartial: true}); err == nil {
				r.partial = s
			}
		default:
			s, err := r.nodes.read(ctx, node, readOptions{timeout: timeout, isLocal: true})
			if err == nil && (r.local == nil || s.Index >= r.local.Index) {
				r.local = s
			}
		}
		r.nodes.advance()
	}
	return rejections
}

// apply starts from the best values that there are.
func (r *firstRead) apply() error {
	cached := r.state.Load()
	reason := errors.Join(slices.Collect(maps.Values(r.errors))...)
	if reason == nil {
		reason = fmt.Errorf("no node responded within %v", (r.deadline - r.startedAt).Round(time.Millisecond))
	}
	withoutDefault := r.keysWithoutDefault()
	// A deployment with a wrong key must fail, or it would run unlisted and never get an update.
	if r.fallback != nil && r.isRejected && cached.source != SourceCache {
		r.warn("Not using the fallback file, because the nodes reject the API key")
	}
	switch {
	case r.confirmed != nil:
		r.replace(r.confirmed, SourceLive)
	case r.forbidden != nil:
		// Unlike an outage, a missing permission never ends by itself.
		return fmt.Errorf("%w: %w", ErrInvalidOption, r.forbidden)
	case r.local != nil && r.local.Index >= cached.index:
		r.replace(r.local, SourceLive)
	case cached.source == SourceCache:
		r.warn("Started with cached values, which may be stale", "error", reason)
	case r.fallback != nil && !r.isRejected:
		r.replace(r.fallback, SourceCache)
		r.warn("Started with the values in the fallback file, which may be stale", "file", r.options.FallbackFile, "error", reason)
	case r.partial != nil:
		r.replacePartially(r.partial, reason)
	case len(r.defaults) == 0:
		return fmt.Errorf("%w from a node, a cache file or defaults: %w", ErrNoValues, reason)
	case len(withoutDefault) > 0:
		return fmt.Errorf("%w from a node or a cache file, and no defaults for %v: %w", ErrNoValues, withoutDefault, reason)
	default:
		r.warn("Started with the defaults", "error", reason)
	}
	return nil
}
