package rpc

import (
	"encoding/json"
	"errors"
	"fmt"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/api/schema"
)

// reading ignores members of which the schema does not know.
var reading = protojson.UnmarshalOptions{DiscardUnknown: true}

// codec is the JSON of clients that speak Connect or gRPC with JSON: the same as in REST. Its value is
// its name in the header Content-Type.
type codec string

// Connect has a codec for each of these names, which must both be replaced.
const (
	plainJSON codec = "json"
	utf8JSON  codec = "json; charset=utf-8"
)

// Name returns the name of the codec.
func (c codec) Name() string { return string(c) }

// Marshal writes a message.
func (codec) Marshal(v any) ([]byte, error) {
	m, is := v.(proto.Message)
	if !is {
		return nil, fmt.Errorf("%T is not a message", v)
	}
	object, err := schema.Object(m)
	if err != nil {
		return nil, err
	}
	return json.Marshal(object)
}

// Unmarshal reads a message. An unknown member is an error, as in REST.
func (codec) Unmarshal(raw []byte, v any) error {
	m, is := v.(proto.Message)
	if !is {
		return fmt.Errorf("%T is not a message", v)
	}
	if err := protojson.Unmarshal(raw, m); err != nil {
		return errors.New(fault.Shorten(err.Error()))
	}
	return nil
}
