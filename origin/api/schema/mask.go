package schema

import (
	"encoding/json"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/httprule"
)

// Masked returns the body of a PATCH that sets just the fields that a mask names, such as
// "title,metadata.color". One that the body does not have is reset to its empty value. "*" stands
// for all fields.
func (c Call) Masked(mask string, body []byte) ([]byte, error) {
	const op = "origin/api/schema.Masked"
	given := map[string]json.RawMessage{}
	if len(body) > 0 {
		if err := json.Unmarshal(body, &given); err != nil {
			return body, nil //nolint:nilerr // the handler says what is wrong with it
		}
	}
	fields, paths := c.changeable(), strings.Split(mask, ",")
	if mask == "*" {
		paths = fields
	}
	if len(paths) > maxPaths {
		return nil, fault.At(op, fault.Invalid, MaskParam, "%d fields, limit %d", len(paths), maxPaths)
	}
	set := map[string]json.RawMessage{}
	for name, v := range given {
		// As in encoding/json, which the handlers use, case does not matter.
		at := slices.IndexFunc(fields, func(f string) bool { return strings.EqualFold(f, name) })
		if at < 0 {
			set[name] = v // the handler refuses it
		} else if _, has := given[fields[at]]; !has {
			given[fields[at]] = v
		}
	}
	keys := map[string]map[string]json.RawMessage{} // of fields whose keys the mask names
	for _, path := range paths {
		name, key, below := strings.Cut(path, ".")
		if !slices.Contains(fields, name) {
			return nil, fault.At(op, fault.Invalid, MaskParam, "unknown field %.80q; valid fields: %s", path, strings.Join(fields, ", "))
		}
		f := c.body().Fields().ByName(protoreflect.Name(name))
		if !below {
			if set[name] = given[name]; set[name] == nil || string(set[name]) == "null" {
				set[name] = empty(f)
			}
			continue
		}
		if !f.IsMap() {
			return nil, fault.At(op, fault.Invalid, MaskParam, "%.80q: %s can only be set as a whole", path, name)
		}
		if keys[name] == nil {
			keys[name] = map[string]json.RawMessage{}
		}
		var values map[string]json.RawMessage
		_ = json.Unmarshal(given[name], &values) // a body without the field has none of its keys
		if keys[name][key] = values[key]; values[key] == nil {
			keys[name][key] = json.RawMessage("null")
		}
	}
	for name, values := range keys {
		if _, whole := set[name]; whole {
			continue
		}
		raw, err := json.Marshal(values)
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
		set[name] = raw
	}
	return json.Marshal(set)
}

// body returns the message that is the JSON body.
func (c Call) body() protoreflect.MessageDescriptor {
	return c.BodyOf(c.Method.Input())
}

// changeable returns the fields of the body. Neither names in the path nor masks are among them.
func (c Call) changeable() []string {
	var out []string
	inPath := c.Names()
	for f := range httprule.All(c.body().Fields()) {
		if !httprule.IsMask(f) && (c.Body != whole || !slices.Contains(inPath, string(f.Name()))) {
			out = append(out, string(f.Name()))
		}
	}
	return out
}

// empty returns the JSON that sets a field to its empty value.
func empty(f protoreflect.FieldDescriptor) json.RawMessage {
	switch {
	case f.IsList():
		return json.RawMessage("[]")
	case f.IsMap() || f.Message() != nil:
		return json.RawMessage("null")
	case f.Kind() == protoreflect.StringKind:
		return json.RawMessage(`""`)
	case f.Kind() == protoreflect.BoolKind:
		return json.RawMessage("false")
	}
	return json.RawMessage("0")
}
