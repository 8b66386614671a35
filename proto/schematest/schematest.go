// Package schematest checks requests and responses of the creators' API against its schema, proto/streamgate/api/v1.
// Only tests import it.
package schematest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/streamgate/streamgate/internal/net/httprule"
	"github.com/streamgate/streamgate/proto/annotation"
	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

// Call is an rpc and its route.
type Call struct {
	protoreflect.MethodDescriptor
	httprule.Rule
	path *regexp.Regexp
	// Status is that of an answer without an error.
	Status int
}

// Calls returns all rpcs that answer once, by their routes, such as "GET /v1/videos/{video}".
var Calls = sync.OnceValue(func() map[string]Call {
	calls := map[string]Call{}
	for _, m := range httprule.Methods(httprule.Files(protoregistry.GlobalFiles, annotation.Package)...) {
		if !m.IsStreamingServer() {
			c := callOf(m)
			calls[c.Route()] = c
		}
	}
	return calls
})

func callOf(m protoreflect.MethodDescriptor) Call {
	rule, err := httprule.Of(m)
	if err != nil {
		panic(err) // only tests get here
	}
	c := Call{MethodDescriptor: m, Rule: rule, Status: annotation.Status(m)}
	c.path = regexp.MustCompile("^" + regexp.MustCompile(`\\\{\w+\\\}`).ReplaceAllString(regexp.QuoteMeta(c.Path), `[^/:]+`) + "$")
	return c
}

// Find returns the route of a request, and false if no rpc stands for it.
func Find(method, path string) (string, bool) {
	for route, c := range Calls() {
		if c.Verb == method && c.path.MatchString(path) {
			return route, true
		}
	}
	return "", false
}

// Check returns what is wrong with an answer to a request. Only JSON has a schema.
func Check(method, path string, status int, mediaType string, body []byte) error {
	route, found := Find(method, path)
	if !found {
		return nil
	}
	c := Calls()[route]
	of := c.Output()
	switch {
	case status >= 400 && strings.HasPrefix(mediaType, "application/problem+json"):
		return problem(route, body)
	case status != c.Status:
		return fmt.Errorf("%s answers with %d, want %d or a problem", route, status, c.Status)
	case of.ParentFile().Package() != annotation.Package: // nothing, or a file
		return nil
	}
	if err := read(of, body); err != nil {
		return fmt.Errorf("the response to %s is not a valid %s: %w", route, of.Name(), err)
	}
	return nil
}

// problem checks an error. It may have more members than others (RFC 9457, 3.2).
func problem(route string, body []byte) error {
	var all map[string]json.RawMessage
	if err := json.Unmarshal(body, &all); err != nil {
		return fmt.Errorf("the error of %s: %w", route, err)
	}
	of := (*apiv1.Problem)(nil).ProtoReflect().Descriptor()
	for name := range all {
		if of.Fields().ByName(protoreflect.Name(name)) == nil {
			delete(all, name)
		}
	}
	known, err := json.Marshal(all)
	if err == nil {
		err = read(of, known)
	}
	if err != nil {
		return fmt.Errorf("the error of %s is not a valid Problem: %w", route, err)
	}
	return nil
}

// read reads a JSON object into a message and back, and compares.
func read(of protoreflect.MessageDescriptor, raw []byte) error {
	given, err := decode(raw)
	if err != nil {
		return err
	}
	if err := message(of, given, ""); err != nil {
		return err
	}
	kind, err := protoregistry.GlobalTypes.FindMessageByName(of.FullName())
	if err != nil {
		return err
	}
	m := kind.New().Interface()
	if err := protojson.Unmarshal(raw, m); err != nil {
		return err
	}
	again, err := protojson.MarshalOptions{UseProtoNames: true, EmitDefaultValues: true}.Marshal(m)
	if err != nil {
		return err
	}
	kept, err := decode(again)
	if err != nil {
		return err
	}
	return same(given, kept, "")
}

// decode reads JSON and keeps its numbers as they are written.
func decode(raw []byte) (v any, err error) {
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.UseNumber()
	if err := dec.Decode(&v); err != nil {
		return nil, err
	}
	if _, err := dec.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("trailing data after the JSON")
	}
	return v, nil
}
