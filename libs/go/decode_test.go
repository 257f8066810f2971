package guardian

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"config-guardian.invalid/guardian/internal/fields"
)

func withText(text string) (*TestClient, *journal) {
	c, warnings := FromValues(map[string]any{"app": json.RawMessage(text)}), &journal{}
	c.options.Logger = warnings.logger()
	return c, warnings
}

func TestEveryNotationOfAnIntegerBinds(t *testing.T) {
	type limits struct {
		Counts []int64
		Note   string
		Ratio  json.Number
	}
	c, _ := withText(`{"counts":[3.0,1e3,-2.50E+1,0.0,100e-02,9007199254740993.0],"note":"\"3.0","ratio":0.10}`)
	const want = `{[3 1000 -25 0 1 9007199254740993] "3.0 0.10}`
	expectEqual(t, fmt.Sprint(must(Bind[limits](c.Client, "app")).Get()), want)
	var target limits
	expectEqual(t, c.Get("app", &target), nil)
	expectEqual(t, fmt.Sprint(target), want)
}

func TestNumberIsNeverRoundedToAnInteger(t *testing.T) {
	for _, text := range []string{"3.5", "3.00000000000000000001", "1e19", "1e-1", "1e999999999", "1e-999999999"} {
		c, _ := withText(text)
		if value, err := Bind[int64](c.Client, "app"); err == nil {
			t.Errorf("%s was bound as %d", text, value.Get())
		}
	}
}

func TestDurationNeedsAUnit(t *testing.T) {
	c := FromValues(map[string]any{"app": Duration{90 * time.Second}})
	expectEqual(t, must(readText(c.Client, "app")), `"1m30s"`)
	expectEqual(t, must(Bind[Duration](c.Client, "app")).Get().Duration, 90*time.Second)
	_, err := Bind[time.Duration](c.Client, "app")
	expectEqual(t, strings.Contains(fmt.Sprint(err), "use guardian.Duration"), true)

	for _, text := range []string{`4711`, `"4711"`} {
		c, _ := withText(text)
		if _, err := Bind[Duration](c.Client, "app"); err == nil || strings.Contains(err.Error(), "4711") {
			t.Errorf("got the error %v for %s", err, text)
		}
	}
}

type address struct{ Host string }

type database struct {
	address
	*Pool
	MaxIdle  int    `yaml:"max_idle"`
	User     string `json:"login,omitempty"`
	Skipped  int    `json:"-"`
	private  int
	Replicas []*address
	Shards   map[string]address
	Extra    any
	Raw      json.RawMessage
	Since    time.Time
}

type Pool struct {
	*Pool
	Size int
}

func TestUnknownFieldsAreThoseThatTheDecoderIgnores(t *testing.T) {
	tests := map[string]string{
		`{"host":"a","SIZE":1,"login":"b","maxIdle":1}`:    "",
		`{"extra":{"a":1},"raw":[{"a":1}],"since":null}`:   "",
		`{"max_idle":1,"user":"b"}`:                        "/max_idle /user",
		`{"skipped":1}`:                                    "/skipped",
		`{"private":1}`:                                    "/private",
		`{"pool":{}}`:                                      "/pool",
		`{"replicas":[{"port":1},null,{"port":2}]}`:        "/replicas/*/port",
		`{"shards":{"token-4711":{"host":"a","port":80}}}`: "/shards/*/port",
	}
	for text, want := range tests {
		expectEqual(t, strings.Join(fields.Unknown(text, reflect.TypeFor[database]()), " "), want)
		decoder := json.NewDecoder(strings.NewReader(text))
		decoder.DisallowUnknownFields()
		expectEqual(t, decoder.Decode(&database{}) == nil, want == "")
	}
}

func TestIgnoredFieldsAreLoggedOnce(t *testing.T) {
	c, warnings := withText(`{"host":"a","max_idle":1}`)
	value := must(Bind[database](c.Client, "app"))
	c.Set(map[string]any{"app": json.RawMessage(`{"host":"b","max_idle":2}`)})
	expectEqual(t, c.Get("app", &database{}), nil)
	expectEqual(t, value.Get().Host, "b")
	expectEqual(t, len(warnings.all()), 1)
	expectEqual(t, strings.Contains(fmt.Sprint(warnings.all()), "fields=/max_idle"), true)

	c.Set(map[string]any{"app": json.RawMessage(`{"hostname":"b"}`)})
	expectEqual(t, strings.Contains(fmt.Sprint(warnings.all()), "fields=/hostname"), true)
}

func TestBindWithValidatesTheResultOfItsOwnDecoder(t *testing.T) {
	c, warnings := withText(`{"listen_port":80}`)
	byTags := must(Bind[server](c.Client, "app"))
	value := must(BindWith[server](c.Client, "app", func(data []byte, target any) error {
		if _, err := fmt.Sscanf(string(data), `{"listen_port":%d}`, &target.(*server).Port); err != nil {
			return errors.New("cannot decode " + string(data))
		}
		return nil
	}))
	expectEqual(t, byTags.Get().Port, 0)
	for _, text := range []string{`{"listen_port":-1}`, `{"listen_port":"4711"}`} {
		c.Set(map[string]any{"app": json.RawMessage(text)})
		expectEqual(t, value.Get().Port, 80)
	}
	expectEqual(t, strings.Contains(fmt.Sprint(warnings.all()), "4711"), false)
}
