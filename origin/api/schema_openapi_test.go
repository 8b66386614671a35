package api

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
)

type spec struct {
	Paths map[string]map[string]struct {
		OperationID string         `json:"operationId"`
		Responses   map[string]any `json:"responses"`
		Security    *[]any         `json:"security"`
		Parameters  []struct {
			Ref string `json:"$ref"`
		} `json:"parameters"`
	} `json:"paths"`
}

func TestOpenAPIMatchesTheRoutes(t *testing.T) {
	var doc spec
	if err := json.Unmarshal(openapiJSON, &doc); err != nil {
		t.Fatal(err)
	}
	described, ids := map[string]bool{}, map[string]bool{}
	for path, methods := range doc.Paths {
		for method, op := range methods {
			described[strings.ToUpper(method)+" "+path] = true
			if op.OperationID == "" || ids[op.OperationID] {
				t.Errorf("%s %s: operationId %q is empty or used twice", method, path, op.OperationID)
			}
			ids[op.OperationID] = true
			open := op.Security != nil && len(*op.Security) == 0
			if isOpen := path == "/healthz" || path == "/readyz" || path == "/openapi.json" || path == "/client.tgz" || path == "/v1/logout" || path == "/" ||
				path == "/claim" || path == "/recover" || strings.HasPrefix(path, "/v1/claims") ||
				slices.Contains([]string{"/terms", "/privacy", "/legal-notice", "/cancel", "/withdraw", "/sso"}, path) ||
				strings.HasPrefix(path, "/v1/cancellations") ||
				path == "/account" || strings.HasPrefix(path, "/v1/account:") ||
				path == "/buy" || strings.HasPrefix(path, "/pass/") || path == "/v1/cards/webhook" || strings.HasPrefix(path, "/v1/checkouts") ||
				strings.HasPrefix(path, "/studio/") || strings.HasPrefix(path, "/v1/login/") || strings.HasPrefix(path, "/ipfs/"); open != isOpen {
				t.Errorf("%s %s: open is %v", method, path, open)
			}
			if _, has := op.Responses["default"]; !has && !open {
				t.Errorf("%s %s describes no problem", method, path)
			}
		}
	}
	served := map[string]bool{}
	for _, r := range (&Server{}).routes() {
		served[strings.NewReplacer("...}", "}", "{$}", "").Replace(r.Pattern)] = true
	}
	for _, r := range slices.Sorted(maps.Keys(served)) {
		if !described[r] {
			t.Errorf("%s is served but not in openapi.json", r)
		}
	}
	for _, r := range slices.Sorted(maps.Keys(described)) {
		if !served[r] {
			t.Errorf("%s is in openapi.json but not served", r)
		}
	}
}

func TestOpenAPISaysWhichWritesCanBeRepeated(t *testing.T) {
	var doc spec
	if err := json.Unmarshal(openapiJSON, &doc); err != nil {
		t.Fatal(err)
	}
	for _, r := range (&Server{}).accountRoutes() {
		if strings.Contains(r.Pattern, "/v1/uploads") {
			continue // uploads have rules of their own
		}
		method, path, _ := strings.Cut(r.Pattern, " ")
		says := false
		for _, p := range doc.Paths[path][strings.ToLower(method)].Parameters {
			says = says || p.Ref == "#/components/parameters/IdempotencyKey"
		}
		if is := r.Action != "" && !r.Stream && !r.Secret; is != says {
			t.Errorf("%s: takes an Idempotency-Key: %v, openapi.json says %v", r.Pattern, is, says)
		}
	}
}

func TestOpenAPIReferencesResolve(t *testing.T) {
	var doc map[string]any
	if err := json.Unmarshal(openapiJSON, &doc); err != nil {
		t.Fatal(err)
	}
	var walk func(v any)
	walk = func(v any) {
		switch v := v.(type) {
		case []any:
			for _, e := range v {
				walk(e)
			}
		case map[string]any:
			if ref, is := v["$ref"].(string); is && !resolves(doc, ref) {
				t.Errorf("%s does not resolve", ref)
			}
			for _, e := range v {
				walk(e)
			}
		}
	}
	walk(doc)
}

func resolves(doc map[string]any, ref string) bool {
	var at any = doc
	for _, part := range strings.Split(strings.TrimPrefix(ref, "#/"), "/") {
		m, is := at.(map[string]any)
		if !is {
			return false
		}
		at = m[part]
	}
	return at != nil
}
