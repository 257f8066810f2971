package guardian

// This file starts a client. Connect loads the first values (see first_read.go), checks the overrides and the defaults
// against them, and starts the background goroutines. A job (see job.go) is a wake-up signal between goroutines.

import (
	"context"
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

// start begins the background work. If a quorum has confirmed the first values, start also waits briefly for the
// candidates of running rollouts, because a service that reads its configs only at startup must get those too. It waits
// likewise for the warnings of checkDefaults.
func (c *Client) start(waitCtx context.Context, isConfirmed bool) {
	c.ctx, c.cancel = context.WithCancel(context.Background())
	c.applied.job, c.stopped = newJob(), newJob()
	c.meter.Start(c.ctx)
	c.watchPendingRestarts(c.ctx)
	w := newWatcher(c)
	var awaited []job
	if isConfirmed {
		awaited = append(awaited, w.acceptKey(c.ctx))
	}
	if isConfirmed && !c.options.DisableRollouts {
		awaited = append(awaited, w.candidatesKnown)
	}
	waitCtx, stopWaiting := clock.WithTimeout(waitCtx, c.clock, maxExtraWait)
	defer stopWaiting()
	go w.run(c.ctx)
	go c.reportApplied(c.ctx)
	go c.maintainCache(c.ctx)
	for _, step := range awaited {
		step.wait(waitCtx)
	}
}

// checkOverrides fails if a local override does not fit its config. Otherwise it logs the overridden paths.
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

// checkPermitted warns if the API key does not permit one of the configs. The result is inconclusive, and the check must
// be repeated, if no node responded, or if the node is overloaded or has failed.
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
	isFromNode := p.code != ""
	return isFromNode && p.status != http.StatusTooManyRequests && p.status < 500
}
