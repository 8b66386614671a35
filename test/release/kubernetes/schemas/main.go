// Command schemas writes a JSON schema for each kind of Kubernetes object, as kubeconform reads them,
// from the OpenAPI description of a release. Unknown fields are errors.
//
//	schemas SWAGGER.json FOLDER
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

const prefix = "#/definitions/"

type definitions map[string]definition

type definition map[string]any

func main() {
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "schemas:", err)
		os.Exit(1)
	}
}

func run(swagger, dir string) error {
	text, err := os.ReadFile(swagger)
	if err != nil {
		return err
	}
	var api struct {
		Definitions definitions `json:"definitions"`
	}
	if err := json.Unmarshal(text, &api); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for name, d := range api.Definitions {
		d.strict(name)
	}
	for name, d := range api.Definitions {
		kinds, _ := d["x-kubernetes-group-version-kind"].([]any)
		if len(kinds) != 1 { // parts such as DeleteOptions have many, or none
			continue
		}
		of := kinds[0].(map[string]any)
		group, _, _ := strings.Cut(of["group"].(string), ".")
		file := strings.ToLower(strings.Trim(fmt.Sprintf("%s-%s-%s", of["kind"], group, of["version"]), "-"))
		needed := definitions{}
		api.Definitions.collect(name, needed)
		out, err := json.Marshal(map[string]any{"$ref": prefix + name, "definitions": needed})
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, strings.ReplaceAll(file, "--", "-")+".json"), out, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// strict rejects unknown fields, and accepts what the description cannot express.
func (d definition) strict(name string) {
	switch {
	case strings.HasSuffix(name, ".IntOrString"), strings.HasSuffix(name, ".Quantity"):
		d["type"] = []string{"string", "number"}
		delete(d, "format")
	case d["properties"] != nil && d["additionalProperties"] == nil:
		d["additionalProperties"] = false
	}
}

// collect adds a definition and all that it refers to.
func (all definitions) collect(name string, to definitions) {
	if _, ok := to[name]; ok {
		return
	}
	to[name] = all[name]
	all.refer(map[string]any(all[name]), to)
}

func (all definitions) refer(v any, to definitions) {
	switch v := v.(type) {
	case map[string]any:
		if ref, ok := v["$ref"].(string); ok {
			all.collect(strings.TrimPrefix(ref, prefix), to)
		}
		for _, inner := range v {
			all.refer(inner, to)
		}
	case []any:
		for _, inner := range v {
			all.refer(inner, to)
		}
	}
}
