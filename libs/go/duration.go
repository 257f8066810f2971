package guardian

import (
	"errors"
	"time"
)

// errInvalidDuration replaces the error of [time.ParseDuration], which quotes its input.
var errInvalidDuration = errors.New(`expected a duration with a unit, such as "5s" or "1h30m"`)

// Duration is a [time.Duration] that a config gives as a string, such as "5s". It rejects a number, which a plain
// time.Duration would take for nanoseconds.
type Duration struct{ time.Duration }

// MarshalText implements [encoding.TextMarshaler].
func (d Duration) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalText accepts the formats of [time.ParseDuration].
func (d *Duration) UnmarshalText(text []byte) error {
	duration, err := time.ParseDuration(string(text))
	if err != nil {
		return errInvalidDuration
	}
	d.Duration = duration
	return nil
}
