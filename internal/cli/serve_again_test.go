package cli

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestServingAgainMakesNoSecondNode(t *testing.T) {
	for line, want := range map[string]string{
		"serve --config a.yaml --roles edge": "serve --config a.yaml --roles edge",
		"serve":                              "serve",
		"join CODE --data here --serve":      "join CODE --data here --serve",
		"cluster init --data=here --serve":   "cluster init --data=here --serve",
		"setup a.test --data here --serve":   "serve --config here/streamgate.yaml",
		"join CODE --serve":                  "serve --config " + conf.SystemFile,
		"cluster init --serve --region eu":   "serve --config " + conf.SystemFile,
	} {
		if got := strings.Join(ServeAgain(Deps{}, strings.Fields(line)), " "); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}
