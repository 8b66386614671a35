package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/cli/shop"
)

// withList runs a command on a list, and returns the wallets that it sent.
func withList(t *testing.T, command, text string, flags ...string) (code int, sent, out, errs string) {
	t.Helper()
	answer := func(w http.ResponseWriter, r *http.Request) {
		var in struct{ Wallets []string }
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
			t.Error(err)
		}
		sent = strings.Join(in.Wallets, " ")
		fmt.Fprintf(w, `{"giving":1,"had_one":%d}`, len(in.Wallets)-1)
	}
	code, out, errs = call(t, answer, append(append(strings.Fields(command), saved(t, "wallets.csv", text)), flags...)...)
	return code, sent, out, errs
}

var listCommands = []string{"passes give " + one, "gate decide --video v"}

func TestCommandsReadListsOfWallets(t *testing.T) {
	hash := "0x" + strings.Repeat("ab", 32)
	for name, c := range map[string]struct{ text, column, report string }{
		"a mark and Windows lines": {"\ufeff" + one + "\r\n" + two + "\r\n", "", ""},
		"UTF-16 of PowerShell":     {utf16le(one + "\r\n" + two + "\r\n"), "", ""},
		"comments":                 {"# passes\n" + strings.ToLower(one) + " # of the contract\n\n " + two + "\r\n", "", `line 1: left out "# passes": a comment`},
		"empty rows":               {"Wallet;Name\n;\n" + one + ";Ann\n;;\n" + two + ";Bob\n", "", "2 wallets"},
		"a German Excel":           {"Crew;;\r\nName;Wallet;Anzahl\r\nJ\xfcrgen;" + one + ";1,5\r\nM\xfcller;\xa0" + two + ";2\r\nS\xf6ren;;1\r\n", "Wallet", `line 5: left out "Sören;;1": no wallet address`},
		"Excel for Mac":            {"Wallet\r" + one + "\r" + two + "\r", "", "a heading"},
		"a name and a prefix":      {"ann.eth\neth:" + one + "\n" + two + "\n" + one, "", "2 wallets, 1 duplicate, 1 left out"},
		"an explorer's transfers":  {`"Txhash","From","To"` + "\n\"" + hash + `","` + two + `","` + one + "\"\n\"\",\"" + one + `","` + two + "\"\n", "To", "other columns (2)"},
		"Excel's separator":        {"sep=;\r\nName;From;TO \r\n\"M\xfcller; J\xfcrgen\";" + two + ";" + one + "\r\n;;\r\n;" + one + ";" + two + "\r\n", "To", "line 2: "},
		"tabs and a comment":       {"from\tto\n# passes\n" + two + "\t" + one + "\n\n" + two + "\t" + two + "\n", "To", "a comment"},
	} {
		for _, command := range listCommands {
			code, sent, _, errs := withList(t, command, c.text, "--column", c.column)
			if code != ExitDone || sent != one+" "+two || !strings.Contains(errs, c.report) || c.report == "" && errs != "" {
				t.Errorf("%s, %s: %d, sent %q, reported %q, want %q", command, name, code, sent, errs, c.report)
			}
		}
	}
}

func TestCommandsSendNothingOfAnUnusableList(t *testing.T) {
	for _, c := range []struct{ text, flag, want string }{
		{"", "", "has no wallet in it"},
		{"# bob", "", "has no wallet in it"},
		{"PK\x03\x04\xff\xfe", "", "a table as CSV"},
		{one[:20] + "…\n", "", "line 1: "},
		{strings.ToUpper(one[:12]) + one[12:], "", "line 1: "},
		{"Name\n" + one + "\nAnn\n", "", "line 3: "},
		{one + "\n" + two[:41] + "\n", "", "pass --skip-invalid"},
		{one[:41] + "\n" + two + "\n", "", "line 1: "},
		{"From,To\n" + one + "," + two, "", "column 1 (From) and column 2 (To): choose one with --column"},
		{"From,Name\n" + one + ",Ann\n", "--column=To", `no column "To", only From, Name`},
		{"From,To\n\n# x\n" + one + ",0x12\n", "--column=To", "line 4: "},
	} {
		if code, sent, _, errs := withList(t, listCommands[0], c.text, strings.Fields(c.flag)...); code != ExitUsage || sent != "" || !strings.Contains(errs, c.want) {
			t.Errorf("%q: %d, sent %q, reported %q, want %q", c.text, code, sent, errs, c.want)
		}
	}
}

func TestInvalidEntriesAreSkippedOnRequest(t *testing.T) {
	for _, command := range listCommands {
		code, sent, _, errs := withList(t, command, one+"\nben.eth\n"+two, "--skip-invalid")
		if code != ExitDone || sent != one+" "+two || !strings.Contains(errs, `line 2: left out "ben.eth"`) {
			t.Errorf("%s: %d, sent %q, reported %q", command, code, sent, errs)
		}
	}
}

func TestGivingCountsOnlyRealWallets(t *testing.T) {
	text := "0x" + strings.Repeat("0", 40) + "\n" + one + "\n" + two + "\n" + one
	if _, _, out, _ := withList(t, listCommands[0], text); out != "1 pass is on its way; 1 wallet had one\n" {
		t.Errorf("%q", out)
	}
	var got shop.GivenPasses
	_, _, out, _ := withList(t, listCommands[0], text, "--json")
	if err := json.Unmarshal([]byte(out), &got); err != nil || got.Giving != 1 || got.HadOne != 1 || got.Duplicates != 1 || got.LeftOut != 1 || len(got.Notes) != 2 {
		t.Errorf("%s, %v", out, err)
	}
	if code, sent, out, _ := withList(t, listCommands[0], text, "--dry-run"); code != ExitDone || sent != "" || out != one+"\n"+two+"\n" {
		t.Errorf("a dry run: %d, sent %q, printed %q", code, sent, out)
	}
}
