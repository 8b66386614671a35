package httprule

import (
	"iter"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// Files returns the files of a protobuf package, sorted by path.
func Files(registry *protoregistry.Files, name protoreflect.FullName) []protoreflect.FileDescriptor {
	var files []protoreflect.FileDescriptor
	registry.RangeFilesByPackage(name, func(f protoreflect.FileDescriptor) bool {
		files = append(files, f)
		return true
	})
	slices.SortFunc(files, func(a, b protoreflect.FileDescriptor) int { return strings.Compare(a.Path(), b.Path()) })
	return files
}

// List is a list of descriptors, such as protoreflect.FieldDescriptors.
type List[D protoreflect.Descriptor] interface {
	Len() int
	Get(i int) D
}

// All iterates over a list of descriptors in the order of their declaration.
func All[D protoreflect.Descriptor](list List[D]) iter.Seq[D] {
	return func(yield func(D) bool) {
		for i := range list.Len() {
			if !yield(list.Get(i)) {
				return
			}
		}
	}
}

// Methods returns the rpcs of all services in files.
func Methods(files ...protoreflect.FileDescriptor) []protoreflect.MethodDescriptor {
	var methods []protoreflect.MethodDescriptor
	for _, f := range files {
		for s := range All(f.Services()) {
			methods = slices.AppendSeq(methods, All(s.Methods()))
		}
	}
	return methods
}

// IsMask reports whether a field is a field mask. REST sends masks in the query.
func IsMask(f protoreflect.FieldDescriptor) bool {
	return f.Message() != nil && f.Message().FullName() == "google.protobuf.FieldMask"
}

// IsWellKnown reports whether a message is a well-known type, whose JSON does not follow its fields.
func IsWellKnown(m protoreflect.MessageDescriptor) bool {
	return m.ParentFile().Package() == "google.protobuf"
}

// IsFreeForm reports whether a field holds arbitrary JSON.
func IsFreeForm(f protoreflect.FieldDescriptor) bool {
	m := f.Message()
	return m != nil && (m.FullName() == "google.protobuf.Value" || m.FullName() == "google.protobuf.Struct")
}
