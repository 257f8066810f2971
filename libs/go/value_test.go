package guardian

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"
)

type server struct {
	Port  int
	Since time.Time
}

var validations int

func (s *server) Validate() error {
	validations++
	if s.Port == 13 {
		panic("unlucky")
	}
	if s.Port < 0 {
		return errors.New("the port is negative")
	}
	return nil
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func expectEqual[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func withServer(warnings *journal) (*TestClient, *Value[server]) {
	c := FromValues(map[string]any{"server": server{Port: 80}})
	c.options.Logger = warnings.logger()
	return c, must(Bind[server](c.Client, "server"))
}

func TestBoundReadsDoNotAllocate(t *testing.T) {
	c, value := withServer(&journal{})
	expectEqual(t, testing.AllocsPerRun(100, func() { value.Get() }), 0)

	// The first read of each new value takes another path.
	var states []*state
	for port := range 101 {
		c.Set(map[string]any{"server": server{Port: 1000 + port}})
		states = append(states, c.state.Load())
	}
	readNextState := func() {
		c.state.Store(states[0])
		states = states[1:]
		value.Get()
	}
	expectEqual(t, testing.AllocsPerRun(100, readNextState), 0)
}

func TestValueIsParsedOnceForEachChange(t *testing.T) {
	c, _ := withServer(&journal{})
	validations = 0
	c.Set(map[string]any{"server": server{Port: 81}})
	c.Set(map[string]any{"other": 1})
	expectEqual(t, must(Bind[server](c.Client, "server")).Get().Port, 81)
	expectEqual(t, validations, 1)
}

func TestGetReturnsAPrivateCopyWithExactIntegers(t *testing.T) {
	c := FromValues(map[string]any{"ids": []int64{9007199254740993}})
	for range 2 {
		var ids []any
		expectEqual(t, c.Get("ids", &ids), nil)
		expectEqual[any](t, ids[0], json.Number("9007199254740993"))
		ids[0] = "modified"
	}
}

func TestInvalidValueKeepsTheLastGoodOneAndIsNotQuoted(t *testing.T) {
	for _, text := range []string{`{"Port":-1}`, `{"Port":13}`, `{"Port":4711.5}`, `{"Since":"4711"}`, `"4711"`, `null`} {
		t.Run(text, func(t *testing.T) {
			var warnings journal
			c, value := withServer(&warnings)
			c.Set(map[string]any{"server": json.RawMessage(text)})
			expectEqual(t, value.Get().Port, 80)
			expectEqual(t, len(warnings.all()), 1)
			_, err := Bind[*server](c.Client, "server")
			if err == nil || strings.Contains(fmt.Sprint(err, warnings.all()), "4711") {
				t.Errorf("got the error %v and the warnings %v", err, warnings.all())
			}
		})
	}
}

func TestDeletedConfigKeepsItsBoundValue(t *testing.T) {
	c, value := withServer(&journal{})
	c.Set(map[string]any{"server": nil})
	expectEqual(t, value.Get().Port, 80)
	expectEqual(t, errors.Is(c.Get("server", &server{}), ErrNoConfig), true)
}

func TestListenerMayPanicOrRemoveItself(t *testing.T) {
	c, value := withServer(&journal{})
	value.OnChange(func(_, _ server) error { panic("broken") })
	var ports []int
	var remove func()
	remove = value.OnChange(func(old, next server) error {
		ports = append(ports, old.Port, next.Port)
		remove()
		return nil
	})
	c.Set(map[string]any{"server": server{Port: 81}})
	c.Set(map[string]any{"server": server{Port: 82}})
	expectEqual(t, fmt.Sprint(ports), "[80 81]")
}

func TestReadersNeverSeeHalfOfAChangeset(t *testing.T) {
	const changes = 1000
	c := FromValues(map[string]any{"a": 0, "b": 0})
	a, b := must(Bind[int](c.Client, "a")), must(Bind[int](c.Client, "b"))
	var writer sync.WaitGroup
	defer writer.Wait()
	writer.Go(func() {
		for n := range changes {
			c.Set(map[string]any{"a": n + 1, "b": n + 1})
		}
	})
	for ; a.Get() < changes; a, b = b, a {
		if first, second := a.Get(), b.Get(); second < first {
			t.Fatalf("read %d, and then %d", first, second)
		}
	}
}
