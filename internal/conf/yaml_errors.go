package conf

import (
	"reflect"
	"regexp"
	"strings"
	"time"
)

var (
	unknownField = regexp.MustCompile(`field (.+) not found in type \S+`)
	wrongType    = regexp.MustCompile("cannot unmarshal !!(\\w+)( `[^`]*`)? into (\\S+)")
)

// yamlMessage rewrites an error of the YAML library without the names of Go types.
func yamlMessage(err error) string {
	text := strings.TrimPrefix(err.Error(), "yaml: ")
	text = strings.TrimPrefix(text, "unmarshal errors:\n  ")
	text = unknownField.ReplaceAllString(text, "unknown setting $1")
	text = wrongType.ReplaceAllStringFunc(text, func(s string) string {
		m := wrongType.FindStringSubmatch(s)
		return "found " + yamlKind(m[1]) + m[2] + ", want " + expected(m[3])
	})
	if strings.Contains(text, "found character that cannot start any token") {
		text += " (perhaps a tab: YAML is indented with spaces)"
	}
	return text
}

func yamlKind(tag string) string {
	switch tag {
	case "map":
		return "settings"
	case "seq":
		return "a list"
	}
	return "value"
}

// expected describes the values of the Go type with that name.
func expected(name string) string {
	t := findType(reflect.TypeFor[Config](), strings.TrimPrefix(name, "*"))
	if t == nil {
		return "another kind of value"
	}
	switch v := reflect.Zero(t); {
	case t == reflect.TypeFor[time.Duration]():
		return "a duration, such as 30s"
	case t == reflect.TypeFor[Retention]():
		return "a duration, such as 2160h, or forever"
	case v.Kind() == reflect.Bool:
		return "true or false"
	case v.CanInt(), v.CanUint():
		return "a whole number"
	case v.CanFloat():
		return "a number"
	case v.Kind() == reflect.Slice:
		return "a list, such as [a, b]"
	case v.Kind() == reflect.String:
		return "text"
	}
	return "named settings"
}

// findType returns the type with that name among t and the types of its settings, or nil.
func findType(t reflect.Type, name string) reflect.Type {
	if t.String() == name {
		return t
	}
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice:
		return findType(t.Elem(), name)
	case reflect.Struct:
		for i := range t.NumField() {
			if found := findType(t.Field(i).Type, name); found != nil {
				return found
			}
		}
	}
	return nil
}
