package schema

import (
	"bytes"
	"encoding/json"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/streamgate/streamgate/internal/net/httprule"
)

// Object returns a message as the JSON object that REST has: members are called as in the .proto
// file, and 64-bit integers are numbers, where protobuf's own JSON has text. Fields that are not set
// are missing.
func Object(m proto.Message) (map[string]any, error) {
	raw, err := protojson.MarshalOptions{UseProtoNames: true}.Marshal(m)
	if err != nil {
		return nil, err
	}
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.UseNumber()
	object := map[string]any{}
	if err := dec.Decode(&object); err != nil {
		return nil, err
	}
	numbers(m.ProtoReflect().Descriptor(), object)
	return object, nil
}

// numbers turns the 64-bit integers of an object from text into numbers.
func numbers(of protoreflect.MessageDescriptor, object map[string]any) {
	for name, v := range object {
		f := of.Fields().ByName(protoreflect.Name(name))
		switch list, isList := v.([]any); {
		case f.IsMap():
			values, _ := v.(map[string]any)
			for key := range values {
				values[key] = number(f.MapValue(), values[key])
			}
		case isList && f.IsList():
			for i := range list {
				list[i] = number(f, list[i])
			}
		default:
			object[name] = number(f, v)
		}
	}
}

func number(f protoreflect.FieldDescriptor, v any) any {
	switch v := v.(type) {
	case string:
		switch f.Kind() {
		case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind, protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
			return json.Number(v)
		}
	case map[string]any:
		if !httprule.IsWellKnown(f.Message()) {
			numbers(f.Message(), v)
		}
	}
	return v
}
