package guardian

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"net/http"
	"net/url"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"config-guardian.invalid/guardian/internal/clock"
)

// TestMain doubles as the driver of the conformance suite, whose README describes the protocol.
func TestMain(m *testing.M) {
	if os.Getenv("CONFORMANCE_DRIVER") == "1" {
		new(driver).run()
	} else {
		m.Run()
	}
}

type command struct {
	ID                           int
	Command, Key, AlsoRead, Name string
	User                         string
	Ms                           millis
	OK                           bool
	Count                        int
	Env                          map[string]string
	Options                      struct {
		Options
		Fallback, Overrides, Proxy string
		WaitMs                     millis
		Rollouts                   *bool
	}
}

// anyJSON accepts every value except the string "invalid".
type anyJSON []byte

func (j *anyJSON) UnmarshalJSON(data []byte) error { return (*json.RawMessage)(j).UnmarshalJSON(data) }

func (j anyJSON) Validate() error {
	if string(j) == `"invalid"` {
		return errors.New("the value is not allowed")
	}
	return nil
}

// journal collects entries from any goroutine. As a writer, it collects log lines.
type journal struct {
	mu      sync.Mutex
	entries []any
}

func (j *journal) add(entry any) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.entries = append(j.entries, entry)
}

func (j *journal) all() []any {
	j.mu.Lock()
	defer j.mu.Unlock()
	return append([]any{}, j.entries...)
}

func (j *journal) Write(line []byte) (int, error) {
	j.add(string(line))
	return len(line), nil
}

func (j *journal) logger() *slog.Logger {
	omitTime := func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.TimeKey {
			return slog.Attr{}
		}
		return a
	}
	return slog.New(slog.NewTextHandler(j, &slog.HandlerOptions{ReplaceAttr: omitTime}))
}

type driver struct {
	clock           manualClock
	client          atomic.Pointer[Client]
	env             map[string]string
	warnings, calls *journal
	values          map[string]*Value[anyJSON]
}

func (d *driver) run() {
	input := json.NewDecoder(os.Stdin)
	input.UseNumber()
	for {
		var cmd command
		if input.Decode(&cmd) != nil {
			return
		}
		switch cmd.Command {
		case "connect":
			options := d.prepare(cmd)
			go func() {
				c, err := Connect(clock.NewContext(context.Background(), &d.clock), options)
				d.client.Store(c)
				cmd.respond(nil, err)
			}()
		case "close":
			go func() {
				if c := d.client.Load(); c != nil {
					c.Close()
				}
				cmd.respond(nil, nil)
			}()
		default:
			cmd.respond(d.execute(cmd))
		}
	}
}

func (cmd command) respond(result any, err error) {
	response := map[string]any{"id": cmd.ID, "result": result}
	if err != nil {
		response = map[string]any{"id": cmd.ID, "error": "failed", "message": err.Error()}
	}
	codes := map[string]error{
		"invalid-option": ErrInvalidOption, "no-values": ErrNoValues, "no-config": ErrNoConfig, "unavailable": ErrUnavailable,
	}
	for code, target := range codes {
		if errors.Is(err, target) {
			response["error"] = code
		}
	}
	json.NewEncoder(os.Stdout).Encode(response)
}

func (d *driver) prepare(cmd command) Options {
	for name := range d.env {
		os.Unsetenv(name)
	}
	for name, value := range cmd.Env {
		os.Setenv(name, value)
	}
	d.env, d.warnings, d.calls = cmd.Env, &journal{}, &journal{}
	d.values = map[string]*Value[anyJSON]{}
	o := cmd.Options.Options
	o.FallbackFile = cmd.Options.Fallback
	o.OverridesFile = cmd.Options.Overrides
	o.Wait = cmd.Options.WaitMs.duration()
	o.DisableRollouts = cmd.Options.Rollouts != nil && !*cmd.Options.Rollouts
	o.Logger = d.warnings.logger()
	if cmd.Options.Proxy != "" {
		o.Proxy = func(*http.Request) (*url.URL, error) { return url.Parse(cmd.Options.Proxy) }
	}
	return o
}

func (d *driver) execute(cmd command) (any, error) {
	c := d.client.Load()
	switch cmd.Command {
	case "advance":
		d.clock.advance(cmd.Ms.duration())
	case "get":
		return readText(c, cmd.Key)
	case "status":
		return describeStatus(c.Status()), nil
	case "bind", "bound", "listen":
		value, err := d.bindOnce(c, cmd.Key)
		if err != nil || cmd.Command == "bind" {
			return nil, err
		}
		if cmd.Command == "bound" {
			return string(value.Get()), nil
		}
		value.OnChange(recordCalls(c, cmd, d.calls))
	case "calls":
		// Listeners run in the background, but the suite expects their calls once it has seen the change.
		done := newJob()
		c.updateMu.Lock()
		c.listeners.then(done.request)
		c.updateMu.Unlock()
		<-done
		return d.calls.all(), nil
	case "flag":
		return c.IsEnabled(cmd.Key, cmd.User), nil
	case "warnings":
		return d.warnings.all(), nil
	case "record":
		var err error
		if !cmd.OK {
			err = errors.New("the work failed")
		}
		for range cmd.Count {
			c.Record(cmd.Name, err)
		}
	default:
		return nil, fmt.Errorf("unknown command %s", cmd.Command)
	}
	return nil, nil
}

// bindOnce keeps its values as a service does. Binding again would refresh the state on the SDK's behalf.
func (d *driver) bindOnce(c *Client, key string) (value *Value[anyJSON], err error) {
	if d.values[key] == nil {
		d.values[key], err = Bind[anyJSON](c, key)
	}
	return d.values[key], err
}

func readText(c *Client, key string) (string, error) {
	var text json.RawMessage
	err := c.Get(key, &text)
	return string(text), err
}

func describeStatus(s Status) map[string]any {
	status := map[string]any{"source": s.Source, "index": s.Index, "ageMs": nil, "unavailable": append([]string{}, s.Unavailable...)}
	if s.Age != math.MaxInt64 {
		status["ageMs"] = s.Age / time.Millisecond
	}
	return status
}

func recordCalls(c *Client, cmd command, calls *journal) func(old, next anyJSON) error {
	return func(old, next anyJSON) error {
		call := map[string]string{"key": cmd.Key, "before": string(old), "after": string(next)}
		if cmd.AlsoRead != "" {
			call["alsoRead"], _ = readText(c, cmd.AlsoRead)
		}
		calls.add(call)
		if string(next) == `"harmful"` {
			return errors.New("the listener cannot apply the value")
		}
		return nil
	}
}
