package gate

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
)

// Both returns a gate that admits those whom both stored gates admit. It returns false if their settings differ, because
// a gate has only one set of them. The result may exceed the limits of Parse.
func Both(a, b json.RawMessage) (json.RawMessage, bool) {
	switch {
	case bytes.Equal(a, b), IsPublic(a):
		return b, true
	case IsPublic(b):
		return a, true
	}
	ruleA, settingsA, okA := split(a)
	ruleB, settingsB, okB := split(b)
	if !okA || !okB || !maps.EqualFunc(settingsA, settingsB, func(x, y json.RawMessage) bool { return bytes.Equal(x, y) }) {
		return nil, false
	}
	rules, err := json.Marshal([]any{ruleA, ruleB})
	if err != nil {
		return nil, false
	}
	settingsA["all"] = rules
	both, err := json.Marshal(settingsA)
	return both, err == nil
}

// split separates the rule of a stored gate from its settings.
func split(raw json.RawMessage) (rule, rest map[string]json.RawMessage, ok bool) {
	if json.Unmarshal(raw, &rule) != nil {
		return nil, nil, false
	}
	rest = map[string]json.RawMessage{}
	for key, value := range rule {
		if slices.Contains(settings, key) {
			rest[key] = value
			delete(rule, key)
		}
	}
	return rule, rest, len(rule) > 0
}
