package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"
)

// pages serves a list with a number of entries in pages, as an origin does. More is appended to
// each page's JSON.
func pages(t *testing.T, field string, entries int, more string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		size, err := strconv.Atoi(r.URL.Query().Get("page_size"))
		if err != nil || size < 1 || size > 200 {
			t.Errorf("page_size %q", r.URL.Query().Get("page_size"))
		}
		from, _ := strconv.Atoi(r.URL.Query().Get("page_token"))
		rows := []string{}
		for n := from; n < min(from+size, entries); n++ {
			rows = append(rows, fmt.Sprintf(`{"id":"v%d","session":"s%d","name":"v%d","token_id":"%d"}`, n, n, n, n))
		}
		next := ""
		if from+size < entries {
			next = fmt.Sprintf(`,"next_page_token":"%d"`, from+size)
		}
		fmt.Fprintf(w, `{"%s":[%s]%s%s}`, field, strings.Join(rows, ","), next, more)
	}
}

func TestListsFetchAllPages(t *testing.T) {
	const contract = "0x5FbDB2315678afecb367f032d93F642f64180aa3"
	index := `,"at":{"block_number":7},"index":{"state":"following"}`
	for _, c := range []struct {
		field, more string
		args        []string
	}{
		{"videos", "", []string{"video", "list"}},
		{"sessions", `,"missing":[],"truncated":[]`, []string{"session", "list", "v1"}},
		{"chains", "", []string{"chain", "list"}},
		{"webhooks", "", []string{"webhook", "list"}},
		{"deliveries", "", []string{"webhook", "deliveries", "w1"}},
		{"nodes", "", []string{"cluster", "members"}},
		{"contracts", "", []string{"contract", "list"}},
		{"tokens", index, []string{"token", "list", "--contract", contract, "--chain", "1"}},
		{"holders", index, []string{"contract", "holders", contract, "--chain", "1"}},
		{"transfers", index, []string{"contract", "transfers", contract, "--chain", "1"}},
	} {
		t.Run(c.field, func(t *testing.T) {
			code, out, errs := call(t, pages(t, c.field, 463, c.more), append(c.args, "--json")...)
			var got map[string][]json.RawMessage
			_ = json.Unmarshal([]byte(out), &got) // fails for fields that are not lists
			if code != ExitDone || len(got[c.field]) != 463 || errs != "" {
				t.Errorf("exit %d, %d entries, %q", code, len(got[c.field]), errs)
			}
		})
	}
}

func TestLimitCutsTheListAndSaysSo(t *testing.T) {
	for field, args := range map[string][]string{
		"videos": {"video", "list", "--limit", "250"},
		"tokens": {"token", "list", "--contract", "0x5FbDB2315678afecb367f032d93F642f64180aa3", "--chain", "1", "--limit", "250"},
	} {
		code, out, errs := call(t, pages(t, field, 463, `,"at":{"block_number":7},"index":{}`), args...)
		if code != ExitDone || strings.Count(out, "\n") < 251 || strings.Contains(out, "v250") || !strings.Contains(errs, "there are more than 250 entries: raise --limit") {
			t.Errorf("%s: exit %d, %d lines, %q", field, code, strings.Count(out, "\n"), errs)
		}
	}
	if code, _, errs := call(t, pages(t, "videos", 1, ""), "video", "list", "--limit", "0"); code != ExitUsage {
		t.Errorf("--limit 0: exit %d, %s", code, errs)
	}
}

func TestIncompleteListNamesTheNodes(t *testing.T) {
	answer := pages(t, "sessions", 3, `,"missing":["edge-2"],"truncated":["edge-3"]`)
	code, out, errs := call(t, answer, "session", "list", "v1")
	if code != ExitFailed || !strings.Contains(out, "s2") || !strings.Contains(errs, "no answer from edge-2; cut short by edge-3") {
		t.Errorf("exit %d, %q, %q", code, out, errs)
	}
	code, out, _ = call(t, answer, "session", "list", "v1", "--json")
	var got struct{ Missing, Truncated []string }
	if err := json.Unmarshal([]byte(out), &got); code != ExitFailed || err != nil || len(got.Missing) != 1 || got.Missing[0] != "edge-2" || len(got.Truncated) != 1 {
		t.Errorf("exit %d, %v, %s", code, err, out)
	}
}

func TestListWithARepeatedPageFails(t *testing.T) {
	code, _, errs := call(t, func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"videos":[{"id":"v1"}],"next_page_token":"again"}`)
	}, "video", "list")
	if code != ExitFailed || !strings.Contains(errs, "the same page twice") {
		t.Errorf("exit %d, %q", code, errs)
	}
}
