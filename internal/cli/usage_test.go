package cli

import (
	"net/http"
	"strings"
	"testing"
)

func TestUsageErrorsSayWhatIsExpected(t *testing.T) {
	for typed, want := range map[string]string{
		"video list --limit x":                      "--limit x: want a whole number, such as 10",
		"token list --contract 0x1 --chain mainnet": "--chain mainnet: want a whole number, 0 or more, such as 10",
		"video upload film.mp4 --retry-for 5":       "--retry-for 5: want a duration, such as 30s, 5m, 12h or 7d",
		"video upload film.mp4 --wait=maybe":        "--wait maybe: want true or false",
		"video upload":                              "got 0 arguments, usage: streamgate video upload FILE... [flags]",
		"gate set hd2k4":                            "got 1 argument, usage: streamgate gate set VIDEO FILE [flags]",
	} {
		if code, _, errs := call(t, http.NotFound, strings.Fields(typed)...); code != ExitUsage || !strings.HasPrefix(errs, "streamgate: "+want+"\n") {
			t.Errorf("%s: exit code %d, %s", typed, code, errs)
		}
	}
}

func TestUnknownCommandsAreUsageErrors(t *testing.T) {
	for args, want := range map[string]string{
		"gate get":     `unknown command "get" for "streamgate gate": use one of count, decide, explain, set, show`,
		"video shwo v": "publish, recipient, replace, restore, set, show",
		"chains":       `unknown command "chains"`,
	} {
		if code, out, errs := call(t, http.NotFound, strings.Fields(args)...); code != ExitUsage || out != "" || !strings.Contains(errs, want) {
			t.Errorf("%s: %d %s%s", args, code, out, errs)
		}
	}
	if code, out, _ := call(t, http.NotFound, "gate"); code != ExitDone || !strings.Contains(out, "explain") {
		t.Errorf("%d %s", code, out)
	}
}
