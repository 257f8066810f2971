package guardian

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"

	"config-guardian.invalid/guardian/internal/clock"
)

// TestClient has a [Client] whose values a test sets. It uses no network and needs no Close.
type TestClient struct {
	*Client
	mu sync.Mutex
}

// FromValues returns a client with these configs, for tests.
func FromValues(values map[string]any) *TestClient {
	c := &TestClient{Client: newClient(settings{}, clock.FromContext(context.Background()))}
	c.Set(values)
	return c
}

// Set publishes the values atomically, and waits for the listeners. A nil value deletes its config.
// Set panics if a value cannot be encoded as JSON.
func (c *TestClient) Set(values map[string]any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	index := c.state.Load().index + 1
	var items []item
	for key, value := range values {
		content, err := json.Marshal(value)
		if err != nil {
			panic(fmt.Errorf("guardian: cannot encode %s: %w", key, err))
		}
		items = append(items, item{Key: key, Version: index, Content: content, Deleted: value == nil})
	}
	c.applyChanges(index, items)
	done := newJob()
	c.listeners.then(done.request)
	<-done
}
