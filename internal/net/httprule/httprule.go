// Package httprule maps rpcs to HTTP routes by their google.api.http option. It also has the descriptor
// helpers that the API server, the OpenAPI generator and the schema tests share.
package httprule

import (
	"strings"

	"google.golang.org/genproto/googleapis/api/annotations"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/streamgate/streamgate/internal/fault"
)

// Rule says which HTTP request an rpc is.
type Rule struct {
	Verb string // the HTTP method
	Path string // for example /v1/videos/{video}:publish
	// Body is the field that becomes the JSON body, "*" for all that are not in the path, "" for none.
	// Other fields go into the query.
	Body string
	// Answer is the field that the JSON answer becomes, "" for the whole message.
	Answer string
}

// Of returns the rule of an rpc. It fails with Invalid if the rpc has none.
func Of(m protoreflect.MethodDescriptor) (Rule, error) {
	option, _ := proto.GetExtension(m.Options(), annotations.E_Http).(*annotations.HttpRule)
	r := Rule{Body: option.GetBody(), Answer: option.GetResponseBody()}
	switch p := option.GetPattern().(type) {
	case *annotations.HttpRule_Get:
		r.Verb, r.Path = "GET", p.Get
	case *annotations.HttpRule_Put:
		r.Verb, r.Path = "PUT", p.Put
	case *annotations.HttpRule_Post:
		r.Verb, r.Path = "POST", p.Post
	case *annotations.HttpRule_Delete:
		r.Verb, r.Path = "DELETE", p.Delete
	case *annotations.HttpRule_Patch:
		r.Verb, r.Path = "PATCH", p.Patch
	default:
		return Rule{}, fault.New("internal/net/httprule.Of", fault.Invalid, "%s has no google.api.http option", m.FullName())
	}
	return r, nil
}

// Route returns the pattern of the route, for example "GET /v1/videos/{video}".
func (r Rule) Route() string { return r.Verb + " " + r.Path }

// BodyOf returns the message that is sent as the body, given the rpc's request message.
func (r Rule) BodyOf(request protoreflect.MessageDescriptor) protoreflect.MessageDescriptor {
	if f := request.Fields().ByName(protoreflect.Name(r.Body)); f != nil {
		return f.Message()
	}
	return request
}

// Names returns the names in the path.
func (r Rule) Names() []string {
	var names []string
	for rest := r.Path; ; {
		_, after, found := strings.Cut(rest, "{")
		if !found {
			return names
		}
		name, after, _ := strings.Cut(after, "}")
		names, rest = append(names, name), after
	}
}
