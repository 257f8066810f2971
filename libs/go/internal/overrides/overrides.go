// Package overrides reads a developer's file of JSON merge patches (RFC 7396), and applies them.
// It works on JSON text, so that numbers stay exact. Errors never quote a value, which may be a password.
package overrides

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Field is one field of a JSON object, with its value as compact JSON.
type Field struct{ Name, Value string }

// Object holds the fields of a JSON object in their order.
type Object []Field

// Get returns the value of a field, or "" if it is missing.
func (o Object) Get(name string) string {
	if i := o.index(name); i >= 0 {
		return o[i].Value
	}
	return ""
}

func (o Object) index(name string) int {
	return slices.IndexFunc(o, func(f Field) bool { return f.Name == name })
}

// Both patterns also match strings, so that nothing inside a string is taken for syntax.
var (
	comments       = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|//[^\r\n]*|(?s:/\*.*?\*/)`)
	trailingCommas = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"|,(\s*[}\]])`)
)

// Read returns the patch of each config.
func Read(path string) (Object, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	text, err := toCompactJSON(strings.TrimPrefix(string(data), "\ufeff"))
	if err != nil {
		return nil, err
	}
	if !isObject(text) {
		return nil, errors.New(`expected an object such as {"checkout": {"port": 3000}}`)
	}
	patches := fieldsOf(text)
	for _, patch := range patches {
		if patch.Value == "null" {
			return nil, fmt.Errorf("%s is null, but an override cannot remove a whole config", patch.Name)
		}
	}
	return patches, checkDuplicates(patches)
}

func toCompactJSON(text string) (string, error) {
	if !utf8.ValidString(text) {
		return "", errors.New("the file is not valid UTF-8")
	}
	text = comments.ReplaceAllStringFunc(text, func(match string) string {
		if match[0] == '"' {
			return match
		}
		return " " + strings.Repeat("\n", strings.Count(match, "\n"))
	})
	text = trailingCommas.ReplaceAllStringFunc(text, func(match string) string { return strings.TrimPrefix(match, ",") })
	if strings.TrimSpace(text) == "" {
		return "", errors.New("the file is empty. Write {} for no overrides")
	}
	if syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(text), new(json.RawMessage))); ok {
		return "", fmt.Errorf("invalid JSON at or before line %d", 1+strings.Count(text[:syntax.Offset], "\n"))
	}
	var compact bytes.Buffer
	err := json.Compact(&compact, []byte(text))
	return compact.String(), err
}

func checkDuplicates(object Object) error {
	for i, field := range object {
		if object.index(field.Name) != i {
			return fmt.Errorf("%q appears twice in one object", field.Name)
		}
		if err := checkDuplicates(fieldsOf(field.Value)); err != nil {
			return err
		}
	}
	return nil
}

func isObject(text string) bool { return strings.HasPrefix(text, "{") }

// fieldsOf takes valid JSON. Anything but an object has no fields.
func fieldsOf(text string) (fields Object) {
	decoder := json.NewDecoder(strings.NewReader(text))
	_, _ = decoder.Token()
	for isObject(text) && decoder.More() {
		name, _ := decoder.Token()
		var value json.RawMessage
		_ = decoder.Decode(&value)
		fields = append(fields, Field{Name: fmt.Sprint(name), Value: string(value)})
	}
	return fields
}

// Fits reports whether a patch can apply to a whole config.
func Fits(patch, text string) bool { return !isObject(patch) || isObject(text) }

// Merge returns the patched text.
func Merge(patch, text string) string {
	if !isObject(patch) {
		return patch
	}
	fields := fieldsOf(text)
	for _, change := range fieldsOf(patch) {
		switch i := fields.index(change.Name); {
		case change.Value == "null":
			fields = slices.DeleteFunc(fields, func(f Field) bool { return f.Name == change.Name })
		case i >= 0:
			fields[i].Value = Merge(change.Value, fields[i].Value)
		default:
			fields = append(fields, Field{Name: change.Name, Value: Merge(change.Value, "")})
		}
	}
	parts := make([]string, len(fields))
	for i, field := range fields {
		name, _ := json.Marshal(field.Name)
		parts[i] = string(name) + ":" + field.Value
	}
	return "{" + strings.Join(parts, ",") + "}"
}

var pointerEscapes = strings.NewReplacer("~", "~0", "/", "~1")

// Describe lists the patched paths below a config's key or path, and marks likely mistakes.
func Describe(path, patch, text string) (paths []string) {
	changes := fieldsOf(patch)
	switch {
	case text == "" && patch == "null":
		return []string{path + " (not found)"}
	case text == "":
		return []string{path + " (new)"}
	case isObject(patch) && text[0] == '[':
		return []string{path + " (replaces a list)"}
	case len(changes) == 0:
		return []string{path}
	}
	if !strings.Contains(path, "#") {
		path += "#"
	}
	fields := fieldsOf(text)
	for _, change := range changes {
		fieldPath := path + "/" + pointerEscapes.Replace(change.Name)
		paths = append(paths, Describe(fieldPath, change.Value, fields.Get(change.Name))...)
	}
	return paths
}
