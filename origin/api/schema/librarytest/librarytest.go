// Package librarytest has a small API for tests.
package librarytest

import (
	_ "embed"
	"testing"

	_ "google.golang.org/genproto/googleapis/api/annotations" // registers google/api/annotations.proto
	_ "google.golang.org/genproto/googleapis/api/httpbody"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	_ "google.golang.org/protobuf/types/known/fieldmaskpb" // so do the others
	_ "google.golang.org/protobuf/types/known/structpb"
	_ "google.golang.org/protobuf/types/known/timestamppb"

	"github.com/streamgate/streamgate/origin/api/schema"
)

//go:embed library.textproto
var library []byte

// Library returns the calls of an API for books.
func Library(t testing.TB) map[string]schema.Call {
	t.Helper()
	var file descriptorpb.FileDescriptorProto
	if err := prototext.Unmarshal(library, &file); err != nil {
		t.Fatal(err)
	}
	described, err := protodesc.NewFile(&file, protoregistry.GlobalFiles)
	if err != nil {
		t.Fatal(err)
	}
	calls, err := schema.Calls(described)
	if err != nil {
		t.Fatal(err)
	}
	byName := map[string]schema.Call{}
	for _, c := range calls {
		byName[string(c.Method.Name())] = c
	}
	return byName
}
