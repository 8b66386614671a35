package schematest

import (
	"fmt"
	"net/url"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/streamgate/streamgate/internal/net/httprule"
	"github.com/streamgate/streamgate/proto/annotation"
)

// CheckRequest checks that the schema has the parameters and the body of a request that the API accepted.
func CheckRequest(method, path string, query url.Values, mediaType string, body []byte) error {
	route, found := Find(method, path)
	if !found {
		return nil
	}
	c := Calls()[route]
	in := c.Input().Fields()
	for name := range query {
		if f := in.ByName(protoreflect.Name(name)); f == nil || c.Body == "*" && !httprule.IsMask(f) || c.Body == name {
			return fmt.Errorf("%s has no parameter %s", route, name)
		}
	}
	if method == "GET" || len(body) == 0 || !strings.HasPrefix(mediaType, "application/json") {
		return nil
	}
	if c.Body == "" {
		return fmt.Errorf("%s has no body", route)
	}
	of := c.BodyOf(c.Input())
	if of.ParentFile().Package() != annotation.Package { // a file
		return nil
	}
	given, err := decode(body)
	if err == nil {
		err = message(of, tidy(given), "")
	}
	if err != nil {
		return fmt.Errorf("the body of %s is not a valid %s: %w", route, of.Name(), err)
	}
	return nil
}

// tidy removes what the API accepts in requests without promising it: null for a missing member, and
// spaces around a text.
func tidy(v any) any {
	switch v := v.(type) {
	case string:
		return strings.TrimSpace(v)
	case []any:
		for i := range v {
			v[i] = tidy(v[i])
		}
	case map[string]any:
		for name, child := range v {
			if v[name] = tidy(child); child == nil {
				delete(v, name)
			}
		}
	}
	return v
}
