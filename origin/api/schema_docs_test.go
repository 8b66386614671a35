package api_test

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/interop/clients"
)

// example matches a command in docs/api.md and what it prints.
var example = regexp.MustCompile("(?s)```sh\n(.*?)```\n\n```(json|text)\n(.*?)```")

func TestExamplesOfThePageWork(t *testing.T) {
	tier.Slow(t)
	page, err := os.ReadFile("../../docs/api.md")
	must(t, err)
	w := open(t, cluster{})
	examples := example.FindAllStringSubmatch(string(page), -1)
	if len(examples) < 6 || len(examples) != strings.Count(string(page), "```sh\n") {
		t.Fatalf("%d examples with an answer", len(examples))
	}
	for _, e := range examples {
		command, kind, want := e[1], e[2], e[3]
		tool, _, _ := strings.Cut(command, " ")
		if _, err := exec.LookPath(tool); tool == "buf" && err != nil {
			t.Logf("buf is not installed: %s", command) // `make test-api` installs it
			continue
		}
		cmd := exec.CommandContext(t.Context(), "bash", "-euo", "pipefail", "-c", command)
		cmd.Env = append(os.Environ(), "ORIGIN="+w.url, "TOKEN="+token, "SSL_CERT_FILE="+w.ca.CAFile(), "CURL_CA_BUNDLE="+w.ca.CAFile())
		var stderr strings.Builder
		cmd.Stderr = &stderr
		out, err := cmd.Output()
		if err != nil {
			t.Errorf("%s\n%v: %s", command, err, stderr.String())
			continue
		}
		if kind == "text" && string(out) != want {
			t.Errorf("%s\nprints %s", command, out)
		}
		if kind == "json" {
			for _, m := range clients.Missing([]byte(want), out, map[string]string{}) {
				t.Errorf("%s\nprints %s\n%s", command, out, m)
			}
		}
	}
}
