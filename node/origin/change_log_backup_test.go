package origin

import (
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestEveryAuditedDeletionPromptsABackup(t *testing.T) {
	actions, err := os.ReadFile("../../origin/api/testdata/audit_actions.txt")
	if err != nil {
		t.Fatal(err)
	}

	for line := range strings.Lines(string(actions)) {
		words := strings.Fields(line)
		mayRevoke := words[0] == "DELETE" || words[0] == "PUT" || words[0] == "PATCH"
		if mayRevoke && !needsBackup(catalog.Line{Action: words[2], Outcome: "done"}) {
			t.Errorf("%s prompts no backup", words[2])
		}
	}

	for _, l := range []catalog.Line{{Action: "key.end", Outcome: "forbidden"}, {Action: "claimLink.create", Outcome: "done"}} {
		if needsBackup(l) {
			t.Errorf("%+v prompts a backup", l)
		}
	}
}

func TestCustomersRevocationsPromptABackupUnlessRefused(t *testing.T) {
	routes := map[string]bool{}
	for _, r := range new(shop.Handlers).PublicRoutes() {
		routes[r.Pattern] = true
	}

	for _, path := range customersRevocations {
		if !routes["POST "+path] {
			t.Errorf("%s is no route", path)
		}

		for status, want := range map[int]bool{http.StatusNoContent: true, http.StatusUnauthorized: false} {
			prompted := false
			answer := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
			promptingFor(answer, func() { prompted = true }).ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, path, nil))
			if prompted != want {
				t.Errorf("%s with status %d: prompted is %v", path, status, prompted)
			}
		}
	}
}
