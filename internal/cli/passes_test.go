package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
)

func TestVerbsForCreatorsPrintWhatMatters(t *testing.T) {
	var asked []string
	answer := func(w http.ResponseWriter, r *http.Request) {
		var in map[string]any
		_ = json.NewDecoder(r.Body).Decode(&in) // GET has none
		asked = append(asked, fmt.Sprintf("%s %s %v", r.Method, r.URL, in))
		switch {
		case strings.HasSuffix(r.URL.Path, ":count"):
			fmt.Fprint(w, `{"wallets":1204,"exact":true,"counting":false,"sentence":"A wallet may watch.","blocks":[{"chain_id":1,"block_number":7}]}`)
		case strings.HasSuffix(r.URL.Path, ":lookup"):
			fmt.Fprintf(w, `{"found":[{"chain":8453,"chain_name":"Base","address":%q,"kind":"erc721","name":"Crew","holders":97}]}`, one)
		case strings.HasSuffix(r.URL.Path, "/previews"):
			fmt.Fprint(w, `{"url":"https://edge/watch/preview-a","expires_at":"2027-01-01T00:00:00Z"}`)
		case strings.HasSuffix(r.URL.Path, ":give"):
			fmt.Fprint(w, `{"giving":2,"had_one":0}`)
		default:
			fmt.Fprintf(w, `{"contract":%q}`, one)
		}
	}
	wallets := saved(t, "crew.txt", one+"\n"+two+"\n")
	for typed, want := range map[string]string{
		"gate count --video v":               "A wallet may watch.\n1204 wallets would pass, as of block 7 of chain 1\n",
		"contract lookup yard crew":          "Crew  erc721  " + one + "  Base (8453)  97 holders\n",
		"video preview v --as sold":          "https://edge/watch/preview-a\n",
		"passes create Crew":                 one + "\n",
		"passes give " + one + " " + wallets: "2 passes are on their way; 0 wallets had one\n",
	} {
		if code, out, errs := call(t, answer, strings.Fields(typed)...); code != ExitDone || out != want {
			t.Errorf("%s: %d %q %s\nwant %q", typed, code, out, errs, want)
		}
	}
	for _, want := range []string{"GET /v1/contracts:lookup?q=yard+crew", "POST /v1/videos/v/previews map[as:sold]", "POST /v1/passes/" + one + ":give"} {
		if !strings.Contains(strings.Join(asked, "\n"), want) {
			t.Errorf("%s was not asked:\n%s", want, strings.Join(asked, "\n"))
		}
	}
	for _, typed := range []string{"gate count", "video preview v --as king", "passes create"} {
		if code, _, errs := call(t, answer, strings.Fields(typed)...); code != ExitUsage {
			t.Errorf("%s: %d %s", typed, code, errs)
		}
	}
}

func TestPassesRetrySaysHowFarTheCollectionIs(t *testing.T) {
	for body, want := range map[string]string{
		`{"state":"waiting"}`:                      "the collection is being deployed\n",
		`{"state":"waiting","detail":"no budget"}`: "the deployment is delayed: no budget\n",
		`{"state":"done","given":{"done":2}}`:      "the collection is already deployed\n",
	} {
		answer := func(w http.ResponseWriter, r *http.Request) {
			if r.Method != http.MethodPost || r.URL.Path != "/v1/passes/"+one+":retry" {
				t.Errorf("asked for %s %s", r.Method, r.URL)
			}
			w.WriteHeader(http.StatusAccepted)
			fmt.Fprint(w, body)
		}
		if code, out, errs := call(t, answer, "passes", "retry", one); code != ExitDone || out != want {
			t.Errorf("%s: %d %q %s\nwant %q", body, code, out, errs, want)
		}
		code, out, errs := call(t, answer, "passes", "retry", one, "--json")
		if code != ExitDone || withoutSpaces(out) != withoutSpaces(body) {
			t.Errorf("%s with --json: %d %q %s", body, code, out, errs)
		}
	}
	if code, _, errs := call(t, http.NotFound, "passes", "retry"); code != ExitUsage {
		t.Errorf("without a contract: %d %s", code, errs)
	}
}

func withoutSpaces(text string) string { return strings.Join(strings.Fields(text), "") }

func TestEventListSaysWhichStepOfAPassFailed(t *testing.T) {
	for data, want := range map[string]string{
		`"step":"deploy"`:                   "  deploy " + one + "  out of gas\n",
		`"step":"take_back","token_id":"7"`: "  take_back " + one + " token 7  out of gas\n",
	} {
		answer := func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"events":[{"type":"pass.failed","data":{"contract":%q,"reason":"out of gas",%s}}]}`, one, data)
		}
		if code, out, errs := call(t, answer, "event", "list"); code != ExitDone || !strings.HasSuffix(out, want) {
			t.Errorf("%d %q %s\nwant it to end in %q", code, out, errs, want)
		}
	}
}

func TestTakingAPassBackSaysThatTheViewerCanStillWatch(t *testing.T) {
	for _, c := range []struct {
		verb, body, out string
		says            bool
	}{
		{"cancel", `{"state":"cancelling","wallet":"0x1","can_still_watch":true}`, "cancelling\n", true},
		{"cancel", `{"state":"failed","detail":"no role","can_still_watch":true}`, "failed: no role\n", true},
		{"cancel", `{"state":"cancelled","wallet":"0x1"}`, "cancelled\n", false},
		{"take-back", `{}`, "pass 7 is being taken back\n", true},
	} {
		answer := func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, c.body) }
		code, out, errs := call(t, answer, "passes", c.verb, one, "7")
		if code != ExitDone || out != c.out || strings.Contains(errs, "can still watch") != c.says {
			t.Errorf("%s with %s: %d %q %q", c.verb, c.body, code, out, errs)
		}
	}
}

func TestWarningsAboutLinksGoToStandardError(t *testing.T) {
	answer := func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"state":"open","url":"the link","orders":[{"order_id":"1"}],"csv":"the file","warning":"too many"}`)
	}
	list := saved(t, "orders.txt", "1\n")
	for typed, want := range map[string]string{
		"link " + one + " 1":                       "the link",
		"links " + one + " " + list:                "the file",
		"links " + one + " " + list + " --dry-run": "ORDER_ID",
	} {
		code, out, errs := call(t, answer, strings.Fields("passes "+typed)...)
		if code != ExitDone || !strings.HasPrefix(out, want) || strings.Contains(out, "too many") || errs != "warning: too many\n" {
			t.Errorf("%s: %d %q %q", typed, code, out, errs)
		}
	}
}

func TestPassesListWarnsOfANearlyFullCollection(t *testing.T) {
	answer := func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"passes":[{"name":"Crew"},{"name":"Club","warning":"nearly full"}]}`)
	}
	code, out, errs := call(t, answer, "passes", "list")
	if code != ExitDone || !strings.Contains(out, "Club") || errs != "warning: Club: nearly full\n" {
		t.Errorf("%d %q %q", code, out, errs)
	}
}

func TestPassesPaymentsPrintsFiguresAndRemedies(t *testing.T) {
	const body = `{"chains":[{"chain":137,"account":"0xPayer","balance_wei":"20000000000000000000",
		"reserve_wei":"10000000000000000","pass_cost_wei":"100000000000000","daily_limit_wei":"1000000000000000000",
		"spent_wei":"0","claims_left_wei":"750000000000000000","open_links":3,
		"warnings":[{"code":"new","urgent":true,"detail":"it burns","remedy":"put it out"}]}]}`
	const want = `chain     137
account   0xPayer
balance   20 POL, with a reserve of 0.01 POL for taking passes back; a pass costs about 0.0001 POL
today     0 POL of 1 POL spent; 0.75 POL left for claims
links     3 unused
waiting   nothing
URGENT    it burns
          → put it out
`
	answer := func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, body) }
	if code, out, errs := call(t, answer, "passes", "payments"); code != ExitDone || out != want {
		t.Errorf("%d %s\n%s", code, errs, out)
	}
	if _, out, _ := call(t, answer, "passes", "payments", "--json"); withoutSpaces(out) != withoutSpaces(body) {
		t.Errorf("with --json: %s", out)
	}
}

func TestTokenFileIsReadOnceForSeveralCalls(t *testing.T) {
	file := saved(t, "token", "secret\n")
	var sent []string
	answer := func(w http.ResponseWriter, r *http.Request) {
		sent = append(sent, r.Header.Get("Authorization"))
		if err := os.Truncate(file, 0); err != nil { // as a pipe is empty after its first read
			t.Error(err)
		}
		fmt.Fprint(w, "{}")
	}

	code, _, errs := call(t, answer, "passes", "set-profile", one, "--description", "Boats", "--token-file", file)
	if code != ExitDone || fmt.Sprint(sent) != "[Bearer secret Bearer secret]" {
		t.Errorf("%d %s, with the tokens %q", code, errs, sent)
	}
}

func TestCancellingAnUnknownOrderFails(t *testing.T) {
	unknown := func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(`{"state":"cancelled","unknown":true}`))
	}
	for _, args := range []string{"passes cancel 0x1 10O1", "passes cancel 0x1 10O1 --json"} {
		code, _, errs := callWith(t, nil, unknown, strings.Fields(args)...)
		if code == 0 || !strings.Contains(errs, "no pass was taken back") {
			t.Errorf("%s: exit %d: %s", args, code, errs)
		}
	}
}
