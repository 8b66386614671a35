// Package faulttest makes requests with one huge input each, for all routes of an OpenAPI document. Tests send them to
// check that no error repeats such an input.
package faulttest

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// maxDepth ends the descent into schemas that contain themselves.
const maxDepth = 3

var pathParameter = regexp.MustCompile(`\{\w+\}`)

// Request has a huge value in its path, its query or its body.
type Request struct{ Method, Path, Body string }

// Inputs are the values of the requests.
type Inputs struct {
	Huge       string            // needs no escaping in a URL
	Parameters map[string]string // valid values for paths, by name
	Bodies     map[string]string // valid JSON, by a route such as "POST /v1/videos"
}

type schema struct {
	Ref        string `json:"$ref"`
	Properties map[string]schema
	Items      *schema
}

type parameter struct {
	Ref      string `json:"$ref"`
	Name, In string
}

type operation struct {
	Parameters  []parameter
	RequestBody struct {
		Content map[string]struct{ Schema schema }
	}
}

type document struct {
	Inputs     `json:"-"`
	Paths      map[string]map[string]operation
	Components struct {
		Schemas    map[string]schema
		Parameters map[string]parameter
	}
}

// Requests returns one for each parameter and each member of a body. Deletions come last.
func Requests(t *testing.T, openAPI []byte, in Inputs) (all []Request) {
	t.Helper()
	d := document{Inputs: in}
	if err := json.Unmarshal(openAPI, &d); err != nil {
		t.Fatal(err)
	}

	for _, method := range []string{"GET", "POST", "PUT", "PATCH", "DELETE"} {
		for _, pattern := range slices.Sorted(maps.Keys(d.Paths)) {
			if op, found := d.Paths[pattern][strings.ToLower(method)]; found {
				all = append(all, d.requests(method, pattern, op)...)
			}
		}
	}
	return all
}

func (d document) requests(method, pattern string, op operation) (all []Request) {
	path, body := d.fill(pattern), d.Bodies[method+" "+pattern]
	for _, name := range pathParameter.FindAllString(pattern, -1) {
		all = append(all, Request{method, d.fill(strings.Replace(pattern, name, d.Huge, 1)), body})
	}
	for _, p := range op.Parameters {
		if p = cmp.Or(d.Components.Parameters[nameIn(p.Ref)], p); p.In == "query" {
			all = append(all, Request{method, path + "?" + p.Name + "=" + d.Huge, body})
		}
	}
	if len(op.RequestBody.Content) == 0 {
		return all
	}

	var valid any
	_ = json.Unmarshal([]byte(body), &valid) // without one, each member is sent alone
	for _, value := range d.variants(op.RequestBody.Content["application/json"].Schema, valid, 0) {
		raw, _ := json.Marshal(value) // it has only the types of JSON
		all = append(all, Request{method, path, string(raw)})
	}
	return all
}

// variants returns copies of a valid value, each with one huge part.
func (d document) variants(s schema, valid any, depth int) []any {
	all := []any{d.Huge, map[string]any{d.Huge: d.Huge}}
	if depth == maxDepth {
		return all
	}
	if s.Ref != "" {
		s = d.Components.Schemas[nameIn(s.Ref)]
	}

	if s.Items != nil {
		for _, item := range d.variants(*s.Items, nil, depth+1) {
			all = append(all, []any{item})
		}
	}

	object, _ := valid.(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		for _, member := range d.variants(s.Properties[name], object[name], depth+1) {
			changed := map[string]any{}
			maps.Copy(changed, object)
			changed[name] = member
			all = append(all, changed)
		}
	}
	return all
}

func (d document) fill(pattern string) string {
	return pathParameter.ReplaceAllStringFunc(pattern, func(name string) string {
		return cmp.Or(d.Parameters[strings.Trim(name, "{}")], "none")
	})
}

func nameIn(ref string) string { return ref[strings.LastIndex(ref, "/")+1:] }
