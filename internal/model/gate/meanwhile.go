package gate

import (
	"bytes"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/model"
)

// Meanwhile returns the gate for the time in which only the restrictions of a change may count. It is next itself if
// that admits nobody new, and old if no gate can express both. An empty old gate admits nobody.
func Meanwhile(old, next json.RawMessage, parse func(json.RawMessage) (model.Gate, error)) json.RawMessage {
	if len(old) == 0 || bytes.Equal(old, next) {
		return old
	}
	before, err := parse(old)
	if err != nil {
		return old
	}
	after, err := parse(next)
	switch {
	case err != nil:
		return old
	case !Widens(before, after):
		return next
	case !Widens(after, before):
		return old
	}

	both, err := stricter(old, next, before, after)
	if err == nil {
		_, err = parse(both)
	}
	if err != nil {
		return old
	}
	return both
}

// stricter joins the rules of two gates, neither of which is public, and takes the stricter of each way to share a right.
func stricter(old, next json.RawMessage, before, after model.Gate) (json.RawMessage, error) {
	oldRule, oldSettings, _ := split(old)
	nextRule, nextSettings, _ := split(next)

	out := map[string]any{}
	for key, value := range nextSettings {
		sharesRight := key == "delegates" || key == "token_bound"
		if !sharesRight || bytes.Equal(value, oldSettings[key]) {
			out[key] = value
		}
	}
	if seats := before.SeatsPerToken; seats > 0 && (after.SeatsPerToken == 0 || seats < after.SeatsPerToken) {
		out["seats_per_token"] = seats
	}

	out["all"] = []any{oldRule, nextRule}
	return json.Marshal(out)
}
