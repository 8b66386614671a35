package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/streamgate/streamgate/internal/net/httprule"
	"github.com/streamgate/streamgate/proto/annotation"
	apiv1 "github.com/streamgate/streamgate/proto/streamgate/api/v1"
)

// document returns the OpenAPI document of the API's files in set, with part.
func document(set *descriptorpb.FileDescriptorSet, part []byte) ([]byte, error) {
	doc, err := parse(part)
	if err != nil {
		return nil, fmt.Errorf("part.json: %w", err)
	}
	registry, err := protodesc.NewFiles(set)
	if err != nil {
		return nil, err
	}
	files := httprule.Files(registry, annotation.Package)

	w := writer{paths: obj(), schemas: obj(), strict: map[protoreflect.FullName]bool{}}
	for _, f := range files {
		for s := range httprule.All(f.Services()) {
			if err := w.service(s); err != nil {
				return nil, err
			}
		}
	}
	for _, f := range files {
		w.types(f)
	}
	made := obj("tags", w.tags, "paths", w.paths, "components", obj("schemas", w.schemas))
	hand := obj("paths", doc.values["paths"], "components", doc.values["components"])
	made.merge(hand) // so that part.json has the last word
	for _, name := range made.names {
		doc.set(name, made.values[name])
	}
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	err = enc.Encode(doc)
	return out.Bytes(), err
}

// conditionalPaths are those whose writes honour If-Match.
var conditionalPaths = regexp.MustCompile(`^/v1/(` +
	`videos/\{video\}(:\w+|/(gate|chapters|poster|sites|offer|captions(/.*)?))?|` +
	`series/\{series\}(/offer)?|passes/\{contract\}/offer|site(/logo)?|sites)$`)

// writer collects the parts of the document.
type writer struct {
	tags           []any
	paths, schemas *object
	// strict has the messages that requests contain. Unknown members of them are refused.
	strict map[protoreflect.FullName]bool
}

func (w *writer) service(s protoreflect.ServiceDescriptor) error {
	tag, _ := proto.GetExtension(s.Options(), apiv1.E_Tag).(string)
	w.tags = append(w.tags, obj("name", tag, "description", comment(s)))
	for m := range httprule.All(s.Methods()) {
		if m.IsStreamingServer() {
			continue // part.json describes the stream
		}
		rule, err := httprule.Of(m)
		if err != nil {
			return err
		}
		verb := strings.ToLower(rule.Verb)
		w.paths.below(rule.Path).set(verb, w.operation(m, tag, verb, rule.Path, rule.Body))
	}
	return nil
}

func (w *writer) operation(m protoreflect.MethodDescriptor, tag, verb, path, body string) *object {
	facts := annotation.Method(m)
	summary, description, _ := strings.Cut(comment(m), "\n\n")
	id := facts.GetOperationId()
	if id == "" {
		id = strings.ToLower(string(m.Name()[:1])) + string(m.Name()[1:])
	}
	params, request := w.request(m, path, body, facts)
	readOnly := verb == "get" || m.Options().(*descriptorpb.MethodOptions).GetIdempotencyLevel() == descriptorpb.MethodOptions_NO_SIDE_EFFECTS
	if !readOnly && !facts.GetNotIdempotent() {
		params = append(params, ref("parameters/IdempotencyKey"))
	}
	if !readOnly && conditionalPaths.MatchString(path) {
		params = append(params, ref("parameters/IfMatch"))
	}
	status, answer := strconv.Itoa(annotation.Status(m)), w.answer(m.Output(), facts)
	return obj("operationId", id, "tags", []any{tag}, "summary", strings.TrimSuffix(summary, "."), "description", description,
		"parameters", params, "requestBody", request, "responses", obj(status, answer, "default", ref("responses/Problem")))
}

// request returns the parameters and the body of a call. Masks are always parameters.
func (w *writer) request(m protoreflect.MethodDescriptor, path, body string, facts *apiv1.MethodFacts) (params []any, request *object) {
	var inBody []protoreflect.FieldDescriptor
	for f := range httprule.All(m.Input().Fields()) {
		switch {
		case string(f.Name()) == body:
			request = w.bodyOf(f, facts)
		case strings.Contains(path, "{"+string(f.Name())+"}"):
			params = append(params, w.parameter(f, "path"))
		case body == "*" && !httprule.IsMask(f):
			inBody = append(inBody, f)
		default:
			params = append(params, w.parameter(f, "query"))
		}
	}
	if body != "*" {
		return params, request
	}
	name := string(m.Input().Name())
	schema := w.fields(inBody, true)
	schema.set("additionalProperties", false)
	w.schemas.set(name, schema)
	return params, jsonBody(ref("schemas/"+name), !facts.GetOptionalBody() && len(inBody) > 0)
}

func (w *writer) parameter(f protoreflect.FieldDescriptor, where string) *object {
	o := obj("name", string(f.Name()), "in", where, "description", comment(f))
	if where == "path" || annotation.Required(f) {
		o.set("required", true)
	}
	o.set("schema", w.value(f))
	return o
}

// bodyOf returns the body that a field is: JSON, or a file that part.json describes.
func (w *writer) bodyOf(f protoreflect.FieldDescriptor, facts *apiv1.MethodFacts) *object {
	if f.Message().FullName() == "google.api.HttpBody" {
		return obj("required", !facts.GetOptionalBody(), "description", comment(f))
	}
	w.refuseUnknown(f.Message())
	return jsonBody(w.value(f), !facts.GetOptionalBody())
}

func jsonBody(schema any, needed bool) *object {
	return obj("required", needed, "content", obj("application/json", obj("schema", schema)))
}

func (w *writer) answer(m protoreflect.MessageDescriptor, facts *apiv1.MethodFacts) *object {
	headers := obj()
	for _, h := range facts.GetHeaders() {
		headers.set(h.GetName(), obj("description", h.GetDescription(), "schema", obj("type", "string")))
	}
	text := facts.GetAnswer()
	content := obj("application/json", obj("schema", ref("schemas/"+string(m.Name()))))
	switch m.FullName() {
	case "google.protobuf.Empty":
		content = nil
		if text == "" {
			text = "Done."
		}
	case "google.api.HttpBody":
		content = nil
	}
	if text == "" {
		text = comment(m)
	}
	return obj("description", text, "headers", headers, "content", content)
}

func ref(to string) *object { return obj("$ref", "#/components/"+to) }

// comment returns the comment of a declaration: paragraphs with an empty line between them.
func comment(d protoreflect.Descriptor) string {
	var paragraphs []string
	for _, p := range strings.Split(d.ParentFile().SourceLocations().ByDescriptor(d).LeadingComments, "\n\n") {
		paragraphs = append(paragraphs, strings.Join(strings.Fields(p), " "))
	}
	return strings.Join(paragraphs, "\n\n")
}
