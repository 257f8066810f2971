package guardian

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
	"config-guardian.invalid/guardian/internal/overrides"
)

// maxExtraWait is how long Connect still waits for the stream once it has the values.
const maxExtraWait = 2 * time.Second

// Connect loads a project's configs, and keeps them up to date until [Client.Close]. If no node responds within
// Options.Wait or the deadline of ctx, it starts from the cache file, the fallback file or the defaults, and connects
// in the background. The context bounds only this call.
func Connect(ctx context.Context, options Options) (*Client, error) {
	s, err := parseOptions(options)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalidOption, err)
	}
	c := newClient(s, clock.FromContext(ctx))
	c.nodes = newNodes(c.options, c.clock)
	wait := c.options.Wait
	if deadline, ok := ctx.Deadline(); ok {
		wait = min(wait, deadline.Sub(c.clock.Date()))
	}
	waitCtx, cancel := clock.WithTimeout(ctx, c.clock, wait)
	defer cancel()

	c.checkDefaultsAreListed()
	c.loadCache()
	first := firstRead{Client: c, deadline: c.startedAt + wait, errors: map[string]error{}, fallback: c.readFallback()}
	first.run(waitCtx)
	if ctx.Err() == context.Canceled {
		return nil, ctx.Err()
	}
	if err := first.apply(); err != nil {
		return nil, err
	}
	c.checkFallbackAgainstNode(first.fallback)
	if err := c.checkOverrides(); err != nil {
		return nil, err
	}
	// A Go program has no exit hook, so a short one would otherwise never write its cache.
	c.cache.job = newJob()
	c.cache.expectsReplay = first.confirmed == nil
	if c.saveCache() != nil {
		c.cache.job.request()
	}
	c.start(waitCtx, first.confirmed != nil)
	return c, nil
}

// start begins the background work. A service that reads its configs only at startup must get the candidates and the
// warnings too, so start waits briefly for them.
func (c *Client) start(waitCtx context.Context, isConnected bool) {
	c.ctx, c.cancel = context.WithCancel(context.Background())
	c.applied.job, c.stopped = newJob(), newJob()
	c.meter.Start(c.ctx)
	c.watchPendingRestarts(c.ctx)
	w := newWatcher(c)
	var pending []job
	if isConnected {
		pending = append(pending, w.acceptKey(c.ctx))
	}
	if isConnected && !c.options.DisableRollouts {
		pending = append(pending, w.hasCandidates)
	}
	waitCtx, stopWaiting := clock.WithTimeout(waitCtx, c.clock, maxExtraWait)
	defer stopWaiting()
	go w.run(c.ctx)
	go c.reportApplied(c.ctx)
	go c.maintainCache(c.ctx)
	for _, step := range pending {
		step.wait(waitCtx)
	}
}

// firstRead tries the nodes in turn until one returns all values.
type firstRead struct {
	*Client
	deadline time.Duration

	confirmed  *snapshot // From a quorum.
	local      *snapshot // The newest state of any single node.
	partial    *snapshot // Without the configs that the node cannot decrypt.
	fallback   *snapshot // From the fallback file.
	isRejected bool      // Whether every node rejects the API key.
	forbidden  error
	errors     map[string]error // By node.
}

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
func (r *firstRead) tryEachNode(ctx context.Context) (rejections int) {
	r.forbidden = nil
	for remaining := len(r.nodes.urls); remaining > 0; remaining-- {
		node := r.nodes.current()
		// An unresponsive node must leave enough time for the other nodes, and for a local read.
		timeout := (r.deadline - r.clock.Now()) / time.Duration(2*remaining)
		var err error
		if r.confirmed, err = r.nodes.read(ctx, node, readOptions{timeout: timeout}); err == nil || ctx.Err() != nil {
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
		// Unlike an outage, this never ends by itself.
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

func (c *Client) checkOverrides() error {
	file := c.options.OverridesFile
	var paths []string
	for _, patch := range c.patches {
		switch text := c.state.Load().config(patch.Name).published; {
		case text == "":
			c.warn("An overridden config is not loaded", "key", patch.Name, "file", file)
		case !overrides.Fits(patch.Value, text):
			return fmt.Errorf("%w: %s overrides fields of %s, which is not an object. Give its whole value", ErrInvalidOption, file, patch.Name)
		default:
			paths = append(paths, overrides.Describe(patch.Name, patch.Value, text)...)
		}
	}
	if file != "" {
		c.warn("Using local overrides", "file", file, "paths", strings.Join(paths, ", "))
	}
	return nil
}

// checkDefaultsAreListed warns about defaults for configs that Options.Keys excludes.
func (c *Client) checkDefaultsAreListed() {
	if unlisted := slices.DeleteFunc(slices.Sorted(maps.Keys(c.defaults)), c.includes); len(unlisted) > 0 {
		c.warn("These configs will keep their defaults, because they are not in Keys", "configs", unlisted)
	}
}

// checkDefaults warns about defaults for configs that the API key does not permit. A read of the whole project omits
// them silently, but a node rejects a request that names one.
func (c *Client) checkDefaults(ctx context.Context) {
	const maxKeysPerURL = 25
	if c.options.Keys != nil {
		return
	}
	s := c.state.Load()
	isReadable := func(key string) bool { return s.scope == c.nodes.key.Load().scope && s.configs[key].text != "" }
	missing := slices.DeleteFunc(slices.Sorted(maps.Keys(c.defaults)), isReadable)
	for keys := range slices.Chunk(missing, maxKeysPerURL) {
		for !c.checkPermitted(ctx, keys) && ctx.Err() == nil {
			clock.Sleep(ctx, c.clock, 30*time.Second)
		}
	}
}

func (c *Client) checkPermitted(ctx context.Context, keys []string) (isConclusive bool) {
	response, err := c.nodes.send(ctx, request{node: c.nodes.current(), path: "/v1/read" + query(keys), timeout: idleTimeout})
	if err == nil {
		response.Body.Close()
		return true
	}
	p := problemOf(err)
	if p.code == codeNotPermitted {
		c.warn("Some configs will keep their defaults, whatever is published", "error", err)
	}
	return p.code != "" && p.status != http.StatusTooManyRequests && p.status < 500
}
