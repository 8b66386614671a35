package schematest

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/streamgate/streamgate/internal/net/httprule"
	"github.com/streamgate/streamgate/proto/annotation"
	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

// message checks that a value has all members that a message always has, and no others.
func message(of protoreflect.MessageDescriptor, v any, at string) error {
	object, is := v.(map[string]any)
	if !is {
		return fmt.Errorf("%s is %.60v, want an object", pointer(at), v)
	}
	var wrong []error
	for name := range object {
		if of.Fields().ByName(protoreflect.Name(name)) == nil {
			wrong = append(wrong, fmt.Errorf("%s/%s is unknown", at, name))
		}
	}
	for f := range httprule.All(of.Fields()) {
		here := at + "/" + string(f.Name())
		value, has := object[string(f.Name())]
		if has {
			wrong = append(wrong, field(f, value, here))
		} else if needed(f) {
			wrong = append(wrong, fmt.Errorf("%s is missing", here))
		}
	}
	return errors.Join(wrong...)
}

// needed reports whether the JSON of a message must have a field. Requests say so themselves.
func needed(f protoreflect.FieldDescriptor) bool {
	if !strings.HasSuffix(string(f.ContainingMessage().Name()), "Request") {
		return annotation.AlwaysPresent(f)
	}
	return annotation.Required(f)
}

// field checks the value of a member.
func field(f protoreflect.FieldDescriptor, v any, at string) error {
	var wrong []error
	switch {
	case v == nil && annotation.Field(f).GetNullable() && !f.HasOptionalKeyword():
	case v == nil && !httprule.IsFreeForm(f):
		return fmt.Errorf("%s is null", at)
	case f.IsList():
		list, is := v.([]any)
		if !is {
			return fmt.Errorf("%s is %.60v, want a list", at, v)
		}
		for i, one := range list {
			wrong = append(wrong, single(f, annotation.Field(f), one, at+"/"+strconv.Itoa(i)))
		}
	case f.IsMap():
		object, is := v.(map[string]any)
		if !is {
			return fmt.Errorf("%s is %.60v, want an object", at, v)
		}
		for key, one := range object {
			wrong = append(wrong, single(f.MapValue(), annotation.Field(f), one, at+"/"+key))
		}
	default:
		return single(f, annotation.Field(f), v, at)
	}
	return errors.Join(wrong...)
}

// single checks a value that is no list.
func single(f protoreflect.FieldDescriptor, known *apiv1.FieldFacts, v any, at string) error {
	if name := known.GetType(); name != "" && named()[name] == nil {
		return nil // part.json has its schema
	}
	ok := false
	switch f.Kind() {
	case protoreflect.StringKind:
		text, is := v.(string)
		if is {
			return word(known, text, at)
		}
	case protoreflect.BoolKind:
		_, ok = v.(bool)
	case protoreflect.MessageKind:
		if f.Message().FullName() == "google.protobuf.Timestamp" {
			text, _ := v.(string)
			_, err := time.Parse(time.RFC3339, text)
			ok = err == nil
			break
		}
		if httprule.IsFreeForm(f) {
			return nil
		}
		return message(f.Message(), v, at)
	case protoreflect.DoubleKind:
		_, ok = v.(json.Number)
	default:
		n, is := v.(json.Number)
		ok = is && !strings.ContainsAny(n.String(), ".eE")
	}
	if !ok {
		return fmt.Errorf("%s is %.60v, want %s", at, v, f.Kind())
	}
	return nil
}

// word checks a text against the values and the pattern of its field.
func word(known *apiv1.FieldFacts, text, at string) error {
	if name := known.GetType(); name != "" {
		known = named()[name]
	}
	if values := strings.Fields(known.GetValues()); len(values) > 0 && !slices.Contains(values, text) {
		return fmt.Errorf("%s is %q, want one of %s", at, text, values)
	}
	if pattern := known.GetPattern(); pattern != "" && !regexp.MustCompile(pattern).MatchString(text) {
		return fmt.Errorf("%s is %q, want %s", at, text, pattern)
	}
	return nil
}

// named has the facts of the named types.
var named = sync.OnceValue(func() map[string]*apiv1.FieldFacts {
	out := map[string]*apiv1.FieldFacts{}
	for _, f := range httprule.Files(protoregistry.GlobalFiles, annotation.Package) {
		for _, t := range annotation.Types(f) {
			out[t.GetName()] = t.GetFacts()
		}
	}
	return out
})

// same checks that JSON was not changed by a message that has read it. protobuf writes 64-bit numbers
// as text, and times in a form of its own.
func same(given, kept any, at string) error {
	switch given := given.(type) {
	case nil:
		return nil
	case map[string]any:
		kept, _ := kept.(map[string]any)
		for name, v := range given {
			if err := same(v, kept[name], at+"/"+name); err != nil {
				return err
			}
		}
		return nil
	case []any:
		kept, _ := kept.([]any)
		if len(kept) != len(given) {
			return fmt.Errorf("%s has %d entries, and %d after reading", pointer(at), len(given), len(kept))
		}
		for i := range given {
			if err := same(given[i], kept[i], at+"/"+strconv.Itoa(i)); err != nil {
				return err
			}
		}
		return nil
	}
	a, b := fmt.Sprint(given), fmt.Sprint(kept)
	if a == b {
		return nil
	}
	one, err := time.Parse(time.RFC3339, a)
	other, err2 := time.Parse(time.RFC3339, b)
	if err == nil && err2 == nil && one.Equal(other) {
		return nil
	}
	return fmt.Errorf("%s is %s, and %s after reading", pointer(at), a, b)
}

func pointer(at string) string {
	if at == "" {
		return "the JSON"
	}
	return at
}
