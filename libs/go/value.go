package guardian

// This file binds configs to Go types. A Value is the service's handle on a binding, which decodes the JSON text of its
// config once for each change. Bindings are part of the immutable state, and change only inside Client.update.
//
// A binding yields a candidate, a new value that a rollout is trying, while the instance holds one. Otherwise it yields
// the last published value that was valid. An empty text means a missing config.

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
)

// Value is a config that is decoded into T once for each change.
type Value[T any] struct{ valueRef }

// valueRef is the part of a Value that does not depend on its type.
type valueRef struct {
	client *Client
	slot   int // The index in state.bindings and state.values.
}

// Bind decodes a config as [Client.Get] does, and keeps the result up to date. If T or *T has the method
// Validate() error, each value must pass it. Validate must be quick, and must not call Bind or OnChange.
//
// A field of the config that T has no place for is logged once.
//
// Bind fails if the config is missing or invalid now. Later, an invalid candidate halts its rollout, and the last good
// value stays if the published one is invalid or deleted.
func Bind[T any](c *Client, key string) (*Value[T], error) {
	decode := func(text string, target any) error { return c.decodeConfig(key, text, target) }
	return newValue[T](c, binding{key: key}, decode)
}

// BindWith is like [Bind], but decodes with unmarshal, which gets the JSON text and a *T. As JSON is also YAML, a YAML
// library's Unmarshal function fits. Each call adds a binding for the life of the client, so keep the result.
func BindWith[T any](c *Client, key string, unmarshal func(data []byte, target any) error) (*Value[T], error) {
	decode := func(text string, target any) error { return unmarshal([]byte(text), target) }
	return newValue[T](c, binding{key: key, hasOwnDecoder: true}, decode)
}

func newValue[T any](c *Client, b binding, decode func(text string, target any) error) (*Value[T], error) {
	b.valueType = reflect.TypeFor[T]()
	b.parse = func(text string) (any, error) { return parse[T](text, decode) }
	v := &Value[T]{valueRef{client: c}}
	var err error
	c.update(func(next *state) {
		c.usages.add(b.key, next.config(b.key).text != "")
		v.slot, err = c.bind(next, b)
	})
	if err != nil {
		return nil, err
	}
	return v, nil
}

// Get returns a copy of the current value, without allocating or waiting for an update. Call it on every use.
// Maps, slices and pointers inside it are shared with other callers, so do not modify what they refer to.
func (v *Value[T]) Get() T {
	return *v.load(loadAndNote).(*T)
}

// load returns the current value. Only the first read from each state takes the slow path, which records the read.
// The slow path is a parameter, because the compiler then still inlines Get, which nearly halves its time.
func (v *valueRef) load(slowPath func(*valueRef) any) any {
	if value := &v.client.state.Load().values[v.slot]; value.isRead.Load() {
		return value.current
	}
	return slowPath(v)
}

func loadAndNote(v *valueRef) any {
	s := v.client.state.Load()
	v.client.noteRead(s, s.bindings[v.slot].key)
	s.values[v.slot].isRead.Store(true)
	return s.values[v.slot].current
}

// OnChange calls listen after each change, and returns a function that removes it. The listeners of a client run one
// at a time, in order, in a background goroutine, after all configs of a changeset are updated.
//
// A listener fails if it returns an error, panics, or runs for 30 seconds. That halts the rollout of a candidate.
// For a published value, the failure is logged and its key is reported.
func (v *Value[T]) OnChange(listen func(old, next T) error) (remove func()) {
	l := &listener{call: func(old, next any) error { return listen(*old.(*T), *next.(*T)) }}
	v.client.update(func(next *state) {
		b := &next.bindings[v.slot]
		b.listeners = append(slices.Clone(b.listeners), l)
	})
	return func() {
		l.isRemoved.Store(true)
		v.client.update(func(next *state) {
			b := &next.bindings[v.slot]
			b.listeners = slices.DeleteFunc(slices.Clone(b.listeners), func(other *listener) bool { return other == l })
		})
	}
}

// binding is the state behind all Values of one key and type. Its values are pointers to that type.
type binding struct {
	key           string
	valueType     reflect.Type
	parse         func(text string) (any, error)
	listeners     []*listener
	hasOwnDecoder bool // Set by BindWith. Such a binding is never shared.

	published parsed
	candidate parsed // validateCandidates (see rollouts.go) sets this before refresh runs.
	lastGood  any    // The last valid published value, to which a halt returns.
	current   any    // The value that reads return.
	trial     *trial // Set while current is a candidate.
}

type parsed struct {
	text  string
	value any
	err   error
}

// load parses each text only once, even as it turns from a candidate into the published value.
func (b *binding) load(text string) parsed {
	switch text {
	case "":
		return parsed{err: errors.New("the config was deleted, and has no default")}
	case b.published.text:
		return b.published
	case b.candidate.text:
		return b.candidate
	}
	value, err := b.parse(text)
	return parsed{text: text, value: value, err: err}
}

// refresh selects the current value. It returns an error if it had to keep an earlier one.
func (b *binding) refresh(s *state) error {
	b.published = b.load(s.config(b.key).text)
	if b.published.err == nil {
		b.lastGood = b.published.value
	}
	_, b.trial = s.lookUp(b.key)
	if b.trial != nil {
		b.current = b.candidate.value
		return nil
	}
	if b.lastGood != nil {
		b.current = b.lastGood
	}
	return b.published.err
}

// bind adds a binding to the next state, and returns its slot. It reuses an equal binding, so that repeated calls of
// Bind do not leak.
func (c *Client) bind(next *state, b binding) (slot int, err error) {
	for i, other := range next.bindings {
		if other.key == b.key && other.valueType == b.valueType && !other.hasOwnDecoder && !b.hasOwnDecoder {
			return i, nil
		}
	}
	slot = len(next.bindings)
	next.bindings = append(next.bindings, b)
	// The new type may reject a candidate, and refresh must then select the published value.
	c.chooseCandidates(next)
	if err = next.bindings[slot].refresh(next); err == nil {
		return slot, nil
	}
	// There is no valid value to start with, so the binding is removed again.
	next.bindings = next.bindings[:slot]
	if next.config(b.key).text == "" {
		return 0, next.missing(b.key)
	}
	c.listeners.then(func() { c.applied.setFailure(b.key, failureParse) })
	return 0, fmt.Errorf("guardian: %s is not a valid %v: %w", b.key, b.valueType, err)
}

// refreshBindings updates the bound values, and returns their changes.
func (c *Client) refreshBindings(old, next *state) (changes []change) {
	for i := range old.bindings {
		b := &next.bindings[i]
		err := b.refresh(next)
		// A listener receives the candidate, so the candidate counts as used even without a read.
		if b.trial != nil && len(b.listeners) > 0 {
			b.trial.markUsed()
		}
		if !hasChanged(old, next, b.key) {
			continue
		}
		if err != nil {
			c.warn("Keeping the last good value of a config", "key", b.key, "error", err)
		}
		changes = append(changes, describeChange(&old.bindings[i], b))
	}
	return changes
}

func parse[T any](text string, decode func(text string, target any) error) (result any, err error) {
	defer recoverInto(&err)
	value := new(T)
	// encoding/json ignores null for other kinds, which would pass off the zero value as the config.
	nullableKinds := []reflect.Kind{reflect.Pointer, reflect.Map, reflect.Slice, reflect.Interface}
	if text == "null" && !slices.Contains(nullableKinds, reflect.TypeFor[T]().Kind()) {
		return nil, errors.New("the value is null")
	}
	if err := decode(text, value); err != nil {
		return nil, decodeError{err}
	}
	// Validate may belong to *T, or to T itself if that is a pointer or an interface.
	for _, receiver := range []any{value, *value} {
		if validator, ok := receiver.(interface{ Validate() error }); ok {
			return value, validator.Validate()
		}
	}
	return value, nil
}

// recoverInto keeps a panic in the service's callback from crashing the process. It must be deferred.
func recoverInto(err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("panic: %v", cause)
	}
}
