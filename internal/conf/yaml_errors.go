package conf

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/internal/model/duration"
)

var wrongType = regexp.MustCompile("cannot construct !!(\\w+)( `[^`]*`)? into (\\S+)")

// yamlMessage rewrites an error of the YAML library, with a line for each fault and without the names of Go types.
func yamlMessage(err error) string {
	if several, ok := errors.AsType[*yaml.LoadErrors](err); ok {
		var lines []string
		for _, one := range several.Errors {
			lines = append(lines, yamlMessage(one))
		}
		return strings.Join(lines, "\n  ")
	}

	one, ok := errors.AsType[*yaml.LoadError](err)
	if !ok {
		return err.Error()
	}
	text := one.Message
	if m := wrongType.FindStringSubmatch(text); m != nil {
		text = "found " + yamlKind(m[1]) + m[2] + ", want " + expected(m[3])
	}
	if start := one.ContextMark.Line; start > 0 && start != one.Mark.Line {
		text += fmt.Sprintf(", %s that starts in line %d", one.ContextMsg, start)
	}
	if one.Mark.Line == 0 {
		return text
	}
	return fmt.Sprintf("line %d: %s", one.Mark.Line, text)
}

// syntaxHint names what editors and copying from web pages leave in a file that is not valid YAML. It is empty if
// there is nothing of the kind.
func syntaxHint(file string) string {
	for i, line := range strings.Split(file, "\n") {
		line, _, _ = strings.Cut(line, "#")
		switch {
		case strings.HasPrefix(line, "```"):
			return fmt.Sprintf(" (remove the Markdown fence in line %d)", i+1)
		case strings.HasPrefix(strings.TrimLeft(line, " "), "\t") && strings.TrimSpace(line) != "":
			return fmt.Sprintf(" (perhaps a tab in line %d: YAML is indented with spaces)", i+1)
		case strings.HasPrefix(strings.TrimLeft(line, " "), "\u00a0") || strings.Contains(line, ":\u00a0"):
			return fmt.Sprintf(" (line %d has a no-break space: replace it with a normal one)", i+1)
		}
	}
	return ""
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
		return duration.Want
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

var indentedByTwo = regexp.MustCompile(`(?m)^  [\w-]`)

// indentHint is syntaxHint for lines of the manual in a section that `cluster init` or `join` wrote.
func indentHint(file []byte) string {
	if indentOf(file) != 4 || !indentedByTwo.Match(file) {
		return ""
	}
	return " (the file indents by 4 spaces, but some lines by 2: align them, or move them to the end of the file and repeat their section's name)"
}
