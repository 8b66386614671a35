package clients

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
)

// own matches texts that may differ: those with a digit, a path or an address. byID matches members with
// ids, which need not have a digit.
var (
	own  = regexp.MustCompile(`[0-9/:]`)
	byID = regexp.MustCompile(`/(id|video|videos/[0-9]+|upload|cid|root)$`)
)

// free matches members whose value may differ: sentences for people, and what changes by itself.
var free = regexp.MustCompile(`/(detail|reason|rule|satisfy|sentence|when|draining|ready|version|next_page_token|steering/.*)$`)

// id matches texts that later requests may name.
var id = regexp.MustCompile(`^[A-Za-z0-9_-]{8,64}$`)

// Missing lists what an answer had that today's lacks: members, their types, and words such as states.
// It notes in ids which new id stands for a recorded one. Members that only today's has are fine.
func Missing(was, is json.RawMessage, ids map[string]string) []string {
	var a, b any
	if err := json.Unmarshal(was, &a); err != nil {
		return []string{"recorded: " + err.Error()}
	}
	if err := json.Unmarshal(is, &b); err != nil {
		return []string{"not JSON: " + err.Error()}
	}
	return missing("", a, b, ids)
}

func missing(at string, was, is any, ids map[string]string) (out []string) {
	switch was := was.(type) {
	case map[string]any:
		now, same := is.(map[string]any)
		if !same {
			return []string{fmt.Sprintf("%s: want an object, got %.60v", at, is)}
		}
		for name, v := range was {
			today, has := now[name]
			if !has && !free.MatchString(at+"/"+name) {
				out = append(out, at+"/"+name+" is missing")
			}
			if has {
				out = append(out, missing(at+"/"+name, v, today, ids)...)
			}
		}
	case []any:
		now, same := is.([]any)
		if !same || len(was) > 0 && len(now) == 0 {
			return []string{fmt.Sprintf("%s: want a list like the one of %d, got %.60v", at, len(was), is)}
		}
		for i := range was {
			out = append(out, missingItem(fmt.Sprintf("%s/%d", at, i), was[i], now, min(i, len(now)-1), ids)...)
		}
	case string:
		now, same := is.(string)
		switch {
		case !same:
			return []string{fmt.Sprintf("%s: want a text like %q, got %.60v", at, was, is)}
		case was == now || free.MatchString(at):
		case byID.MatchString(at) || own.MatchString(was) && own.MatchString(now):
			if id.MatchString(was) {
				ids[was] = now
			}
		default:
			return []string{fmt.Sprintf("%s: was %q, is %q", at, was, now)}
		}
	case float64:
		if _, same := is.(float64); !same {
			return []string{fmt.Sprintf("%s: want a number, got %.60v", at, is)}
		}
	case bool:
		if _, same := is.(bool); !same || was != is && !free.MatchString(at) {
			return []string{fmt.Sprintf("%s: was %v, is %.60v", at, was, is)}
		}
	}
	return out
}

// missingItem looks for an item that has all that a recorded one had: first at the same place, then
// anywhere, since the cluster may have more of them.
func missingItem(at string, was any, now []any, place int, ids map[string]string) []string {
	first := map[string]string{}
	out := missing(at, was, now[place], first)
	if len(out) == 0 {
		maps.Copy(ids, first)
		return nil
	}
	for _, item := range now {
		found := map[string]string{}
		if len(missing(at, was, item, found)) == 0 {
			maps.Copy(ids, found)
			return nil
		}
	}
	return out
}
