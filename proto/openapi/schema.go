package main

import (
	"encoding/json"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/streamgate/streamgate/internal/net/httprule"
	"github.com/streamgate/streamgate/proto/annotation"
	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

// types adds the schemas of a file's messages and named types. Bodies of requests have been added.
func (w *writer) types(f protoreflect.FileDescriptor) {
	for _, t := range annotation.Types(f) {
		kind := "string"
		if t.GetInteger() {
			kind = "integer"
		}
		o := obj("type", kind, "description", t.GetDescription())
		o.merge(limits(t.GetFacts()))
		w.schemas.set(t.GetName(), o)
	}
	for m := range httprule.All(f.Messages()) {
		if strings.HasSuffix(string(m.Name()), "Request") || strings.HasSuffix(f.Path(), "/options.proto") {
			continue
		}
		w.schemas.set(string(m.Name()), w.message(m))
	}
}

// message returns the schema of a message.
func (w *writer) message(m protoreflect.MessageDescriptor) *object {
	all := slices.Collect(httprule.All(m.Fields()))
	o := obj("type", "object", "description", comment(m))
	o.merge(w.fields(all, false))
	if w.strict[m.FullName()] {
		o.set("additionalProperties", false)
	}
	return o
}

// fields returns the schema of an object with these fields, in a request or elsewhere.
func (w *writer) fields(all []protoreflect.FieldDescriptor, request bool) *object {
	properties, needed := obj(), []any{}
	for _, f := range all {
		if request && f.Message() != nil {
			w.refuseUnknown(f.Message())
		}
		if request && annotation.Required(f) || !request && annotation.AlwaysPresent(f) {
			needed = append(needed, string(f.Name()))
		}
		described := w.value(f)
		if text := comment(f); text != "" {
			described.set("description", text)
		}
		if annotation.OutputOnly(f) {
			described.set("readOnly", true)
		}
		properties.set(string(f.Name()), described)
	}
	return obj("type", "object", "required", needed, "properties", properties)
}

// refuseUnknown notes that requests contain a message.
func (w *writer) refuseUnknown(m protoreflect.MessageDescriptor) {
	if w.strict[m.FullName()] || m.ParentFile().Package() != annotation.Package {
		return
	}
	w.strict[m.FullName()] = true
	for f := range httprule.All(m.Fields()) {
		if f.Message() != nil && !annotation.OutputOnly(f) {
			w.refuseUnknown(f.Message())
		}
	}
}

// value returns the schema of a field's value, without its comment.
func (w *writer) value(f protoreflect.FieldDescriptor) *object {
	facts := annotation.Field(f)
	one := f
	if f.IsMap() {
		one = f.MapValue()
	}
	o := w.single(one, facts)
	switch {
	case f.IsMap():
		if facts.GetNullable() {
			o = orNull(o)
		}
		o = obj("type", "object", "additionalProperties", o)
		count(o, "maxProperties", facts.GetMaxItems())
	case f.IsList():
		o = obj("type", "array", "items", o)
		count(o, "minItems", facts.GetMinItems())
		count(o, "maxItems", facts.GetMaxItems())
	}
	if facts.GetNullable() {
		o = orNull(o)
	}
	return o
}

// single returns the schema of a value that is no list.
func (w *writer) single(f protoreflect.FieldDescriptor, facts *apiv1.FieldFacts) *object {
	if facts.GetType() != "" {
		return ref("schemas/" + facts.GetType())
	}
	o := obj()
	switch f.Kind() {
	case protoreflect.StringKind:
		o = obj("type", "string")
	case protoreflect.BoolKind:
		o = obj("type", "boolean")
	case protoreflect.DoubleKind, protoreflect.FloatKind:
		o = obj("type", "number")
	case protoreflect.MessageKind:
		switch m := f.Message(); m.FullName() {
		case "google.protobuf.Timestamp":
			o = obj("type", "string", "format", "date-time")
		case "google.protobuf.Struct":
			o = obj("type", "object")
		case "google.protobuf.Value":
		default:
			if _, nested := m.Parent().(protoreflect.MessageDescriptor); nested {
				return w.message(m)
			}
			return ref("schemas/" + string(m.Name()))
		}
	case protoreflect.Uint32Kind, protoreflect.Uint64Kind:
		o = obj("type", "integer", "minimum", 0)
	default:
		o = obj("type", "integer")
	}
	o.merge(limits(facts))
	return o
}

// limits returns what the facts say about a single value.
func limits(facts *apiv1.FieldFacts) *object {
	o := obj("format", facts.GetFormat(), "pattern", facts.GetPattern())
	if facts.GetValues() != "" {
		var values []any
		for _, v := range strings.Fields(facts.GetValues()) {
			values = append(values, v)
		}
		o.set("enum", values)
	}
	if facts != nil && facts.Minimum != nil {
		o.set("minimum", facts.GetMinimum())
	}
	if facts != nil && facts.Maximum != nil {
		o.set("maximum", facts.GetMaximum())
	}
	count(o, "minLength", facts.GetMinLength())
	count(o, "maxLength", facts.GetMaxLength())
	if facts.GetDefault() != "" {
		o.set("default", json.RawMessage(facts.GetDefault()))
	}
	if facts.GetExample() != "" {
		o.set("examples", []any{json.RawMessage(facts.GetExample())})
	}
	return o
}

func count(o *object, name string, n uint32) {
	if n > 0 {
		o.set(name, n)
	}
}

// orNull returns a schema that also accepts null.
func orNull(o *object) *object {
	if kind, is := o.values["type"].(string); is && o.values["enum"] == nil {
		o.set("type", []any{kind, "null"})
		return o
	}
	return obj("anyOf", []any{o, obj("type", "null")})
}
