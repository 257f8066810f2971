package guardian

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"reflect"
	"regexp"
	"strings"
	"time"

	"config-guardian.invalid/guardian/internal/fields"
)

const maxListedFields = 20

// decodeConfig decodes a config with encoding/json, and warns about the fields that target has no place for.
func (c *Client) decodeConfig(key, text string, target any) error {
	if err := decode(text, target); err != nil {
		return err
	}
	c.checkFields(key, text, reflect.TypeOf(target).Elem())
	return nil
}

func decode(text string, target any) error {
	err := decodeExactly(text, target)
	// JSON Schema takes 3.0 and 1e3 for integers, but encoding/json does not.
	mismatch, isMismatch := errors.AsType[*json.UnmarshalTypeError](err)
	if isMismatch && strings.HasPrefix(mismatch.Value, "number") {
		return decodeExactly(stringOrNumber.ReplaceAllStringFunc(text, toPlainInteger), target)
	}
	return err
}

func decodeExactly(text string, target any) error {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	return decoder.Decode(target)
}

var (
	// Strings are matched too, so that nothing inside one is taken for a number.
	stringOrNumber = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[-0-9][-+.0-9eE]*`)
	// The limits keep a number such as 1e999999 from being expanded.
	shortNumber = regexp.MustCompile(`^-?[.0-9]{1,100}([eE][-+]?0*[0-9]{1,2})?$`)
)

// toPlainInteger writes a whole number without a fraction or an exponent, and returns any other token unchanged.
func toPlainInteger(token string) string {
	if !shortNumber.MatchString(token) {
		return token
	}
	if number, ok := new(big.Rat).SetString(token); ok && number.IsInt() {
		return number.Num().String()
	}
	return token
}

// typedKey is a config as one type reads it.
type typedKey struct {
	key       string
	valueType reflect.Type
}

// checkFields checks each text once, and warns once about each set of fields.
func (c *Client) checkFields(key, text string, valueType reflect.Type) {
	id := typedKey{key: key, valueType: valueType}
	if checked, _ := c.checkedTexts.Load(id); checked == text {
		return
	}
	c.checkedTexts.Store(id, text)
	paths := fields.Unknown(text, valueType)
	if len(paths) == 0 {
		return
	}
	list := strings.Join(paths[:min(len(paths), maxListedFields)], ", ")
	c.warnOnce(fmt.Sprint(key, " ", valueType, " ", list),
		"Ignoring fields of a config that no struct field takes. Add json tags, or use BindWith",
		"key", key, "type", valueType.String(), "fields", list)
}

// decodeError gives only the location and type, because decoders quote their input, which may be a password.
type decodeError struct{ cause error }

func (e decodeError) Unwrap() error { return e.cause }

func (e decodeError) Error() string {
	if errors.Is(e.cause, errInvalidDuration) {
		return errInvalidDuration.Error()
	}
	switch cause := e.cause.(type) {
	case *json.InvalidUnmarshalError:
		return cause.Error()
	case *json.UnmarshalTypeError:
		return describeMismatch(cause)
	default:
		return fmt.Sprintf("a custom unmarshaler failed with %T", cause)
	}
}

func describeMismatch(mismatch *json.UnmarshalTypeError) string {
	message := fmt.Sprintf("expected %v", mismatch.Type)
	if mismatch.Field != "" {
		message += " in the field " + mismatch.Field
	}
	kind, _, _ := strings.Cut(mismatch.Value, " ")
	message += ", got a JSON " + kind
	if mismatch.Type == reflect.TypeFor[time.Duration]() {
		message += `. For a value such as "5s", use guardian.Duration`
	}
	return message
}
