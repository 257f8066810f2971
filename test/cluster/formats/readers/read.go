// Usage: go run read.go yaml.v2|yaml.v3|docker. See real-readers.ts for the protocol.
package main

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"github.com/docker/cli/pkg/kvfile"
	yaml2 "gopkg.in/yaml.v2"
	yaml3 "gopkg.in/yaml.v3"
)

// plain marks the keys and values that JSON would otherwise turn into strings.
func plain(value any) any {
	switch typed := value.(type) {
	case map[any]any:
		fields := map[string]any{}
		for key, field := range typed {
			name, isString := key.(string)
			if !isString {
				name = fmt.Sprintf("%T %v", key, key)
			}
			fields[name] = field
		}
		return plain(fields)
	case map[string]any:
		for name, field := range typed {
			typed[name] = plain(field)
		}
	case []any:
		for n, item := range typed {
			typed[n] = plain(item)
		}
	case fmt.Stringer:
		return fmt.Sprintf("%T %v", typed, typed)
	}
	return value
}

func read(file []byte) (value any, err error) {
	switch os.Args[1] {
	case "yaml.v2":
		err = yaml2.Unmarshal(file, &value)
	case "yaml.v3":
		err = yaml3.Unmarshal(file, &value)
	case "docker":
		var lines []string
		lines, err = kvfile.ParseFromReader(bytes.NewReader(file), nil)
		variables := map[string]string{}
		for _, line := range lines {
			name, text, _ := strings.Cut(line, "=")
			variables[name] = text
		}
		value = variables
	}
	return plain(value), err
}

func main() {
	lines, out := bufio.NewScanner(os.Stdin), json.NewEncoder(os.Stdout)
	lines.Buffer(nil, 1<<24)
	for lines.Scan() {
		file, _ := base64.StdEncoding.DecodeString(lines.Text())
		value, err := read(file)
		if err == nil {
			err = out.Encode(value)
		}
		if err != nil {
			out.Encode("error: " + err.Error())
		}
	}
}
