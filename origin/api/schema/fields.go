package schema

import (
	"encoding/json"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/httprule"
)

const (
	// FieldsParam is the query parameter that names the wanted fields of an answer.
	FieldsParam = "fields"
	// MaskParam is the query parameter that names the fields that a PATCH sets.
	MaskParam = "update_mask"
	// maxPaths is how many fields a mask may name.
	maxPaths = 100
)

// Fields are the wanted fields of an answer: a name and the wanted fields below it. A name that has
// none below it is wanted whole.
type Fields map[string]Fields

// Fields reads a list such as "id,title,gate.any". In a list, the names are those of an item. It
// fails with Invalid for a name that the answer cannot have.
func (c Call) Fields(list string) (Fields, error) {
	wanted := Fields{}
	paths := strings.Split(list, ",")
	if len(paths) > maxPaths {
		return nil, fault.At("origin/api/schema.Fields", fault.Invalid, FieldsParam, "%d fields, limit %d", len(paths), maxPaths)
	}
	for _, path := range paths {
		names, err := c.split(path)
		if err != nil {
			return nil, err
		}
		wanted.add(names)
	}
	return wanted, nil
}

// add keeps a name whole if one path names it and another one a field below it.
func (f Fields) add(path []string) {
	below, known := f[path[0]]
	switch {
	case known && len(below) == 0:
	case len(path) == 1:
		f[path[0]] = nil
	default:
		if below == nil {
			below = Fields{}
			f[path[0]] = below
		}
		below.add(path[1:])
	}
}

// split checks a path such as "gate.any" against the answer, and returns its names. The key of a map
// may have dots.
func (c Call) split(path string) ([]string, error) {
	const op = "origin/api/schema.split"
	of := c.Method.Output()
	if c.Answer != "" {
		of = of.Fields().ByName(protoreflect.Name(c.Answer)).Message()
	}
	if items := listed(of); items != nil {
		of = items.Message()
	}
	all := strings.Split(path, ".")
	for i, name := range all {
		if of == nil {
			return nil, fault.At(op, fault.Invalid, FieldsParam, "%.80q: the field has no subfields", path)
		}
		if httprule.IsWellKnown(of) {
			break
		}
		f := of.Fields().ByName(protoreflect.Name(name))
		if f == nil {
			return nil, fault.At(op, fault.Invalid, FieldsParam, "unknown field %.80q; valid fields: %s", path, names(of))
		}
		if of = f.Message(); f.IsMap() {
			return strings.SplitN(path, ".", i+2), nil
		}
	}
	return all, nil
}

func names(of protoreflect.MessageDescriptor) string {
	var all []string
	for f := range httprule.All(of.Fields()) {
		all = append(all, string(f.Name()))
	}
	return strings.Join(all, ", ")
}

// listed returns the field with the items if a message is the answer of a list, else nil.
func listed(m protoreflect.MessageDescriptor) protoreflect.FieldDescriptor {
	if m == nil || !strings.HasPrefix(string(m.Name()), "List") {
		return nil
	}
	for f := range httprule.All(m.Fields()) {
		if f.IsList() && f.Message() != nil {
			return f
		}
	}
	return nil
}

// Keep returns an answer of the call with the wanted fields alone. What a list says beside its items
// stays.
func (c Call) Keep(f Fields, answer []byte) ([]byte, error) {
	if items := listed(c.Method.Output()); items != nil && c.Answer == "" {
		var page map[string]json.RawMessage
		if err := json.Unmarshal(answer, &page); err != nil {
			return nil, err
		}
		kept, err := f.keep(page[string(items.Name())])
		if err != nil {
			return nil, err
		}
		page[string(items.Name())] = kept
		return json.Marshal(page)
	}
	return f.keep(answer)
}

// keep leaves everything that it does not remove as it is written.
func (f Fields) keep(raw json.RawMessage) (json.RawMessage, error) {
	if len(f) == 0 || len(raw) == 0 {
		return raw, nil
	}
	switch raw[0] {
	case '{':
		var all map[string]json.RawMessage
		if err := json.Unmarshal(raw, &all); err != nil {
			return nil, err
		}
		some := make(map[string]json.RawMessage, len(f))
		for name, below := range f {
			if v, has := all[name]; has {
				kept, err := below.keep(v)
				if err != nil {
					return nil, err
				}
				some[name] = kept
			}
		}
		return json.Marshal(some)
	case '[':
		var all []json.RawMessage
		if err := json.Unmarshal(raw, &all); err != nil {
			return nil, err
		}
		for i := range all {
			kept, err := f.keep(all[i])
			if err != nil {
				return nil, err
			}
			all[i] = kept
		}
		return json.Marshal(all)
	}
	return raw, nil
}
