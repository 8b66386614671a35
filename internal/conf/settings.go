package conf

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"
)

// field is a setting, or a group of settings.
type field struct {
	path     string // as in the manual: edge.tls.cert, chains[].rpc
	parent   string // the beginning of the path: "", "edge.tls." or "chains[]."
	name     string
	variable string // empty for a group, and for what is only in files
	index    []int  // of the field in Config; nil inside a list
	typ      reflect.Type
}

// fields lists all settings and groups, in the order of Config.
var fields = sync.OnceValue(func() []field { return fieldsOf(reflect.TypeFor[Config](), "", EnvPrefix, []int{}) })

func fieldsOf(t reflect.Type, parent, prefix string, index []int) (out []field) {
	for i := range t.NumField() {
		s := t.Field(i)
		name, _, _ := strings.Cut(s.Tag.Get("yaml"), ",")
		if name == "-" {
			continue
		}

		f := field{path: parent + name, parent: parent, name: name, typ: s.Type}
		if v := s.Tag.Get("env"); v != "" {
			f.variable = prefix + v
		}
		if index != nil {
			f.index = append(slices.Clone(index), i)
		}
		out = append(out, f)
		if f.isGroup() {
			out = append(out, fieldsOf(s.Type, f.path+".", prefix+s.Tag.Get("envPrefix"), f.index)...)
		} else if f.isListOfGroups() {
			out = append(out, fieldsOf(s.Type.Elem(), f.path+"[].", "", nil)...)
		}
	}
	return out
}

func findField(match func(field) bool) (field, bool) {
	if i := slices.IndexFunc(fields(), match); i >= 0 {
		return fields()[i], true
	}
	return field{}, false
}

func (f field) isGroup() bool { return f.typ.Kind() == reflect.Struct }

func (f field) isListOfGroups() bool {
	return f.typ.Kind() == reflect.Slice && f.typ.Elem().Kind() == reflect.Struct
}

func (f field) isDuration() bool { return f.typ == reflect.TypeFor[time.Duration]() }

// isSize reports whether the setting takes units. The name of such a setting has its base unit.
func (f field) isSize() bool { return strings.Contains(f.name, "bytes") }

func (f field) parseSize(text string) (int64, error) {
	return parseSize(text, f.path == "edge.max_egress_bytes" || strings.HasSuffix(f.name, "_per_second"))
}

// Changed returns the paths of the settings that differ. A list, such as chains, is one setting.
func Changed(a, b Config) (paths []string) {
	for _, f := range fields() {
		if f.index == nil || f.isGroup() {
			continue
		}
		x, y := reflect.ValueOf(a).FieldByIndex(f.index), reflect.ValueOf(b).FieldByIndex(f.index)
		bothEmpty := x.Kind() == reflect.Slice && x.Len() == 0 && y.Len() == 0
		if !bothEmpty && !reflect.DeepEqual(x.Interface(), y.Interface()) {
			paths = append(paths, f.path)
		}
	}
	return paths
}

// Adopt copies the settings with these paths from another configuration.
func (c *Config) Adopt(from Config, paths ...string) {
	for _, f := range fields() {
		if f.index != nil && slices.Contains(paths, f.path) {
			reflect.ValueOf(c).Elem().FieldByIndex(f.index).Set(reflect.ValueOf(from).FieldByIndex(f.index))
		}
	}
}
