// Package annotation reads the options with which the creators' API describes its REST form
// (proto/streamgate/api/v1/options.proto). The OpenAPI generator and the schema tests both use it, so
// the tests check what the document promises.
package annotation

import (
	"net/http"
	"slices"

	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

// Package is the protobuf package of the creators' API.
const Package protoreflect.FullName = "streamgate.api.v1"

// Field returns the JSON constraints of a field, nil if it has none.
func Field(f protoreflect.FieldDescriptor) *apiv1.FieldFacts {
	facts, _ := proto.GetExtension(f.Options(), apiv1.E_Json).(*apiv1.FieldFacts)
	return facts
}

// Method returns the REST details of an rpc, nil if it has none.
func Method(m protoreflect.MethodDescriptor) *apiv1.MethodFacts {
	facts, _ := proto.GetExtension(m.Options(), apiv1.E_Rest).(*apiv1.MethodFacts)
	return facts
}

// Types returns the named scalar types that a file declares.
func Types(f protoreflect.FileDescriptor) []*apiv1.NamedType {
	types, _ := proto.GetExtension(f.Options(), apiv1.E_Type).([]*apiv1.NamedType)
	return types
}

// Status returns the HTTP status with which an rpc succeeds.
func Status(m protoreflect.MethodDescriptor) int {
	if status := Method(m).GetStatus(); status != 0 {
		return int(status)
	}
	if m.Output().FullName() == "google.protobuf.Empty" {
		return http.StatusNoContent
	}
	return http.StatusOK
}

// AlwaysPresent reports whether responses always include the field.
func AlwaysPresent(f protoreflect.FieldDescriptor) bool {
	return !f.HasOptionalKeyword() && !Field(f).GetOmitEmpty()
}

// Required reports whether a request must include the field.
func Required(f protoreflect.FieldDescriptor) bool {
	return hasBehavior(f, annotations.FieldBehavior_REQUIRED)
}

// OutputOnly reports whether only the server sets the field.
func OutputOnly(f protoreflect.FieldDescriptor) bool {
	return hasBehavior(f, annotations.FieldBehavior_OUTPUT_ONLY)
}

func hasBehavior(f protoreflect.FieldDescriptor, b annotations.FieldBehavior) bool {
	all, _ := proto.GetExtension(f.Options(), annotations.E_FieldBehavior).([]annotations.FieldBehavior)
	return slices.Contains(all, b)
}
