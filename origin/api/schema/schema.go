// Package schema reads the creators' API from its protobuf descriptors: which route each rpc maps to, and which
// fields the messages have. It implements field masks for REST and gRPC.
package schema

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/httprule"
)

// whole is the body of an rpc whose message is the JSON object that is sent.
const whole = "*"

// Call is an rpc and the route that it stands for.
type Call struct {
	httprule.Rule
	Method protoreflect.MethodDescriptor
}

// Stream reports whether the rpc answers with a stream of messages.
func (c Call) Stream() bool { return c.Method.IsStreamingServer() }

// Package returns the calls of a package whose generated code is linked.
func Package(name protoreflect.FullName) ([]Call, error) {
	return Calls(httprule.Files(protoregistry.GlobalFiles, name)...)
}

// Calls returns the rpcs of the services in files, sorted by their names. It fails for one that
// stands for no route.
func Calls(files ...protoreflect.FileDescriptor) ([]Call, error) {
	var calls []Call
	for _, m := range httprule.Methods(files...) {
		c, err := read(m)
		if err != nil {
			return nil, err
		}
		calls = append(calls, c)
	}
	slices.SortFunc(calls, func(a, b Call) int {
		return strings.Compare(string(a.Method.FullName()), string(b.Method.FullName()))
	})
	return calls, nil
}

func read(m protoreflect.MethodDescriptor) (Call, error) {
	const op = "origin/api/schema.read"
	rule, err := httprule.Of(m)
	if err != nil {
		return Call{}, fault.Wrap(op, err)
	}
	c := Call{Rule: rule, Method: m}
	in, out := m.Input().Fields(), m.Output().Fields()
	for _, name := range c.Names() {
		if f := in.ByName(protoreflect.Name(name)); f == nil || f.Kind() != protoreflect.StringKind {
			return c, fault.New(op, fault.Invalid, "%s: the path has {%s}, which is not a string field of %s", m.FullName(), name, m.Input().FullName())
		}
	}
	if c.Body != "" && c.Body != whole && in.ByName(protoreflect.Name(c.Body)) == nil {
		return c, fault.New(op, fault.Invalid, "%s: the body %q is not a field of %s", m.FullName(), c.Body, m.Input().FullName())
	}
	if c.Answer != "" && out.ByName(protoreflect.Name(c.Answer)) == nil {
		return c, fault.New(op, fault.Invalid, "%s: the response body %q is not a field of %s", m.FullName(), c.Answer, m.Output().FullName())
	}
	return c, nil
}
