// Package fields finds the fields of a JSON text that encoding/json ignores. The decoder itself can name only the first.
package fields

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// Unknown returns the sorted paths of the fields that no struct field of target takes.
// An index or the key of a map is written as *, because it is data.
func Unknown(text string, target reflect.Type) []string {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	var value any
	_ = decoder.Decode(&value) // An invalid text has no fields.
	s := search{unknown: map[string]bool{}, fieldsByType: map[reflect.Type][]field{}}
	s.visit(value, target, "")
	return slices.Sorted(maps.Keys(s.unknown))
}

type search struct {
	unknown      map[string]bool
	fieldsByType map[reflect.Type][]field
}

type field struct {
	name      string
	valueType reflect.Type
}

func (s search) visit(value any, target reflect.Type, path string) {
	if reflect.PointerTo(target).Implements(reflect.TypeFor[json.Unmarshaler]()) {
		return
	}
	object, _ := value.(map[string]any)
	list, _ := value.([]any)
	switch target.Kind() {
	case reflect.Pointer:
		s.visit(value, target.Elem(), path)
	case reflect.Slice, reflect.Array:
		for _, element := range list {
			s.visit(element, target.Elem(), path+"/*")
		}
	case reflect.Map:
		for _, element := range object {
			s.visit(element, target.Elem(), path+"/*")
		}
	case reflect.Struct:
		s.visitStruct(object, target, path)
	}
}

func (s search) visitStruct(object map[string]any, target reflect.Type, path string) {
	fields, isKnown := s.fieldsByType[target]
	if !isKnown {
		fields = fieldsOf(target)
		s.fieldsByType[target] = fields
	}
	for name, value := range object {
		if f, exists := find(fields, name); exists {
			s.visit(value, f.valueType, path+"/"+name)
		} else {
			s.unknown[path+"/"+name] = true
		}
	}
}

// find prefers an exact match, as encoding/json does.
func find(fields []field, name string) (match field, exists bool) {
	for _, f := range fields {
		if f.name == name {
			return f, true
		}
		if !exists && strings.EqualFold(f.name, name) {
			match, exists = f, true
		}
	}
	return match, exists
}

// fieldsOf lists the fields of a struct, followed by those of the structs that it embeds without a name.
func fieldsOf(target reflect.Type) (fields []field) {
	structs := []reflect.Type{target}
	for next := 0; next < len(structs); next++ {
		for f := range structs[next].Fields() {
			tag := f.Tag.Get("json")
			name, _, _ := strings.Cut(tag, ",")
			embedded := embeddedStruct(f)
			switch {
			case tag == "-" || (!f.IsExported() && embedded == nil):
				continue
			case name != "" || embedded == nil:
				fields = append(fields, field{name: cmp.Or(name, f.Name), valueType: f.Type})
			case !slices.Contains(structs, embedded):
				structs = append(structs, embedded)
			}
		}
	}
	return fields
}

// embeddedStruct returns nil unless the field embeds a struct, or a pointer to one.
func embeddedStruct(f reflect.StructField) reflect.Type {
	t := f.Type
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if !f.Anonymous || t.Kind() != reflect.Struct {
		return nil
	}
	return t
}
