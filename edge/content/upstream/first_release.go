package upstream

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxRemoved limits the fields that are removed for one origin.
const maxRemoved = 16

// firstRelease remembers which fields origins of the first release reject, so that edges can be
// upgraded before origins. All later releases ignore unknown fields.
type firstRelease struct {
	mu      sync.Mutex // guards origins
	origins map[model.NodeName]rejected
}

// rejected are the fields that an origin has rejected since it started.
type rejected struct {
	incarnation uint64
	fields      []string
}

// learn remembers the field that an origin rejected. It returns false if err has another reason,
// so that the request should not be repeated.
func (r *firstRelease) learn(n model.Node, err error) bool {
	if fault.KindOf(err) != fault.Invalid {
		return false
	}
	quoted, ok := strings.CutPrefix(fault.Detail(err), "unknown field ")
	field, uerr := strconv.Unquote(quoted)
	if !ok || uerr != nil {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	known := r.origins[n.Name]
	if known.incarnation != n.Incarnation {
		known = rejected{incarnation: n.Incarnation}
	}
	if len(known.fields) == maxRemoved {
		return false
	}
	if !slices.Contains(known.fields, field) { // a concurrent request may have added it
		known.fields = append(slices.Clip(known.fields), field)
	}
	if r.origins == nil {
		r.origins = map[model.NodeName]rejected{}
	}
	r.origins[n.Name] = known
	return true
}

// removeFields removes the fields that the origin rejects from a request's body.
func (r *firstRelease) removeFields(n model.Node, body []byte) []byte {
	r.mu.Lock()
	known := r.origins[n.Name]
	r.mu.Unlock()
	if len(known.fields) == 0 || known.incarnation != n.Incarnation || len(body) == 0 {
		return body
	}
	var v any
	dec := json.NewDecoder(bytes.NewReader(body))
	dec.UseNumber()
	if dec.Decode(&v) != nil {
		return body
	}
	removeMembers(v, known.fields)
	out, err := json.Marshal(v)
	if err != nil {
		return body
	}
	return out
}

// removeMembers removes members by name, at any depth.
func removeMembers(v any, names []string) {
	switch v := v.(type) {
	case map[string]any:
		for _, name := range names {
			delete(v, name)
		}
		for _, member := range v {
			removeMembers(member, names)
		}
	case []any:
		for _, element := range v {
			removeMembers(element, names)
		}
	}
}
